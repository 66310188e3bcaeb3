package io.aion.broker.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kubernetes.KubernetesAccess;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests the Kubernetes client against an API server that loses its power, and so never closes its connections. */
class SilentApiServerTest {

    private static final String EMPTY_LIST = """
            {"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"1"},"items":[]}""";
    private static final String ADDED = """
            {"type":"ADDED","object":{"kind":"Pod","apiVersion":"v1","metadata":{"name":"a","resourceVersion":"2"}}}""";

    private final List<Socket> watches = new CopyOnWriteArrayList<>();

    @Test
    void aSilentWatchIsReplaced() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                KubernetesAccess access = KubernetesAccess.open(
                        new ConfigBuilder()
                                .withAutoConfigure(false)
                                .withMasterUrl("http://127.0.0.1:" + server.getLocalPort())
                                .build(),
                        "prj",
                        Duration.ofMinutes(1),
                        Duration.ofMillis(100))) {
            Thread.startVirtualThread(() -> serve(server));
            try (var pods = access.client().pods().inNamespace("prj").inform()) {
                // Without pings, the client waits for five minutes or longer.
                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(
                                () -> assertThat(pods.getStore().listKeys()).containsExactly("a"));
            }
        } finally {
            for (Socket watch : watches) {
                watch.close();
            }
        }
    }

    private void serve(ServerSocket server) {
        while (!server.isClosed()) {
            try {
                answer(server.accept());
            } catch (IOException | GeneralSecurityException _) {
                // The test has ended, or the client will reconnect.
            }
        }
    }

    /** The first watch gets only its handshake. Each later one gets an event. */
    private void answer(Socket client) throws IOException, GeneralSecurityException {
        List<String> head = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
        Optional<String> key = head.stream()
                .filter(line -> line.startsWith("Sec-WebSocket-Key: "))
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .findAny();
        OutputStream out = client.getOutputStream();
        if (key.isEmpty()) {
            out.write(("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n" + EMPTY_LIST).getBytes(US_ASCII));
            client.close();
            return;
        }
        // RFC 6455 defines this hash, and the frame below.
        byte[] hash = MessageDigest.getInstance("SHA-1")
                .digest((key.get() + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(US_ASCII));
        out.write(("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(hash) + "\r\n\r\n")
                .getBytes(US_ASCII));
        if (!watches.isEmpty()) {
            out.write(new byte[] {(byte) 0x81, (byte) ADDED.length()});
            out.write(ADDED.getBytes(US_ASCII));
        }
        watches.add(client);
    }
}
