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

@OnRabbitMq
class SendBufferTest {

    @Test
    void buffersShareALimitButAnEmptyBufferIsNeverFull() {
        AtomicLong all = new AtomicLong();
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                BrokerConnection connection = BrokerConnection.open(new BrokerAddress(host.amqp()), "test")) {
            Supplier<OutputSender> open = () ->
                    OutputSender.persistent(KanbanSender.open(connection, SenderSettings.DEFAULT, Clock.systemUTC()));
            try (SendBuffer small = new SendBuffer(all, open)) {
                try (SendBuffer blocked = new SendBuffer(all, open)) {
                    assertThat(blocked.add(4 << 20, _ -> new CompletableFuture<>()))
                            .isNotDone();
                    assertThat(small.isFull()).isFalse();
                    assertThat(small.add(1, _ -> new CompletableFuture<>())).isNotDone();
                    assertThat(small.isFull()).isTrue();
                }
                assertThat(small.isFull()).isFalse();
            }
        }
        assertThat(all).hasValue(0);
    }
}
