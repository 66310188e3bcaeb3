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

class ManagementApiTest {

    /** As when its machine loses power. */
    @Test
    void anAnswerThatNeverEndsIsGivenUp() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ManagementApi api = new ManagementApi(
                        URI.create("http://guest:guest@127.0.0.1:" + server.getLocalPort()), Duration.ofMillis(500))) {
            Thread answer = Thread.ofVirtual().start(() -> {
                try (Socket caller = server.accept()) {
                    caller.getOutputStream()
                            .write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n["
                                    .getBytes(StandardCharsets.US_ASCII));
                    // Until the caller has given up.
                    caller.getInputStream().transferTo(java.io.OutputStream.nullOutputStream());
                } catch (IOException e) {
                    // It has.
                }
            });
            assertTimeoutPreemptively(
                    Duration.ofSeconds(10),
                    () -> assertThatThrownBy(() -> api.get("/vhosts"))
                            .isInstanceOf(IOException.class)
                            .hasMessageContaining("did not respond"));
            // On a busy machine the caller may have given up before it had connected.
            server.close();
            answer.join();
        }
    }
}
