package io.aion.avis.logs;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.output.OutputFeed;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the import of microservice output from a fake service broker, the service that runs the microservices. Each
 * request names, under "reached", the position up to which each instance's output is already stored.
 */
@Timeout(60)
class OutputFeedTest {

    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** The first response ends early. The next request, and a restarted feed, must resume after the stored output. */
    @Test
    void feedResumesAfterTheStoredPosition() throws Exception {
        HttpServer broker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                EmbeddedStore database = EmbeddedStore.open(StoreOptions.inMemory())) {
            broker.setExecutor(threads);
            broker.createContext("/api/output/lines", this::answer);
            broker.start();
            int port = broker.getAddress().getPort();
            try (Logs logs = new Logs(database, "output");
                    OutputFeed feed = feed(logs, port)) {
                await().until(() -> requests.size() >= 2 && logs.stored().size() >= 2);
                assertThat(feed.problem()).isEmpty();
                assertThat(logs.stored().subList(0, 2))
                        .extracting(LogLine::service, LogLine::instanceNumber, LogLine::level, LogLine::text)
                        .containsExactly(
                                tuple("camera", 2, LineLevel.NONE, "one"),
                                tuple("camera", 2, LineLevel.ERROR, "ERROR two"));
                // Flushes explicitly, because close() waits only briefly for the write.
                logs.writer.flush().get(30, TimeUnit.SECONDS);
            }
            int before = requests.size();
            try (Logs logs = new Logs(database, "output");
                    OutputFeed feed = feed(logs, port)) {
                await().until(() -> requests.size() > before);
                assertThat(feed.problem()).isEmpty();
            }
            assertThat(requests.getFirst()).isEqualTo("{\"reached\":{}}");
            assertThat(requests.subList(1, requests.size())).containsOnly("{\"reached\":{\"camera-002.3\":\"a-17\"}}");
        } finally {
            broker.stop(0);
        }
    }

    private static OutputFeed feed(Logs logs, int port) {
        OutputFeed feed = new OutputFeed(
                _ -> Optional.of(URI.create("http://127.0.0.1:" + port)),
                logs.writer,
                logs.index,
                JsonMapper.shared(),
                Clock.systemUTC());
        feed.start();
        return feed;
    }

    /**
     * Responds with two lines of one instance that end at the position "a-17", unless the request already has a
     * position for it.
     */
    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, 0);
            String line = body.contains("camera")
                    ? "\n"
                    : "\n{\"instance\":\"camera-002.3\",\"service\":\"camera\",\"number\":2,\"reached\":\"a-17\",\"at\":0,"
                            + "\"text\":\"one\\nERROR two\\n\"}\n";
            exchange.getResponseBody().write(line.getBytes(StandardCharsets.UTF_8));
            requests.add(body);
        }
    }
}
