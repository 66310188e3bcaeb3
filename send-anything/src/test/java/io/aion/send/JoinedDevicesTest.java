package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs two complete send-anything services, which forward kanban (messages) between devices, through the life cycle of
 * their trust: from joining (pairing) to removal.
 *
 * <p>{@code call(status, method, path, body)} sends an HTTP request and asserts its status. edge-1 sends, and
 * edge-2 receives. {@code put} and {@code fill(queue, from, to)} queue kanban on edge-1, and {@code dead()} waits for
 * the next one in its dead-letter queue.
 */
@OnRabbitMq
@Tag("more")
class JoinedDevicesTest {

    private static final String RECEIVING = """
            deviceName: edge-2
            microservices:
              sensor: {nextService: {alert: [{name: recorder}]}}
              recorder: {}
            """;

    private static String sending(int port) {
        return """
                deviceName: edge-1
                devices: {edge-2: {addr: 127.0.0.1, aionPort: %d}}
                microservices:
                  sensor: {nextService: {default: [{name: recorder, device: edge-2}]}}
                """.formatted(port);
    }

    @Test
    void kanbanFlowOnlyFromJoiningUntilADeviceIsRemoved() throws Exception {
        List<Delivery> arrived = arrivals();
        try (DevicePair devices = new DevicePair(false);
                RunningDevice edge2 = new RunningDevice(devices.there, devices.receiver.amqp(), RECEIVING);
                RunningDevice edge1 = new RunningDevice(devices.here, devices.sender.amqp(), sending(edge2.port));
                KanbanReader recorder = devices.record(arrived)) {
            Path file = Files.createDirectories(devices.here.resolve("Data/sensor_1"))
                    .resolve("note");
            Files.writeString(file, "hello");
            // Before the devices have joined, a kanban waits, and the health status says why.
            devices.put(DevicePair.RECORDER, "k0", Kanban.empty().withFiles("", List.of(file.toString())));
            soon().until(() ->
                    edge1.health().contains("have not joined (paired with) each other; run 'aionctl device invite'"));

            // Joining needs the code of an invitation. "allow" lists the microservices that the other device may send
            // to.
            edge1.call(400, "POST", "/api/trust", "{\"code\":\"edge-2\"}");
            String code = edge2.call(200, "POST", "/api/trust/invitations", "{\"allow\":[]}")
                    .replaceAll("^\\{\"code\":\"|\"}$", "");
            assertThat(code).startsWith("127.0.0.1:" + edge2.port + "/");
            assertThat(edge1.call(200, "POST", "/api/trust", "{\"code\":\"" + code + "\",\"allow\":[\"siren\"]}"))
                    .contains("\"name\":\"edge-2\"", "\"allowed\":[\"siren\"]");

            // Of two changes that are based on the same version of the permissions, only the first is saved.
            String version = edge1.call(200, "GET", "/api/trust", "").replaceAll(".*\"version\":(\"\\w+\").*", "$1");
            edge1.call(200, "PUT", "/api/trust/edge-2", "{\"allow\":[\"horn\"],\"only\":true}", "If-Match", version);
            edge1.call(412, "PUT", "/api/trust/edge-2", "{\"allow\":[\"lamp\"],\"only\":true}", "If-Match", version);
            assertThat(edge1.call(200, "GET", "/api/trust", "")).contains("\"allowed\":[\"horn\"]");

            // The invitation allowed none, so k0 is dead-lettered. Once "recorder" is allowed, k1 arrives with its
            // file.
            assertThat(devices.dead().reason())
                    .contains("does not let 'edge-1' send to 'recorder'", "aionctl device allow edge-1 recorder");
            assertThat(edge2.call(200, "PUT", "/api/trust/edge-1", "{\"allow\":[\"recorder\"]}"))
                    .contains("\"connected\":true");
            devices.put(DevicePair.RECORDER, "k1", Kanban.empty().withFiles("", List.of(file.toString())));
            soon().until(() -> arrived.size() == 1);
            assertThat(Path.of(arrived.getFirst().kanban().fileList().getFirst()))
                    .hasContent("hello");

            // An operator can list, pause and resume the transfers.
            soon().untilAsserted(() -> assertThat(edge1.call(200, "GET", "/api/transfers", ""))
                    .contains("\"device\":\"edge-2\"", "\"state\":\"", "\"limit\":null", "\"transfers\":[]"));
            edge1.call(204, "PUT", "/api/transfers/edge-2", "{\"paused\":true}");
            assertThat(edge1.call(200, "GET", "/api/transfers", ""))
                    .contains("\"state\":\"paused\"", "transfer resume edge-2");
            assertThat(edge1.health()).contains("paused by an operator");
            edge1.call(204, "PUT", "/api/transfers/edge-2", "{\"paused\":false}");
            // An unknown device, a request without "paused" and an unknown kanban are refused.
            edge1.call(404, "PUT", "/api/transfers/edge-9", "{\"paused\":true}");
            edge1.call(400, "PUT", "/api/transfers/edge-2", "{}");
            edge1.call(404, "DELETE", "/api/transfers/edge-2/k9", "");

            // After a rename and a restart, it is still the same device.
            edge2.close();
            String renamed = RECEIVING.replace("deviceName: edge-2", "deviceName: kitchen");
            try (RunningDevice kitchen =
                    new RunningDevice(devices.there, devices.receiver.amqp(), renamed, edge2.port)) {
                devices.put(DevicePair.RECORDER, "k2", Kanban.empty());
                // Wait for the confirmation. Without it, the kanban would return to its queue when the connection
                // closes.
                soon().until(() -> arrived.size() == 2 && !edge1.isSending());

                // After the receiver has removed edge-1, a new kanban stays in edge-1's queue.
                kitchen.call(200, "DELETE", "/api/trust/edge-1", "");
                kitchen.call(404, "DELETE", "/api/trust/edge-1", "");
                soon().until(() -> edge1.health().contains("one has removed the other"));
                devices.fill(DevicePair.RECORDER, 3, 4);
                assertThat(devices.sender.countMessages(DevicePair.RECORDER)).isEqualTo(1);
            }
            assertThat(recorder.isReading()).isTrue();
        }
    }

    /**
     * This holds even if plain text is allowed. Otherwise any client could claim the name of a disconnected device and
     * receive its kanban.
     */
    @Test
    void joinedDeviceCannotConnectInPlainText() throws Exception {
        try (DevicePair devices = new DevicePair(false)) {
            DeviceParts.trust(devices.there, "edge-2", devices.here, "edge-1");
            try (RunningDevice edge2 = new RunningDevice(
                    devices.there,
                    devices.receiver.amqp(),
                    RECEIVING,
                    FreePorts.next(),
                    "--aion.send-anything.plain-text=true")) {
                // edge-7 has not joined, so it may use plain text.
                soon().ignoreExceptions().until(() -> greet("edge-7", edge2.port) instanceof Frame.Welcome);
                assertThat(greet("edge-1", edge2.port))
                        .isInstanceOfSatisfying(
                                Frame.Bye.class,
                                bye -> assertThat(bye.reason()).contains("its unencrypted connection was refused"));
            }
        }
    }

    /** Sends the greeting of a device that wants to receive kanban, and returns the answer. */
    private static Frame greet(String name, int port) throws IOException {
        try (FrameSocket socket = new FrameSocket(new Socket("127.0.0.1", port), Duration.ofSeconds(20))) {
            // A process ID other than 0, here 7, marks the greeting of a receiver.
            socket.send(new Frame.Hello(Frame.MIN_VERSION, name, "edge-2", Frame.MAX_VERSION, 7));
            return socket.receive();
        }
    }
}
