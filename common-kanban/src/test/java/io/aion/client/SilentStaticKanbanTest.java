package io.aion.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import io.aion.kanban.Kanban;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a subscription to a static kanban (a value retained under a topic, served by status-kanban) whose connection
 * stays open but delivers no more data, as when a router has dropped it.
 */
class SilentStaticKanbanTest {

    @Test
    @Timeout(60)
    void aSubscriptionEndsWhenItsConnectionIsSilent() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/static/limits/events", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write("data: {\"id\":\"1-0\",\"kanban\":{}}\n\n".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
        });
        server.start();
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        List<StaticKanban.Kept> received = new ArrayList<>();
        try (StaticKanban kept = new StaticKanban(address, Duration.ofSeconds(5))) {
            assertThatIOException()
                    .isThrownBy(() -> kept.follow("limits", received::add))
                    .withMessage("status-kanban at " + address + " sent no data for 5 s");
        } finally {
            server.stop(0);
        }
        assertThat(received).containsExactly(new StaticKanban.Kept("1-0", Kanban.empty()));
    }
}
