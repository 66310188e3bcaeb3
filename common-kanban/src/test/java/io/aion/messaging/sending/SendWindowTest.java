package io.aion.messaging.sending;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.UnconfirmedMessages.OutgoingMessage;
import io.aion.testing.OnRabbitMq;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests races in the sender that its public API cannot reproduce reliably. {@code SendWindow} tracks the unconfirmed
 * kanban (messages) of the current channel. The numbers 1 and 2 are channel epochs, and {@code acquire(0)} takes the
 * right to write without waiting.
 */
@OnRabbitMq
class SendWindowTest {

    /** Otherwise the kanban would be lost: it would be neither on the old channel nor resent on the new one. */
    @Test
    void kanbanIsNotRegisteredOnAChannelThatWasLostAfterAcquire() throws Exception {
        try (BrokerScene scene = new BrokerScene()) {
            Channel first = scene.channel;
            Channel second = Objects.requireNonNull(first.getConnection().createChannel());
            SendWindow window = new SendWindow(SenderSettings.DEFAULT);
            assertThat(window.trySetChannel(first, 1)).isTrue();
            assertThat(window.acquire(0)).isSameAs(first);
            window.onChannelLost(
                    1, new ShutdownSignalException(false, false, new AMQP.Channel.Close.Builder().build(), first));
            OutgoingMessage kanban = new OutgoingMessage(
                    new PublishTarget("after.s", "k.1"), new AMQP.BasicProperties(), new byte[] {'{', '}'});
            assertThat(window.register(first, kanban)).isFalse();
            assertThat(window.stats().outstanding()).isZero();

            window.trySetChannel(second, 2);
            window.release();
            assertThat(window.acquire(0)).isSameAs(second);
            assertThat(window.register(second, kanban)).isTrue();
            assertThat(window.stats().outstanding()).isEqualTo(1);
        }
    }
}
