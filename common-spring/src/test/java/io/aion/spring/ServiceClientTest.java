package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the HTTP client with which AION's services call each other, against a local stub server. */
class ServiceClientTest {

    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(1);

    private final AtomicInteger calls = new AtomicInteger();
    private final ServiceClient client = new ServiceClient(LONG_TIMEOUT);
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void errorResponseThrowsWithItsReason() throws IOException {
        // The first call gets 409, which is reported with its detail. The second gets 401, which names the token file.
        String url = serve(exchange -> answer(exchange, calls.get() == 1 ? 409 : 401, "{\"detail\":\"not now\"}"));

        for (String reason : List.of("not now", "AION_HOME/token")) {
            try (ServiceResponse answer = client.post(url, Map.of(), List.of(1))) {
                assertThatThrownBy(answer::orThrow).hasMessageEndingWith(reason);
            }
        }
    }

    @Test
    void pathKeepsItsEscapesAndGetsThoseThatItLacks() throws IOException {
        String url =
                serve(exchange -> answer(exchange, 200, exchange.getRequestURI().toString()));

        assertThat(client.get(url + "/%2F/é?a=%26").body()).hasContent("/api/%2F/%C3%A9?a=%26");
    }

    @Test
    void redirectIsNotFollowedWithTheToken() throws IOException {
        String url = serve(exchange -> {
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            answer(exchange, 302, "moved");
        });

        try (ServiceResponse answer = client.get(url)) {
            assertThat(answer.header("location")).contains("/elsewhere");
        }
        assertThat(calls).hasValue(1);
    }

    @Test
    void writeRequestIsNotRetriedWhenItsResponseIsLost() {
        String url = serve(_ -> {
            throw new IOException("ends the connection");
        });

        for (String method : List.of("POST", "PUT", "DELETE")) {
            assertThatThrownBy(() -> client.send(method, url, Map.of(), new byte[0]))
                    .isInstanceOf(IOException.class);
        }
        assertThat(calls).hasValue(3);
    }

    @Test
    void longReadTimeoutDoesNotExtendTheWaitForTheResponse() {
        String url = serve(_ -> {});
        ServiceClient streams = new ServiceClient(Duration.ofMillis(200)).streaming(Duration.ofHours(1));

        assertThatThrownBy(() -> streams.get(url)).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void deadlineCoversABodyThatNeverEnds() {
        String url = serve(ServiceClientTest::streamForever);

        assertThatThrownBy(() -> new ServiceClient(Duration.ofMillis(200)).get(url))
                .isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    @Timeout(30)
    void closingAStreamDoesNotWaitForItsEnd() throws IOException {
        try (ServiceResponse events = client.streaming(LONG_TIMEOUT).get(serve(ServiceClientTest::streamForever))) {
            assertThat(events.body().read()).isEqualTo(':');
        }
    }

    @Test
    void truncatedBodyIsNotTakenForAResponse() {
        String url = serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write('1');
            exchange.getResponseBody().flush();
            throw new IOException("ends the connection");
        });

        assertThatThrownBy(() -> client.get(url)).isInstanceOf(IOException.class);
    }

    @Test
    void interruptAbortsTheCallAndStaysSet() {
        Thread caller = Thread.currentThread();
        String url = serve(_ -> caller.interrupt());

        assertThatThrownBy(() -> client.get(url)).isInstanceOf(SocketException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void requestHasItsLengthAndItsEncodedUrl() throws IOException {
        String url = serve(exchange -> answer(
                exchange,
                200,
                "%s %s"
                        .formatted(
                                exchange.getRequestURI(),
                                exchange.getRequestHeaders().getFirst("Content-Length"))));

        assertThat(client.send("POST", url + "/a%2Fb?q=%7B+", Map.of(), new byte[3])
                        .body())
                .hasContent("/api/a%2Fb?q=%7B+ 3");
    }

    @Test
    void unsupportedMethodOrInvalidHeaderIsTheCallersError() {
        String url = serve(_ -> {});

        assertThatThrownBy(() -> client.send("PATCH", url, Map.of(), new byte[0]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PATCH");
        assertThatThrownBy(() -> client.send("GET", url, Map.of("Range", "a\nb"), new byte[0]))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** Starts a response, and leaves it open. */
    private static void streamForever(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(':');
        exchange.getResponseBody().flush();
    }

    /** Serves all paths with the handler, counts the requests in {@code calls}, and returns a URL on the server. */
    private String serve(HttpHandler handler) {
        server.createContext("/", exchange -> {
            calls.incrementAndGet();
            exchange.getRequestBody().readAllBytes();
            handler.handle(exchange);
        });
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/api";
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
