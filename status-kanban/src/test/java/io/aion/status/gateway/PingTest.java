package io.aion.status.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.OnRabbitMq;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Tests that the gRPC gateway keeps a connection open when its client sends HTTP/2 pings. The test writes raw frames to
 * a socket.
 */
@OnRabbitMq
class PingTest {

    // HTTP/2 frame types.
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final String YML = "microservices: {b: {always: yes}}";

    @Test
    void pingsWithoutAnyCallAreAnswered() throws Exception {
        try (Wires wires = new Wires("b");
                Gateway gateway = new Gateway(wires, Gateway.RULES, YML);
                Socket socket = new Socket("127.0.0.1", gateway.port())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            // An empty SETTINGS frame (type 4) completes the client's preface.
            writeFrame(out, 4, 0, new byte[0]);
            List<Integer> types = new CopyOnWriteArrayList<>();
            Thread reader = Thread.ofVirtual().start(() -> collectFrameTypes(socket, types));
            // The test server permits a ping every 50 ms. The real one permits one every 5 s, and the original AION's
            // clients send one every 10 s. Each ping waits for the previous reply, because a slow server might
            // otherwise receive them all at once.
            for (int ping = 1; ping <= 10; ping++) {
                int sent = ping;
                writeFrame(out, PING, 0, new byte[8]);
                await().pollInterval(Duration.ofMillis(100))
                        .atMost(Duration.ofSeconds(20))
                        .until(() -> types.stream().filter(type -> type == PING).count() >= sent);
            }
            assertThat(types).doesNotContain(GOAWAY);
            socket.close();
            reader.join();
        }
    }

    /** Writes an HTTP/2 frame on stream 0. */
    private static void writeFrame(DataOutputStream out, int type, int flags, byte[] payload) throws IOException {
        out.writeByte(payload.length >> 16);
        out.writeShort(payload.length);
        out.writeByte(type);
        out.writeByte(flags);
        out.writeInt(0);
        out.write(payload);
        out.flush();
    }

    private static void collectFrameTypes(Socket socket, List<Integer> types) {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (true) {
                int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
                types.add(in.readUnsignedByte());
                // Skips the flags (1 byte), the stream ID (4 bytes) and the payload.
                in.skipNBytes(5L + length);
            }
        } catch (IOException e) {
            // The test has closed the socket.
        }
    }
}
