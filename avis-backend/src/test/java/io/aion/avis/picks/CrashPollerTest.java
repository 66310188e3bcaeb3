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

/** Before a server that speaks as the service broker does. */
@Timeout(60)
class CrashPollerTest {

    private HttpServer broker;
    private EmbeddedStore store;
    private Scene scene;
    private CrashPoller endings;
    private volatile String answer = "[]";

    @BeforeEach
    void start() throws IOException {
        broker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        broker.createContext("/api/services", exchange -> {
            try (exchange) {
                byte[] body = answer.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        broker.start();
        store = EmbeddedStore.open(StoreOptions.inMemory());
        scene = new Scene(store, "endings").started();
        URI address = URI.create("http://127.0.0.1:" + broker.getAddress().getPort());
        endings = new CrashPoller(_ -> Optional.of(address), scene.picker, JsonMapper.shared());
    }

    @AfterEach
    void stop() {
        scene.close();
        store.close();
        broker.stop(0);
    }

    private static String ended(int copy, Instant at) {
        return "{\"number\":1,\"copy\":" + copy + ",\"state\":\"backing-off\",\"lastExit\":{\"code\":3,\"at\":\"" + at
                + "\",\"how\":\"exited 3\",\"failed\":true}}";
    }

    @Test
    void theLastErrorBeforeAnEndIsPickedForIt() throws Exception {
        scene.say("loading labels.onnx", "ERROR no such file: labels.onnx", "closing");
        await().until(() -> !scene.picks().isEmpty());
        answer = "[{\"name\":\"reader\",\"instances\":[" + ended(1, Instant.now()) + "]}]";
        endings.poll();
        endings.poll();
        assertThat(scene.views()).singleElement().satisfies(view -> {
            assertThat(view.reason().code()).isEqualTo("before-end");
            assertThat(view.reason().values()).containsEntry("times", 1).containsEntry("code", 3);
            assertThat(view.count()).isEqualTo(1);
            assertThat(view.context())
                    .extracting(line -> line.text() + " " + line.marked())
                    .containsExactly(
                            "loading labels.onnx false", "ERROR no such file: labels.onnx true", "closing false");
        });
    }

    /** Copies of an instance have its number. */
    @Test
    void eachCopyEndsOnce() throws Exception {
        scene.say("ERROR no such file: labels.onnx");
        await().until(() -> !scene.picks().isEmpty());
        Instant now = Instant.now();
        answer = "[{\"name\":\"reader\",\"instances\":[" + ended(1, now) + "," + ended(2, now.plusSeconds(120)) + "]}]";
        endings.poll();
        endings.poll();
        assertThat(scene.views())
                .singleElement()
                .satisfies(view -> assertThat(view.reason().values()).containsEntry("times", 2));
    }

    @Test
    void onlyWhatRunsIsExpectedToSaySomething() throws Exception {
        answer = "[{\"name\":\"reader\",\"instances\":[" + ended(1, Instant.now())
                + "]},{\"name\":\"camera\",\"instances\":[{\"number\":1,\"state\":\"running\"}]}]";
        endings.poll();
        assertThat(scene.picker.isStopped("camera")).isFalse();
        assertThat(scene.picker.isStopped("reader")).isTrue();
        assertThat(scene.picker.isStopped("renamed")).isTrue();
    }
}
