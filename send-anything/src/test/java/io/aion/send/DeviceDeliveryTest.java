package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.numbers;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.LocalDevice;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the delivery of kanban from one device's RabbitMQ to another's.
 *
 * <p>{@code devices} has a sender, edge-1, and a receiver, edge-2. {@code put} and {@code fill(queue, from, to)} queue
 * kanban (messages) on edge-1, {@code record} collects those that reach edge-2, and {@code fault} says why they are
 * waiting. RECORDER is edge-1's queue for the microservice {@code recorder} on edge-2.
 */
@OnRabbitMq
class DeviceDeliveryTest {

    /** The input queue of {@code recorder} on edge-2. */
    private static final String RECORDER_THERE = Names.beforeQueue("recorder", 1);

    private DevicePair devices;

    @BeforeEach
    void open() throws IOException {
        devices = new DevicePair();
    }

    @AfterEach
    void close() throws IOException {
        devices.close();
    }

    @Test
    void kanbanForAnUnreachableDeviceWaitOnDiskAndArriveInOrderLater() throws Exception {
        devices.fill(DevicePair.RECORDER, 0, 300);
        devices.send();
        soon().until(() -> devices.fault().contains("no server answers"));
        // All kanban are ready in the queue, so the sender holds none in memory.
        assertThat(devices.sender.countMessages(DevicePair.RECORDER)).isEqualTo(300);
        List<Delivery> arrived = arrivals();
        try (KanbanReader recorder = devices.record(arrived)) {
            try (DeviceReceiver receiver = devices.receive()) {
                soon().until(() -> arrived.size() >= 300);
                assertThat(receiver.portError()).isEmpty();
            }
            // A second outage, during which 100 more kanban are queued.
            soon().until(() -> !devices.fault().isEmpty());
            devices.fill(DevicePair.RECORDER, 300, 400);
            try (DeviceReceiver receiver = devices.receive()) {
                soon().until(() -> arrived.size() >= 400);
                assertThat(receiver.portError()).isEmpty();
            }
            assertThat(numbers(arrived)).isEqualTo(numbers(0, 400));
            assertThat(recorder.stats().repeated()).isZero();
        }
        Trail trail = arrived.getFirst().trail();
        long entered = trail.entered();
        // The trail (tracing headers) is as fill() set it. Its timestamps are shifted, but still 1 µs apart.
        assertThat(trail.withSent(0))
                .isEqualTo(
                        new Trail("k0", "flow", List.of("parent"), "sensor", 1, 0, entered, entered + 1, "00-trace"));
        assertThat(trail.sent()).isPositive();
        assertThat(devices.sender.countMessages(DevicePair.RECORDER)).isZero();
        // edge-2 has logged each kanban once.
        assertThat(devices.receiver.countMessages(Names.LOG_STREAM)).isEqualTo(400);
    }

    @Test
    void killedReceiverLosesAndDuplicatesNoKanban() throws Exception {
        devices.fill(DevicePair.RECORDER, 0, 1_900);
        List<Delivery> arrived = arrivals();
        Process process = devices.receiveInOwnProcess();
        try (KanbanReader recorder = devices.record(arrived)) {
            devices.send();
            soon().until(() -> arrived.size() >= 500 || !process.isAlive());
            process.destroyForcibly().waitFor();
            assertThat(arrived).hasSizeGreaterThanOrEqualTo(500);
            devices.fill(DevicePair.RECORDER, 1_900, 2_000);
            try (DeviceReceiver again = devices.receive()) {
                soon().until(() -> arrived.size() >= 2_000);
                soon().until(() -> devices.sender.countMessages(DevicePair.RECORDER) == 0);
                assertThat(again.portError()).isEmpty();
            }
            assertThat(numbers(arrived)).isEqualTo(numbers(0, 2_000));
            assertThat(recorder.isReading()).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    /**
     * The receiver confirms every accepted kanban before it stops. Otherwise the kanban would be logged and queued
     * twice.
     */
    @Test
    void gracefullyStoppedReceiverDuplicatesNoKanban() throws Exception {
        devices.fill(DevicePair.RECORDER, 0, 600);
        List<Delivery> arrived = arrivals();
        try (KanbanReader recorder = devices.record(arrived)) {
            devices.send();
            for (int stop = 100; stop < 600; stop += 100) {
                int enough = stop;
                try (DeviceReceiver receiver = devices.receive()) {
                    soon().until(() -> arrived.size() >= enough);
                    assertThat(receiver.portError()).isEmpty();
                }
            }
            try (DeviceReceiver last = devices.receive()) {
                soon().until(() -> arrived.size() >= 600);
                assertThat(last.portError()).isEmpty();
            }
            assertThat(numbers(arrived)).isEqualTo(numbers(0, 600));
            assertThat(recorder.isReading()).isTrue();
        }
        assertThat(devices.receiver.countMessages(Names.LOG_STREAM)).isEqualTo(600);
    }

    /** The queue frees only a few slots at a time, so a later kanban in flight could take a slot first. */
    @Test
    void strictOrderIsKeptWhenTheQueueIsRepeatedlyFull() throws Exception {
        devices.receiver.policy(
                "small", "^" + RECORDER_THERE + "$", Map.of("max-length", 8, "overflow", "reject-publish"));
        devices.fill(DevicePair.RECORDER, 0, 200);
        List<Delivery> arrived = arrivals();
        LocalDevice strict = new LocalDevice("edge-2", DeviceParts.file("microservices: {recorder: {order: strict}}"));
        try (DeviceReceiver receiver =
                DeviceParts.receiver(devices.receiver.amqp(), devices.port, strict, devices.there, 0)) {
            receiver.start();
            devices.send();
            soon().until(() -> devices.receiver.countMessages(RECORDER_THERE) >= 8);
            try (KanbanReader recorder = devices.record(arrived)) {
                soon().until(() -> arrived.size() >= 200);
                assertThat(recorder.stats().repeated()).isZero();
            }
            assertThat(receiver.portError()).isEmpty();
        }
        assertThat(numbers(arrived)).isEqualTo(numbers(0, 200));
    }

    /** Kanban from closed connections must be released, or they would fill the memory budget and block all queues. */
    @Test
    void reconnectingToAFullQueueDoesNotExhaustTheBudget() throws Exception {
        devices.receiver.policy(
                "small", "^" + RECORDER_THERE + "$", Map.of("max-length", 1, "overflow", "reject-publish"));
        List<String> ids = IntStream.range(0, 60).mapToObj(i -> "k" + i).toList();
        devices.putAll(DevicePair.RECORDER, ids, Kanban.of(Map.of("text", "x".repeat(60_000))));
        List<Delivery> arrived = arrivals();
        LocalDevice strict = new LocalDevice("edge-2", DeviceParts.file("microservices: {recorder: {order: strict}}"));
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver receiver =
                        DeviceParts.receiver(devices.receiver.amqp(), devices.port, strict, devices.there, 0)) {
            receiver.start();
            devices.send(proxy.port);
            for (int connections = 1; connections <= 7; connections++) {
                // Each connection carries nearly all of the 60 kanban of 60 kB before it is cut.
                long all = connections * 3_400_000L;
                soon().until(() -> proxy.passed.get() > all);
                proxy.cut();
            }
            try (Connection connection = devices.receiver.connect();
                    Channel channel = connection.createChannel()) {
                DevicePair.quorum(channel, Names.ERASURES_QUEUE);
            }
            // A message for another queue must still get through.
            ErasuresTest.tell(devices);
            soon().until(() -> devices.receiver.countMessages(Names.ERASURES_QUEUE) == 1);
            try (KanbanReader recorder = devices.record(arrived)) {
                soon().until(() -> arrived.size() >= ids.size());
                assertThat(recorder.isReading()).isTrue();
            }
            assertThat(receiver.portError()).isEmpty();
        }
        assertThat(arrived.stream().map(each -> each.trail().id()).distinct()).containsExactlyElementsOf(ids);
    }

    @Test
    void kanbanWaitWhileADeviceOfAnotherNameAnswers() throws Exception {
        devices.fill(DevicePair.RECORDER, 0, 3);
        List<Delivery> arrived = arrivals();
        try (KanbanReader recorder = devices.record(arrived)) {
            devices.send();
            try (DeviceReceiver other =
                    DeviceParts.receive(devices.receiver.amqp(), devices.port, "edge-3", devices.there, 0)) {
                soon().until(() -> devices.fault().contains("is called 'edge-3'. Correct addr"));
                assertThat(other.portError()).isEmpty();
            }
            assertThat(devices.sender.countMessages(DevicePair.RECORDER)).isEqualTo(3);
            try (DeviceReceiver right = devices.receive()) {
                soon().until(() -> arrived.size() >= 3);
                assertThat(right.portError()).isEmpty();
            }
            assertThat(numbers(arrived)).isEqualTo(numbers(0, 3));
            assertThat(recorder.stats().repeated()).isZero();
        }
    }

    @Test
    void kanbanForAnUnknownMicroserviceMovesToTheDeadLetterQueueAndBlocksNothing() throws Exception {
        // MISSPELT leads to "recoder". BY_NAME leaves the routing to edge-2, which chooses the recorder.
        devices.fill(DevicePair.MISSPELT, 0, 1);
        devices.fill(DevicePair.RECORDER, 1, 3);
        devices.fill(DevicePair.BY_NAME, 3, 5);
        List<Delivery> arrived = arrivals();
        try (DeviceReceiver receiver = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            devices.send();
            soon().until(() -> arrived.size() >= 4);
            assertThat(numbers(arrived)).containsExactlyInAnyOrderElementsOf(numbers(1, 5));
            soon().until(() -> devices.sender.countMessages(Names.DEAD) == 1);
            assertThat(receiver.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
        try (Connection connection = devices.sender.connect();
                Channel channel = connection.createChannel()) {
            GetResponse parked = channel.basicGet(Names.DEAD, true);
            DeadHeaders.FailureInfo dead = DeadHeaders.read(parked.getProps().getHeaders());
            assertThat(dead.queue()).isEqualTo(DevicePair.MISSPELT);
            assertThat(dead.reason())
                    .contains("'edge-2'", "no microservice 'recoder'", "add it to that device's services.yml");
            assertThat(parked.getProps().getMessageId()).isEqualTo("k0");
        }
    }
}
