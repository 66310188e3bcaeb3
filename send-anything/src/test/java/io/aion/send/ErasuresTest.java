package io.aion.send;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Checks that an erasure notice (a request to delete data) reaches another device the same way as ordinary messages.
 * The data-sweeper, AION's cleanup service, sends the notice on edge-1 and reads it from the erasures queue on edge-2.
 */
@OnRabbitMq
class ErasuresTest {

    /** Sends an erasure notice, as the data-sweeper on edge-1 does. */
    static void tell(DevicePair devices) throws Exception {
        try (KanbanSender sender =
                KanbanSender.open(new BrokerAddress(devices.sender.amqp()), SenderSettings.DEFAULT, DevicePair.CLOCK)) {
            sender.send(
                            PublishTarget.forQueue(DevicePair.BY_NAME),
                            Kanban.of(Map.of("erasure", "e1")),
                            Trail.first("k1", Names.ERASURES_QUEUE, 1, 0))
                    .get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void anErasureReachesTheOtherDevice() throws Exception {
        try (DevicePair devices = new DevicePair();
                Connection there = devices.receiver.connect();
                Channel channel = there.createChannel()) {
            channel.queueDeclare(Names.ERASURES_QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
            tell(devices);
            devices.send();
            try (DeviceReceiver receiver = devices.receive()) {
                DevicePair.soon().until(() -> devices.receiver.countMessages(Names.ERASURES_QUEUE) == 1);
                assertThat(receiver.portError()).isEmpty();
            }
        }
    }
}
