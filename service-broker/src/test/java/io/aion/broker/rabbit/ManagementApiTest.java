package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests {@code ManagementApi}, the client for RabbitMQ's management HTTP API, against a fake server. */
class ManagementApiTest {

    /** Simulates a server that loses power in the middle of a response. */
    @Test
    void unfinishedResponseTimesOut() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ManagementApi api = new ManagementApi(
                        URI.create("http://guest:guest@127.0.0.1:" + server.getLocalPort()), Duration.ofMillis(500))) {
            Thread answer = Thread.ofVirtual().start(() -> {
                try (Socket caller = server.accept()) {
                    caller.getOutputStream()
                            .write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n["
                                    .getBytes(StandardCharsets.US_ASCII));
                    // Blocks until the client closes the connection.
                    caller.getInputStream().transferTo(java.io.OutputStream.nullOutputStream());
                } catch (IOException e) {
                    // The client has closed the connection.
                }
            });
            assertTimeoutPreemptively(
                    Duration.ofSeconds(10),
                    () -> assertThatThrownBy(() -> api.get("/vhosts"))
                            .isInstanceOf(IOException.class)
                            .hasMessageContaining("did not respond"));
            // On a busy machine, the client may time out before it connects.
            server.close();
            answer.join();
        }
    }
}
