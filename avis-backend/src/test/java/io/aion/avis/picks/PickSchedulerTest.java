package io.aion.avis.picks;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.spring.AionHome;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.TroubleReader;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the periodic tasks for picks (important log lines) one round at a time, with one HTTP server as the service
 * broker and as a webhook. Round 0 runs all tasks; the next rounds skip the slow polls. {@code scene} holds the log
 * store and the picker; {@code scene.say} logs lines as the microservice "reader".
 */
@Timeout(60)
class PickSchedulerTest {

    @TempDir
    Path home;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile int status = 503;
    private volatile List<DeviceTrouble> troubles = List.of();
    private HttpServer server;
    private EmbeddedStore store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().getPath());
                exchange.getRequestBody().readAllBytes();
                byte[] none = "[]".getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, none.length);
                exchange.getResponseBody().write(none);
            }
        });
        serve("/api/health", () -> JsonMapper.shared().writeValueAsString(Map.of("troubles", troubles)));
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

    private PickNotifier notifier(Scene scene) {
        return new PickNotifier(
                scene.picker,
                new AionHome(home),
                _ -> Optional.empty(),
                JsonMapper.shared(),
                Clock.systemUTC(),
                PickNotifier.NotificationRetries.DEFAULT);
    }

    private PickScheduler scheduler(Scene scene, PickNotifier notifier) {
        return new PickScheduler(
                scene.picker,
                new PickRules(new AionHome(home), scene.picker),
                new CrashPoller(_ -> Optional.of(address()), scene.picker, JsonMapper.shared()),
                new TroublePoller(new TroubleReader(() -> Optional.of(address())), scene.picker, Clock.systemUTC()),
                notifier);
    }

    private long requestCount(String path) {
        return requests.stream().filter(path::equals).count();
    }

    /** Repeats rounds as the scheduler's thread does, because an attempt that times out is retried in a later round. */
    private void runUntilNotified(PickScheduler scheduler, int notifications) {
        await().until(() -> {
            scheduler.runRound(1);
            return requestCount("/hook") == notifications;
        });
    }

    @Test
    void notificationThatFailedBeforeARestartIsSentAfterIt() throws Exception {
        Files.createDirectories(home.resolve("config"));
        Files.writeString(
                home.resolve("config/avis-rules.yml"),
                "rules: [{name: a, pattern: no camera, webhook: '" + address() + "/hook'}]\n");
        try (Scene scene = new Scene(store, "rounds");
                PickNotifier notifier = notifier(scene)) {
            PickScheduler scheduler = scheduler(scene, notifier);
            scheduler.runRound(0);
            scene.picker.start();
            scene.say("no camera");
            await().until(() -> !scene.picks().isEmpty());
            runUntilNotified(scheduler, 1);
        }
        // The webhook has answered 503 so far.
        status = 200;
        try (Scene scene = new Scene(store, "rounds");
                PickNotifier notifier = notifier(scene)) {
            PickScheduler scheduler = scheduler(scene, notifier);
            // Runs a round before the picker has loaded its picks.
            scheduler.runRound(0);
            scene.picker.start();
            // If only the line was stored, the pick appears shortly after loading.
            await().until(() -> !scene.picks().isEmpty());
            runUntilNotified(scheduler, 2);
        }
    }

    /**
     * A trouble is a health alert. Each list below is the result of one poll, and each expected pick is "COUNT REASON
     * DETAIL".
     */
    @Test
    void eachHealthAlertIsPickedOnceUnlessItIsOldOrBrief() throws Exception {
        DeviceTrouble outage = PipelineTrouble.OUTAGE.createAlert("press", "no PLC");
        DeviceTrouble stop = PipelineTrouble.ROLLOUT.createAlert("", "press gave up");
        DeviceTrouble cycle = PipelineTrouble.CYCLE.createAlert("control", "").withFigures(Map.of("onTime", 97.5));
        DeviceTrouble down = PipelineTrouble.DOWN.createAlert("reader", "exited 1");
        try (Scene scene = new Scene(store, "troubles").started();
                PickNotifier notifier = notifier(scene)) {
            await().until(scene.picker::isLoaded);
            PickScheduler scheduler = scheduler(scene, notifier);
            for (List<DeviceTrouble> now : List.of(
                    List.of(
                            outage,
                            stop.withStart("2001-01-01T10:00:00Z"),
                            PipelineTrouble.UNKNOWN.createAlert("Redis", "")),
                    List.of(outage, stop.withStart("2999-01-01T10:00:00Z"), down),
                    List.of(cycle, stop.withStart("2999-01-01T10:00:00Z"), down),
                    List.of(cycle, outage, down, outage.withWorker("a-worker")))) {
                troubles = now;
                scheduler.runRound(0);
            }

            // The outage ends and returns, so it counts twice. Three alerts are not picked: the roll-out from 2001, the
            // Redis alert that lasts for only one poll, and the alert about another device ("a-worker").
            assertThat(scene.views())
                    .extracting(pick -> pick.count() + " " + pick.reason().code() + " "
                            + pick.reason()
                                    .values()
                                    .getOrDefault(
                                            "onTime", pick.reason().values().get("text")))
                    .containsExactlyInAnyOrder(
                            "2 outage no PLC", "1 rollout press gave up", "1 cycle 97.5", "1 error reader is down.");
        }
    }

    /** The service broker reports a crash only until the microservice has run again. */
    @Test
    void eachRoundPollsForCrashesWhileMicroservicesPrint() throws Exception {
        status = 200;
        try (Scene scene = new Scene(store, "ends");
                PickNotifier notifier = notifier(scene)) {
            PickScheduler scheduler = scheduler(scene, notifier);
            // A line that arrives while the picker catches up may be counted twice.
            scene.say("frame read");
            scene.picker.start();
            await().until(() -> scene.picker.microserviceLineCount() == 1);
            scheduler.runRound(0);
            for (int round = 1; round < 4; round++) {
                int lines = 1 + round;
                scene.say("frame read");
                await().until(() -> scene.picker.microserviceLineCount() == lines);
                scheduler.runRound(round);
                assertThat(requestCount("/api/services")).isEqualTo(1 + round);
            }
            scheduler.runRound(4);
            assertThat(requestCount("/api/services"))
                    .as("no poll in a round without new lines")
                    .isEqualTo(4);
        }
    }
}
