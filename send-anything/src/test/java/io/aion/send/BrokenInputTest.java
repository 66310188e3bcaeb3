package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.testing.OnRabbitMq;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that invalid input on the port for other devices is refused with a reason, while kanban (messages) continue to
 * flow from edge-1 to edge-2.
 *
 * <p>A frame is a 4-byte length, a type letter and its fields. The types here are H (greeting), K (kanban) and A
 * (heartbeat).
 */
@OnRabbitMq
class BrokenInputTest {

    /** Returns a greeting frame from the device "x" to edge-2, in this protocol version. */
    private static byte[] hello(int version) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            // The length covers the type, the magic number "AION", the version, and two length-prefixed names.
            out.writeInt(1 + 4 + 4 + 4 + 1 + 4 + 6);
            out.writeByte('H');
            out.writeInt(0x41494F4E);
            out.writeInt(version);
            out.writeInt(1);
            out.writeBytes("x");
            out.writeInt(6);
            out.writeBytes("edge-2");
        }
        return bytes.toByteArray();
    }

    /** Sends the bytes and returns the whole response as text. */
    private static String answer(int port, byte[]... sent) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            for (byte[] each : sent) {
                socket.getOutputStream().write(each);
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void invalidInputClosesOnlyItsOwnConnection() throws Exception {
        List<Delivery> arrived = arrivals();
        // The devices are not paired, so they use plain text.
        try (DevicePair devices = new DevicePair(false);
                DeviceReceiver receiver = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            devices.send();
            soon().until(() -> devices.fault().isEmpty());
            devices.fill(DevicePair.RECORDER, 0, 1);
            int port = devices.port;
            assertThat(answer(port, "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII)))
                    .contains("a frame of");
            assertThat(answer(port, hello(99))).contains("version 99");
            assertThat(answer(port, new byte[] {0, 0, 0, 1, 'A'})).contains("must begin with a greeting");
            assertThat(answer(port, hello(1), new byte[] {0, 0, 0, 2, 'K', 1})).contains("too short for its fields");
            assertThat(answer(port, hello(1), new byte[] {0, 0, 0, 1, '?'})).contains("unknown kind");
            // Slow clients are disconnected after a few seconds, and clients beyond the limit immediately.
            List<Socket> silent = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                Socket socket = new Socket("127.0.0.1", port);
                socket.getOutputStream().write(0);
                silent.add(socket);
            }
            List<String> answers = new ArrayList<>();
            for (Socket socket : silent) {
                answers.add(new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1));
                socket.close();
            }
            assertThat(answers)
                    .allSatisfy(answer -> assertThat(answer).hasSizeLessThan(200))
                    .anySatisfy(answer -> assertThat(answer).contains("connections is reached"));
            devices.fill(DevicePair.RECORDER, 1, 2);
            soon().until(() -> arrived.size() == 2);
            assertThat(devices.fault()).isEmpty();
            assertThat(receiver.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }
}
