package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests aionctl's HTTP client on a change that takes longer than the timeout, such as an apply with a large model. The
 * fake server leaves the request open. With {@code withLongWait}, the client then probes {@code /actuator} and tells
 * the user what it is waiting for.
 */
class SlowChangeTest {

    private final CompletableFuture<HttpExchange> change = new CompletableFuture<>();
    private final List<String> notes = new ArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/file", change::complete);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void clientKeepsWaitingWhileAionAnswersHealthChecks() {
        // Completes the change only after the client has sent a health check.
        server.createContext("/actuator", probe -> {
            answer(probe);
            answer(change.join());
        });

        assertThat(apply(api(1_000).withLongWait(notes::add).withWaitNote("a snapshot")))
                .isEqualTo(204);
        assertThat(notes).containsExactly("a snapshot");
    }

    @Test
    void timeoutSaysThatTheChangeMayStillComplete() {
        // Health checks get no response either.
        server.createContext("/actuator", _ -> {});

        for (AionApi api : List.of(api(200), api(200).withLongWait(notes::add))) {
            assertThatThrownBy(() -> apply(api)).hasMessageContaining("may still complete the request");
        }
    }

    private AionApi api(int timeoutMillis) {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        return new AionApi(new ApiAddresses(url, url, url), () -> "token", timeoutMillis);
    }

    private static int apply(AionApi api) {
        return api.exchange("PUT", "/api/file", "application/yaml", "").status();
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(204, -1);
        }
    }
}
