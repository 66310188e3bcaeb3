package io.aion.status.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Tests the limit of 4 MiB that the send buffers of all rules (built-in processing steps) share. {@code add} takes a
 * size in bytes and a send action, which is never confirmed here.
 */
@OnRabbitMq
class SendBufferTest {

    @Test
    void buffersShareALimitButAnEmptyBufferIsNeverFull() {
        AtomicLong totalBytes = new AtomicLong();
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                BrokerConnection connection = BrokerConnection.open(new BrokerAddress(host.amqp()), "test")) {
            Supplier<OutputSender> openSender = () ->
                    OutputSender.persistent(KanbanSender.open(connection, SenderSettings.DEFAULT, Clock.systemUTC()));
            try (SendBuffer small = new SendBuffer(totalBytes, openSender)) {
                try (SendBuffer blocked = new SendBuffer(totalBytes, openSender)) {
                    assertThat(blocked.add(4 << 20, _ -> new CompletableFuture<>()))
                            .isNotDone();
                    assertThat(small.isFull()).isFalse();
                    assertThat(small.add(1, _ -> new CompletableFuture<>())).isNotDone();
                    assertThat(small.isFull()).isTrue();
                }
                assertThat(small.isFull()).isFalse();
            }
        }
        assertThat(totalBytes).hasValue(0);
    }
}
