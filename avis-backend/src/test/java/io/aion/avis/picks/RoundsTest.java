package io.aion.avis.picks;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.spring.AionHome;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Round by round, before a server that is the service broker and a webhook. */
@Timeout(60)
class RoundsTest {

    @TempDir
    Path home;

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile int status = 503;
    private volatile String cycles = "[]";
    private volatile String rollout = "{}";
    private HttpServer server;
    private EmbeddedStore store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                asked.add(exchange.getRequestURI().getPath());
                exchange.getRequestBody().readAllBytes();
                byte[] none = "[]".getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, none.length);
                exchange.getResponseBody().write(none);
            }
        });
        serve("/api/board/cycles", () -> cycles);
        serve("/api/rollout", () -> rollout);
        server.start();
        store = EmbeddedStore.open(StoreOptions.inMemory());
    }

    private void serve(String path, Supplier<String> answer) {
        server.createContext(path, exchange -> {
            try (exchange) {
                byte[] body = answer.get().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
    }

    private URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private PickNotifier handOn(Scene scene) {
        return new PickNotifier(
                scene.picker,
                new AionHome(home),
                Optional::empty,
                JsonMapper.shared(),
                Clock.systemUTC(),
                PickNotifier.Tries.DEFAULT);
    }

    private Rounds rounds(Scene scene, PickNotifier handOn) {
        return new Rounds(
                scene.picker,
                new PickRules(new AionHome(home), scene.picker),
                new ExitWatch(() -> Optional.of(address()), scene.picker, JsonMapper.shared(), Clock.systemUTC()),
                new CycleGoalWatch(() -> Optional.of(address()), scene.picker, JsonMapper.shared(), Clock.systemUTC()),
                new RolloutWatch(() -> Optional.of(address()), scene.picker, JsonMapper.shared(), Clock.systemUTC()),
                handOn);
    }

    private long times(String path) {
        return asked.stream().filter(path::equals).count();
    }

    @Test
    void whoCouldNotBeReachedBeforeARestartIsToldAfterIt() throws Exception {
        Files.createDirectories(home.resolve("config"));
        Files.writeString(
                home.resolve("config/avis-rules.yml"),
                "rules: [{name: a, pattern: no camera, webhook: '" + address() + "/hook'}]\n");
        try (Scene scene = new Scene(store, "rounds");
                PickNotifier handOn = handOn(scene)) {
            Rounds rounds = rounds(scene, handOn);
            rounds.round(0);
            scene.picker.start();
            scene.say("no camera");
            await().until(() -> !scene.picks().isEmpty());
            rounds.round(1);
            await().until(() -> times("/hook") == 1);
        }
        status = 200;
        try (Scene scene = new Scene(store, "rounds");
                PickNotifier handOn = handOn(scene)) {
            Rounds rounds = rounds(scene, handOn);
            // Before it is known what was picked.
            rounds.round(0);
            scene.picker.start();
            // If only its line was stored, the pick comes a moment after the loading.
            await().until(() -> !scene.picks().isEmpty());
            rounds.round(1);
            await().until(() -> times("/hook") == 2);
        }
    }

    @Test
    void aStoppedRollOutIsPickedOnceUnlessItIsOld() throws Exception {
        String answer = "{\"state\":\"stopped\",\"summary\":\"press gave up\",\"endedAt\":\"%d-01-01T10:00:00Z\"}";
        try (Scene scene = new Scene(store, "rollout").started();
                PickNotifier handOn = handOn(scene)) {
            await().until(scene.picker::isLoaded);
            Rounds rounds = rounds(scene, handOn);
            for (int year : new int[] {2001, 2999, 2999}) {
                rollout = answer.formatted(year);
                rounds.round(0);
            }

            assertThat(scene.views()).singleElement().satisfies(pick -> {
                assertThat(pick.count()).isEqualTo(1);
                assertThat(pick.reason().values()).containsEntry("text", "press gave up");
            });
        }
    }

    @Test
    void aCycleBelowItsGoalIsPickedAgainOnlyWithNewLateCycles() throws Exception {
        String answer = """
                [{"service":"sensor","number":1,"belowGoal":false,"onTime":99.95,"goal":99.9,"lastLateAt":"%1$s"},
                 {"service":"control","number":1,"belowGoal":true,"onTime":97.5,"goal":99.9,"lastLateAt":"%1$s",
                  "causes":[{"cause":"core","late":7}]}]""";
        try (Scene scene = new Scene(store, "cycles").started();
                PickNotifier handOn = handOn(scene)) {
            await().until(scene.picker::isLoaded);
            Rounds rounds = rounds(scene, handOn);
            cycles = answer.formatted("2026-01-01T10:00:00Z");
            rounds.round(0);
            rounds.round(0);
            cycles = answer.formatted("2026-01-01T10:00:30Z");
            rounds.round(0);
            assertThat(scene.views()).singleElement().satisfies(view -> {
                assertThat(view.service()).isEqualTo("control");
                assertThat(view.count()).isEqualTo(2);
                assertThat(view.reason().code()).isEqualTo("cycle");
                assertThat(view.reason().values()).containsEntry("onTime", 97.5).containsEntry("cause", "core");
            });
        }
    }

    @Test
    void anOutageIsPickedOnceHoweverLongItLasts() throws Exception {
        String away = "{\"since\":\"2026-01-01T10:00:00Z\",\"outage\":\"the PLC can't be reached\"}";
        AtomicReference<String> stuck = new AtomicReference<>();
        serve("/api/services", () -> "[{\"name\":\"press\",\"instances\":[{\"number\":1,\"stuck\":" + stuck + "}]}]");
        try (Scene scene = new Scene(store, "outage").started();
                PickNotifier handOn = handOn(scene)) {
            await().until(scene.picker::isLoaded);
            Rounds rounds = rounds(scene, handOn);
            for (String now : List.of(away, away, "null", away)) {
                stuck.set(now);
                rounds.round(0);
            }
            assertThat(scene.views()).singleElement().satisfies(pick -> {
                assertThat(pick.count()).isEqualTo(2);
                assertThat(pick.reason().values()).containsEntry("text", "the PLC can't be reached");
            });
        }
    }

    /** An end is only known until the microservice has run once more. */
    @Test
    void eachRoundLooksForEndsWhileMicroservicesPrint() throws Exception {
        status = 200;
        try (Scene scene = new Scene(store, "ends");
                PickNotifier handOn = handOn(scene)) {
            Rounds rounds = rounds(scene, handOn);
            // A line that comes while the picker catches up may be counted twice.
            scene.say("frame read");
            scene.picker.start();
            await().until(() -> scene.picker.microserviceLines() == 1);
            rounds.round(0);
            for (int round = 1; round < 4; round++) {
                int lines = 1 + round;
                scene.say("frame read");
                await().until(() -> scene.picker.microserviceLines() == lines);
                rounds.round(round);
                assertThat(times("/api/services")).isEqualTo(1 + round);
            }
            rounds.round(4);
            assertThat(times("/api/services")).as("while nothing is printed").isEqualTo(4);
        }
    }
}
