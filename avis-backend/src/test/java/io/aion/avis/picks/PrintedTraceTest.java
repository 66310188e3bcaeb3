package io.aion.avis.picks;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.avis.logs.output.OutputFeed;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that a stack trace becomes one pick (important log line) although ordinary lines interrupt it. That happens
 * because the service broker, faked here, merges standard output and standard error. {@code scene.say} logs a line, and
 * {@code scene.picks} returns each pick as "COUNT TEXT".
 */
@Timeout(60)
class PrintedTraceTest {

    private static final String PRINTED = """
            frame 16 read
            java.lang.IllegalStateException: no labels
            \tat Reader.load(Reader.java:12)
            frame 17 read
            \tat Reader.main(Reader.java:4)
            frame 18 read
            """;

    @Test
    void anOrdinaryLineWithinATraceIsNotPicked() throws Exception {
        HttpServer broker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        broker.createContext("/api/output/lines", exchange -> {
            try (exchange) {
                // A request without read positions ("reached") is the first, and gets the whole output.
                boolean first = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                        .equals("{\"reached\":{}}");
                exchange.sendResponseHeaders(200, 0);
                if (first) {
                    exchange.getResponseBody()
                            .write(JsonMapper.shared()
                                    .writeValueAsBytes(Map.of(
                                            "instance",
                                            "reader-001.1",
                                            "service",
                                            "reader",
                                            "number",
                                            1,
                                            "reached",
                                            "a-1",
                                            "at",
                                            0,
                                            "text",
                                            PRINTED)));
                }
                exchange.getResponseBody().write('\n');
            }
        });
        broker.start();
        URI address = URI.create("http://127.0.0.1:" + broker.getAddress().getPort());
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inMemory());
                Scene scene = new Scene(store, "printed").started();
                OutputFeed feed = new OutputFeed(
                        _ -> Optional.of(address), scene.writer, scene.index, JsonMapper.shared(), Clock.systemUTC())) {
            feed.start();
            await().until(() -> !scene.picks().isEmpty());
            // Once this line is picked, all earlier lines have been processed.
            scene.say("ERROR no camera");
            await().until(() -> scene.picks().size() > 1);
            assertThat(scene.picks())
                    .containsExactlyInAnyOrder("1 java.lang.IllegalStateException: no labels", "1 no camera");
        } finally {
            broker.stop(0);
        }
    }
}
