package io.aion.send;

import static io.aion.send.DevicePair.RECORDER;
import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.outgoing.DeviceSenderStatus;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that a graceful restart of the receiving device duplicates no kanban (message), although the receiver forgets
 * their IDs.
 *
 * <p>A proxy sits between a device and its RabbitMQ. With {@code holdAfter = 0}, it holds back all data in one
 * direction.
 */
@OnRabbitMq
class OrderlyStopTest {

    private final List<Delivery> arrived = arrivals();

    /** A busy quorum queue loses the last acknowledgements of a channel now and then. Here a proxy loses them all. */
    @Test
    void kanbanWhoseAcknowledgementTheSendersRabbitMqLostAreNotSentAgain() throws Exception {
        try (DevicePair devices = new DevicePair();
                KanbanReader _ = devices.record(arrived)) {
            URI amqp = URI.create(devices.sender.amqp());
            try (DeviceProxy acks = new DeviceProxy(amqp, false);
                    DeviceSenders senders = DeviceParts.sending(acks.through(amqp), devices.here, devices.port)) {
                try (DeviceReceiver _ = devices.receive()) {
                    send(devices, 0, 1);
                    acks.holdAfter = 0;
                    send(devices, 1, 10);
                }
                soon().until(() -> !senders.waitReasons().containsValue(""));
                acks.cut();
                acks.release();
                soon().until(() -> devices.sender.countMessages(RECORDER) >= 9);

                assertNothingDoubledAfterRestart(devices);
            }
        }
    }

    @Test
    void aReceiverWaitsForTheConfirmsOfASlowRabbitMq() throws Exception {
        try (DevicePair devices = new DevicePair();
                KanbanReader _ = devices.record(arrived)) {
            URI amqp = URI.create(devices.receiver.amqp());
            try (DeviceProxy confirms = new DeviceProxy(amqp, true);
                    DeviceReceiver first =
                            DeviceParts.receive(confirms.through(amqp), devices.port, "edge-2", devices.there, 0)) {
                devices.send();
                send(devices, 0, 1);
                soon().until(() ->
                        devices.senders().statuses().values().stream().noneMatch(DeviceSenderStatus::isBusy));
                confirms.holdAfter = 0;
                send(devices, 1, 10);

                Thread stop = Thread.ofVirtual().start(first::close);
                // Longer than a stop waits for a full queue.
                soon().during(Duration.ofSeconds(3)).until(stop::isAlive);
                confirms.release();
                stop.join();
            }
            assertNothingDoubledAfterRestart(devices);
        }
    }

    /** Queues the kanban numbered {@code from} to {@code to - 1} on the sender, and waits until they have arrived. */
    private void send(DevicePair devices, int from, int to) throws Exception {
        devices.fill(RECORDER, from, to);
        soon().until(() -> arrived.size() == to);
    }

    /** Restarts the receiver, sends an eleventh kanban, and checks that the receiver has logged exactly 11. */
    private void assertNothingDoubledAfterRestart(DevicePair devices) throws Exception {
        try (DeviceReceiver _ = devices.receive()) {
            send(devices, 10, 11);
        }
        assertThat(devices.receiver.countMessages(Names.LOG_STREAM)).isEqualTo(11);
    }
}
