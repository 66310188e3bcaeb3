package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the HTTP client with which AION's services call each other, against a local stub server. */
class ServiceRequestTest {

    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(1);

    private final AtomicInteger calls = new AtomicInteger();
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
            try (ServiceResponse answer = new ServiceRequest("PUT", url, LONG_TIMEOUT)
                    .json(List.of(1))
                    .send()) {
                assertThatThrownBy(answer::orThrow).hasMessageEndingWith(reason);
            }
        }
    }

    @Test
    void redirectIsNotFollowedWithTheToken() throws IOException {
        String url = serve(exchange -> {
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            answer(exchange, 302, "moved");
        });

        try (ServiceResponse answer = new ServiceRequest("GET", url, LONG_TIMEOUT).send()) {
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
            assertThatThrownBy(new ServiceRequest(method, url, LONG_TIMEOUT)::send)
                    .isInstanceOf(IOException.class);
        }
        assertThat(calls).hasValue(3);
    }

    @Test
    void longReadTimeoutDoesNotExtendTheWaitForTheResponse() {
        ServiceRequest request = new ServiceRequest("GET", serve(_ -> {}), Duration.ofMillis(200));

        assertThatThrownBy(request.readTimeout(Duration.ofHours(1))::send).isInstanceOf(SocketTimeoutException.class);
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
