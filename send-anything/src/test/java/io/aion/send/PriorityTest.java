package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.numbers;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.testing.OnRabbitMq;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the forwarding of high-priority kanban (messages) to another device.
 *
 * <p>RECORDER and URGENT are the normal and the high-priority queue to the same receiver. {@code fill(queue, from, to)}
 * queues numbered kanban, and {@code sendAtMost} limits the bytes per second.
 */
@OnRabbitMq
class PriorityTest {

    @Test
    void urgentKanbanOvertakeWaitingOnesAndEachPriorityKeepsItsOrder() throws Exception {
        List<Delivery> arrived = arrivals();
        try (DevicePair devices = new DevicePair()) {
            devices.fill(DevicePair.RECORDER, 0, 1_000);
            devices.fill(DevicePair.URGENT, 1_000, 1_010);
            try (KanbanReader recorder = devices.record(arrived);
                    DeviceReceiver receiver = devices.receive()) {
                // Slowly at first, so that it does not matter which queue's reader starts first.
                devices.sendAtMost("2K");
                soon().until(() -> numbers(arrived).contains(1_009L));
                devices.send();
                soon().until(() -> arrived.size() >= 1_010);
                assertThat(receiver.portError()).isEmpty();
                assertThat(recorder.stats().repeated()).isZero();
            }
        }
        List<Object> order = numbers(arrived);
        List<Object> urgent = numbers(1_000, 1_010);
        // Some normal kanban arrive first, but the urgent ones overtake most of the 1,000.
        assertThat(order.subList(0, 400)).containsAll(urgent);
        assertThat(order.stream().filter(urgent::contains)).isEqualTo(urgent);
        assertThat(order.stream().filter(number -> !urgent.contains(number))).isEqualTo(numbers(0, 1_000));
    }
}
