package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.numbers;
import static io.aion.send.DevicePair.soon;
import static io.aion.send.DeviceParts.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.cache.CacheSettings;
import io.aion.kanban.Kanban;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.LocalDevice;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests reverse connections. edge-2 is behind a router that blocks incoming connections, so it opens all connections
 * itself.
 *
 * <p>{@code devices} has a sender, edge-1, and a receiver, edge-2. {@code put} and {@code fill(queue, from, to)} queue
 * kanban (messages) on edge-1, {@code record} collects those that reach edge-2, and {@code fault} says why they are
 * waiting.
 */
@OnRabbitMq
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("more")
class ReverseConnectionTest {

    /** An entry for edge-2 in edge-1's services.yml that has no address. */
    private static final String NO_ADDRESS = "{}";

    private DevicePair devices;
    /** The receiver of edge-1. */
    private DeviceReceiver edge1Receiver;

    private int port;

    @BeforeEach
    void open() throws IOException {
        open(true);
    }

    private void open(boolean joined) throws IOException {
        devices = new DevicePair(joined);
        port = FreePorts.next();
        edge1Receiver = DeviceParts.receive(devices.sender.amqp(), port, "edge-1", devices.here, 0);
        soon().until(() -> edge1Receiver.port() > 0);
    }

    @AfterEach
    void close() throws IOException {
        edge1Receiver.close();
        devices.close();
    }

    /** Recreates the devices without TLS, for a test that speaks the protocol itself. */
    private void withoutEncryption() throws IOException {
        close();
        open(false);
    }

    /** Starts a receiver named edge-2 that does not listen, but connects to the given port. */
    private DeviceReceiver behindRouter(int to) {
        LocalDevice here = new LocalDevice("edge-2", file("""
                devices: {edge-1: {addr: 127.0.0.1, aionPort: %d}}
                microservices:
                  sensor: {nextService: {alert: [{name: recorder, device: edge-1}]}}
                  recorder: {}
                """.formatted(to)));
        DeviceReceiver receiver = DeviceParts.receiver(devices.receiver.amqp(), 0, here, devices.there, 0);
        receiver.updateDialers();
        return receiver;
    }

    private Kanban withFile(int bytes) throws IOException {
        byte[] content = new byte[bytes];
        new Random(bytes).nextBytes(content);
        Path file =
                Files.createDirectories(devices.here.resolve("Data/sensor_1")).resolve("f" + bytes);
        Files.write(file, content);
        return Kanban.of(Map.of("i", (long) bytes)).withFiles("", List.of(file.toString()));
    }

    @Test
    void deviceWithoutAnAddressReceivesKanbanAndFiles() throws Exception {
        devices.fill(DevicePair.RECORDER, 0, 100);
        devices.put(DevicePair.RECORDER, "small", withFile(1_000));
        devices.put(DevicePair.RECORDER, "large", withFile(20 << 20));
        devices.fill(DevicePair.RECORDER, 100, 200);
        devices.send(edge1Receiver.reverseConnections(), NO_ADDRESS);
        soon().until(() ->
                devices.fault().contains("edge-2 has not connected yet. This device cannot open the connection"));
        List<Delivery> arrived = arrivals();
        try (KanbanReader recorder = devices.record(arrived)) {
            try (DeviceReceiver edge2 = behindRouter(port)) {
                soon().until(() -> arrived.size() == 202);
                assertThat(devices.fault()).isEmpty();
                // edge-2 never listened on a port.
                assertThat(edge2.port()).isZero();
            }
            assertThat(arrived.get(100).trail().id()).isEqualTo("small");
            assertThat(Path.of(arrived.get(101).kanban().fileList().getFirst()))
                    .hasSameBinaryContentAs(devices.here.resolve("Data/sensor_1/f" + (20 << 20)));
            assertThat(numbers(arrived.subList(102, 202))).isEqualTo(numbers(100, 200));
            assertThat(recorder.stats().repeated()).isZero();
        }
        // edge-2 has stopped, and the reason now says since when it is disconnected.
        soon().until(() ->
                devices.fault().matches("edge-2 has not been connected since 20.*Z. This device .* has no addr.*"));
    }

    @Test
    void bothDevicesSendAtOnceOverConnectionsThatOneOfThemOpened() throws Exception {
        List<Delivery> there = arrivals();
        List<Delivery> here = arrivals();
        try (DeviceReceiver edge2 = behindRouter(port);
                DeviceSenders back = DeviceParts.senders(devices.receiver.amqp(), devices.there, CacheSettings.NONE);
                KanbanReader recorder = devices.record(there);
                KanbanReader second = DevicePair.record(devices.sender, here)) {
            devices.send(edge1Receiver.reverseConnections(), NO_ADDRESS);
            back.update(file("""
                    devices: {edge-1: {addr: 127.0.0.1, aionPort: %d}}
                    microservices: {sensor: {nextService: {default: [{name: recorder, device: edge-1}]}}}
                    """.formatted(port)), "edge-2");
            devices.fill(DevicePair.RECORDER, 0, 500);
            devices.fillBack(0, 500);
            soon().until(() -> there.size() == 500 && here.size() == 500);
            assertThat(numbers(there)).isEqualTo(numbers(0, 500));
            assertThat(numbers(here)).isEqualTo(numbers(0, 500));
            assertThat(edge2.isRabbitMqConnected()).isTrue();
            assertThat(recorder.isReading() && second.isReading()).isTrue();
        }
    }

    @Test
    void fileTransferResumesAfterADisconnect() throws Exception {
        int bytes = 24 << 20;
        devices.put(DevicePair.RECORDER, "k0", withFile(bytes));
        List<Delivery> arrived = arrivals();
        try (DeviceProxy proxy = new DeviceProxy(port, true);
                DeviceReceiver edge2 = behindRouter(proxy.port);
                KanbanReader recorder = devices.record(arrived)) {
            proxy.cutAtEach(LongStream.of(bytes / 3, bytes * 2L / 3));
            devices.send(edge1Receiver.reverseConnections(), NO_ADDRESS);

            soon().until(() -> arrived.size() == 1);
            // Both cuts have happened, and at most 4 MiB were sent twice.
            assertThat(proxy.cutAt).isEqualTo(Long.MAX_VALUE);
            assertThat(proxy.passed.get()).isBetween((long) bytes, bytes + (4L << 20));
            assertThat(edge2.isRabbitMqConnected() && recorder.isReading()).isTrue();
        }
    }

    @Test
    void activeConnectionSurvivesWhenTheNextOneCannotBeOpened() throws Exception {
        List<Delivery> arrived = arrivals();
        try (DeviceProxy proxy = new DeviceProxy(port, true);
                DeviceReceiver edge2 = behindRouter(proxy.port);
                KanbanReader recorder = devices.record(arrived)) {
            soon().until(() -> edge1Receiver.reverseConnections().hasIdle("edge-2"));
            // From now on, the proxy refuses and counts new connections, such as edge-2's next idle one.
            AtomicInteger refused = new AtomicInteger();
            proxy.refused = refused;
            devices.send(edge1Receiver.reverseConnections(), NO_ADDRESS);
            soon().until(() -> refused.get() > 1);
            devices.fill(DevicePair.RECORDER, 0, 10);
            soon().until(() -> arrived.size() == 10);
            assertThat(edge2.isRabbitMqConnected() && recorder.isReading()).isTrue();
        }
    }

    /** The connection goes silent, but neither side closes it. */
    @Test
    void silentDeviceIsDetectedAndGetsTheRemainingKanbanWhenItReconnects() throws Exception {
        List<Delivery> arrived = arrivals();
        try (DeviceProxy proxy = new DeviceProxy(port, true);
                DeviceReceiver edge2 = behindRouter(proxy.port);
                KanbanReader recorder = devices.record(arrived)) {
            devices.send(edge1Receiver.reverseConnections(), NO_ADDRESS);
            devices.fill(DevicePair.RECORDER, 0, 10);
            soon().until(() -> arrived.size() == 10);
            // The proxy stops forwarding after this many bytes.
            proxy.holdAfter = 0;
            devices.fill(DevicePair.RECORDER, 10, 20);
            soon().until(() -> !devices.fault().isEmpty());
            assertThat(arrived).hasSize(10);
            proxy.holdAfter = Long.MAX_VALUE;
            soon().until(() -> arrived.size() == 20);
            assertThat(numbers(arrived)).isEqualTo(numbers(0, 20));
            assertThat(edge2.isRabbitMqConnected() && recorder.isReading()).isTrue();
        }
    }

    @Test
    void directConnectionIsPreferredAndTheReverseConnectionIsTheFallback() throws Exception {
        List<Delivery> arrived = arrivals();
        try (DeviceReceiver edge2 = behindRouter(port);
                KanbanReader recorder = devices.record(arrived)) {
            // edge-2 also listens, so both kinds of connection are possible.
            edge2.start();
            soon().until(() ->
                    edge2.port() > 0 && edge1Receiver.reverseConnections().hasIdle("edge-2"));
            DeviceProxy address = new DeviceProxy(edge2.port());
            devices.send(edge1Receiver.reverseConnections(), "{addr: 127.0.0.1, aionPort: " + address.port + "}");
            devices.fill(DevicePair.RECORDER, 0, 10);
            soon().until(() -> arrived.size() == 10);
            // The bytes counted by the proxy show that these kanban took the direct connection.
            long passed = address.passed.get();
            assertThat(passed).isGreaterThan(1_000);
            address.close();
            devices.fill(DevicePair.RECORDER, 10, 20);
            soon().until(() -> arrived.size() == 20);
            assertThat(numbers(arrived)).isEqualTo(numbers(0, 20));
            assertThat(devices.fault()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }

    @Test
    void kanbanWaitWhileTheAddressIsWrongAndFlowOnceItIsCorrected() throws Exception {
        List<Delivery> arrived = arrivals();
        devices.fill(DevicePair.RECORDER, 0, 10);
        devices.send(edge1Receiver.reverseConnections(), "{addr: 127.0.0.1, aionPort: " + FreePorts.next() + "}");
        soon().until(() -> devices.fault().contains("no server answers"));
        try (DeviceReceiver edge2 = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            devices.send();
            soon().until(() -> arrived.size() == 10);
            assertThat(numbers(arrived)).isEqualTo(numbers(0, 10));
            assertThat(edge2.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }

    @Test
    void secondDeviceWithTheSameNameIsRefusedUntilTheFirstDisconnects() throws Exception {
        withoutEncryption();
        List<Delivery> arrived = arrivals();
        try (KanbanReader recorder = devices.record(arrived)) {
            devices.send(edge1Receiver.reverseConnections(), NO_ADDRESS);
            try (DeviceReceiver first = behindRouter(port)) {
                devices.fill(DevicePair.RECORDER, 0, 10);
                soon().until(() -> arrived.size() == 10);
                try (FrameSocket second = openReverseConnection("edge-2", 5)) {
                    assertThat(answer(second))
                            .isInstanceOfSatisfying(
                                    Frame.Bye.class,
                                    bye -> assertThat(bye.reason())
                                            .contains(
                                                    "another device called 'edge-2' is connected",
                                                    "another deviceName"));
                }
                assertThat(first.isRabbitMqConnected()).isTrue();
            }
            soon().until(() -> !devices.fault().isEmpty());
            devices.fill(DevicePair.RECORDER, 10, 11);
            try (FrameSocket second = openReverseConnection("edge-2", 5)) {
                assertThat(answer(second))
                        .isInstanceOfSatisfying(
                                Frame.Hello.class,
                                hello -> assertThat(hello.from()).isEqualTo("edge-1"));
            }
            assertThat(recorder.isReading()).isTrue();
        }
    }

    /** The test's settings allow eight connections. */
    @Test
    void idleReverseConnectionsAreLimited() throws Exception {
        withoutEncryption();
        List<FrameSocket> open = new ArrayList<>();
        try {
            for (int i = 0; i < 10; i++) {
                open.add(openReverseConnection("edge-2", 5));
            }
            // One device may keep 4 idle connections.
            soon().until(() -> edge1Receiver.reverseConnections().connectionCount() == 4);
            // Other devices fill the remaining 4 of the 8 places, and the rest are refused.
            for (int i = 0; i < 10; i++) {
                open.add(openReverseConnection("edge-" + (10 + i), 5));
            }
            assertThat(answer(open.getLast()))
                    .isInstanceOfSatisfying(
                            Frame.Bye.class,
                            bye -> assertThat(bye.reason()).contains("8 devices already keep a connection open"));
            assertThat(edge1Receiver.reverseConnections().connectionCount()).isEqualTo(8);
            // Idle reverse connections do not block a device that sends kanban.
            try (FrameSocket sending = new FrameSocket(new Socket("127.0.0.1", port), Duration.ofSeconds(20))) {
                // A greeting without a process ID is that of a sender.
                sending.send(new Frame.Hello(1, "edge-3", "edge-1", 3));
                assertThat(sending.receive()).isInstanceOf(Frame.Welcome.class);
            }
        } finally {
            open.forEach(FrameSocket::close);
        }
    }

    /**
     * Opens a reverse connection to edge-1 as the named device, with protocol versions 1 to 3. The process ID tells
     * devices with the same name apart.
     */
    private FrameSocket openReverseConnection(String name, long processId) throws IOException {
        FrameSocket socket = new FrameSocket(new Socket("127.0.0.1", port), Duration.ofSeconds(20));
        socket.send(new Frame.Hello(1, name, "edge-1", 3, processId));
        assertThat(socket.receive()).isInstanceOf(Frame.Welcome.class);
        return socket;
    }

    /** Returns the next frame that is not a heartbeat. */
    private static Frame answer(FrameSocket socket) throws IOException {
        Frame answer = socket.receive();
        while (answer instanceof Frame.Heartbeat) {
            answer = socket.receive();
        }
        return answer;
    }

    @Test
    void anOlderAionIsNotDialedAgainAtOnce() throws Exception {
        withoutEncryption();
        try (ServerSocket old = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                DeviceReceiver edge2 = behindRouter(old.getLocalPort())) {
            try (FrameSocket accepted = new FrameSocket(old.accept(), Duration.ofSeconds(20))) {
                assertThat(accepted.receive())
                        .isInstanceOfSatisfying(
                                Frame.Hello.class,
                                hello -> assertThat(hello.minVersion()).isEqualTo(1));
                // Protocol version 2 has no reverse connections.
                accepted.send(new Frame.Welcome(2, 0));
                assertThat(answer(accepted)).isInstanceOf(Frame.Bye.class);
            }
            // An ordinary retry would come within this second.
            old.setSoTimeout(1_000);
            assertThatThrownBy(old::accept).isInstanceOf(SocketTimeoutException.class);
            assertThat(edge2.isRabbitMqConnected()).isTrue();
        }
    }
}
