package io.aion.avis.picks;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests how the crashes that a fake service broker (the supervisor of the microservices) reports become picks, that is,
 * important log lines. {@code scene} holds the log store and the picker; {@code scene.say} logs lines as the
 * microservice "reader".
 */
@Timeout(60)
class CrashPollerTest {

    private HttpServer broker;
    private EmbeddedStore store;
    private Scene scene;
    private CrashPoller poller;
    private volatile String brokerResponse = "[]";

    @BeforeEach
    void start() throws IOException {
        broker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        broker.createContext("/api/services", exchange -> {
            try (exchange) {
                byte[] body = brokerResponse.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        broker.start();
        store = EmbeddedStore.open(StoreOptions.inMemory());
        scene = new Scene(store, "endings").started();
        URI address = URI.create("http://127.0.0.1:" + broker.getAddress().getPort());
        poller = new CrashPoller(_ -> Optional.of(address), scene.picker, JsonMapper.shared());
    }

    @AfterEach
    void stop() {
        scene.close();
        store.close();
        broker.stop(0);
    }

    /** Returns a copy of instance 1 that exited with code 3 at the given time. */
    private static String crashedInstance(int copy, Instant at) {
        return "{\"number\":1,\"copy\":" + copy + ",\"state\":\"backing-off\",\"lastExit\":{\"code\":3,\"at\":\"" + at
                + "\",\"how\":\"exited 3\",\"failed\":true}}";
    }

    @Test
    void lastErrorBeforeACrashIsPickedAsItsCause() throws Exception {
        scene.say("loading labels.onnx", "ERROR no such file: labels.onnx", "closing");
        await().until(() -> !scene.picks().isEmpty());
        brokerResponse = "[{\"name\":\"reader\",\"instances\":[" + crashedInstance(1, Instant.now()) + "]}]";
        poller.poll();
        poller.poll();
        assertThat(scene.views()).singleElement().satisfies(view -> {
            // "before-end" marks the last error before a crash. The second poll must not count the crash again.
            assertThat(view.reason().code()).isEqualTo("before-end");
            assertThat(view.reason().values()).containsEntry("times", 1).containsEntry("code", 3);
            assertThat(view.count()).isEqualTo(1);
            assertThat(view.context())
                    .extracting(line -> line.text() + " " + line.marked())
                    .containsExactly(
                            "loading labels.onnx false", "ERROR no such file: labels.onnx true", "closing false");
        });
    }

    /** All copies of an instance have the same instance number. */
    @Test
    void crashOfEachCopyCountsOnce() throws Exception {
        scene.say("ERROR no such file: labels.onnx");
        await().until(() -> !scene.picks().isEmpty());
        Instant now = Instant.now();
        brokerResponse = "[{\"name\":\"reader\",\"instances\":[" + crashedInstance(1, now) + ","
                + crashedInstance(2, now.plusSeconds(120)) + "]}]";
        poller.poll();
        poller.poll();
        assertThat(scene.views())
                .singleElement()
                .satisfies(view -> assertThat(view.reason().values()).containsEntry("times", 2));
    }

    @Test
    void serviceCountsAsStoppedUnlessAnInstanceIsRunning() throws Exception {
        brokerResponse = "[{\"name\":\"reader\",\"instances\":[" + crashedInstance(1, Instant.now())
                + "]},{\"name\":\"camera\",\"instances\":[{\"number\":1,\"state\":\"running\"}]}]";
        poller.poll();
        assertThat(scene.picker.isStopped("camera")).isFalse();
        assertThat(scene.picker.isStopped("reader")).isTrue();
        assertThat(scene.picker.isStopped("renamed")).isTrue();
    }
}
