package io.aion.send.trust;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests requests through an HTTP proxy (RFC 9112, section 3.2). One socket plays both the proxy and the target server,
 * a monitoring service.
 */
class HttpProxyTest {

    /** The header for the credentials {@code me:secret}. */
    private static final String PASSWORD = "Proxy-Authorization: Basic bWU6c2VjcmV0";

    /** The request line and headers of each request that the socket has received. */
    private final List<List<String>> heads = new CopyOnWriteArrayList<>();

    @Test
    void httpRequestSendsTheAbsoluteUrlToTheProxy() throws IOException {
        assertThat(get("http://monitor.example:81?up=1", (SSLSocketFactory) SSLSocketFactory.getDefault()))
                .isEqualTo(200);

        assertThat(heads.getFirst()).contains("GET http://monitor.example:81/?up=1 HTTP/1.1", PASSWORD);
    }

    @Test
    void httpsRequestHidesTheProxyPasswordFromTheMonitorAndVerifiesItsHostName(@TempDir Path folder) throws Exception {
        SSLSocketFactory tls = monitorTls(folder);

        assertThat(get("https://monitor.example/key", tls)).isEqualTo(200);

        assertThat(heads.getFirst()).contains("CONNECT monitor.example:443 HTTP/1.1", PASSWORD);
        assertThat(heads.getLast())
                .contains("GET /key HTTP/1.1", "Host: monitor.example")
                .doesNotContain(PASSWORD);
        assertThatThrownBy(() -> get("https://other.example/key", tls)).isInstanceOf(SSLHandshakeException.class);
    }

    /** Requests the URL through the fake proxy, and returns the HTTP status. */
    private int get(String url, SSLSocketFactory tls) throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(new FutureTask<>(() -> {
                try (Socket socket = proxy.accept()) {
                    if (answer(socket).startsWith("CONNECT")) {
                        answer(tls.createSocket(socket, null, false));
                    }
                    return socket.getInputStream().readAllBytes();
                }
            }));
            return new HttpProxy("http://me:secret@127.0.0.1:" + proxy.getLocalPort())
                    .get(URI.create(url), Duration.ofMinutes(1), tls);
        }
    }

    private String answer(Socket socket) throws IOException {
        List<String> head = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
        heads.add(head);
        socket.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
        return head.getFirst();
    }

    private static SSLSocketFactory monitorTls(Path folder) throws Exception {
        ProcessBuilder keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool");
        keytool.command()
                .addAll(List.of("-genkeypair -keyalg EC -dname CN=monitor.example -keystore keys -storepass secret"
                        .split(" ", -1)));
        assertThat(keytool.directory(folder.toFile()).start().waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(folder.resolve("keys").toFile(), "secret".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, "secret".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }
}
