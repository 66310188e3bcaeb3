package io.aion.avis.picks;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.avis.picks.rules.PickRulesFile;
import io.aion.avis.picks.state.PickView;
import io.aion.avis.picks.state.Picks;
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
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Picks go to a server of this test. */
@Timeout(60)
class PickNotifierTest {

    @TempDir
    Path home;

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean away = true;
    private HttpServer server;
    private EmbeddedStore store;
    private Scene scene;
    private PickNotifier handOn;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        Files.createDirectories(home.resolve("secrets"));
        Files.writeString(home.resolve("secrets/hook"), "s3cret\n");
        Files.writeString(home.resolve("token"), "aions\n");
        store = EmbeddedStore.open(StoreOptions.inMemory());
        scene = new Scene(store, "hand-on").started();
        handOn = handOn(Duration.ofSeconds(30), Duration.ofDays(1));
    }

    private PickNotifier handOn(Duration within, Duration longest) {
        return new PickNotifier(
                scene.picker,
                new AionHome(home),
                _ -> Optional.of(URI.create(address())),
                JsonMapper.shared(),
                Clock.systemUTC(),
                new PickNotifier.NotificationRetries(
                        within, List.of(Duration.ofMillis(10), Duration.ofMillis(20)), longest));
    }

    @AfterEach
    void stop() {
        end.countDown();
        handOn.close();
        scene.close();
        store.close();
        server.stop(0);
        threads.close();
    }

    private String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String path = exchange.getRequestURI().getPath();
            asked.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization") + " " + body);
            switch (path) {
                case "/hangs" -> end.await();
                case "/moved" -> exchange.getResponseHeaders().add("Location", address() + "/elsewhere");
                default -> {}
            }
            int status = switch (path) {
                case "/moved" -> 307;
                case "/refused" -> 404;
                case "/broken" -> 500;
                case "/away" -> away ? 503 : 204;
                default -> 204;
            };
            exchange.sendResponseHeaders(status, -1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<String> asked(String path) {
        return asked.stream().filter(one -> one.startsWith(path + " ")).toList();
    }

    private void rules(String rules) {
        scene.picker.setRules(PickRulesFile.parse(("rules:\n" + rules).getBytes(StandardCharsets.UTF_8))
                .rules()
                .orElseThrow());
    }

    private void until(String path, int times) {
        await().atMost(Duration.ofSeconds(40)).until(() -> {
            handOn.sendDue();
            return asked(path).size() == times;
        });
    }

    @Test
    void aWebhookAndAMicroserviceAreToldOnce() throws Exception {
        rules("  - {name: a, pattern: no camera, webhook: '" + address()
                + "/${secret:hook}', token: '${secret:hook}', service: alarm}\n");
        scene.say("no camera");
        until("/api/services/alarm/1/kanban", 1);
        assertThat(asked("/s3cret"))
                .singleElement()
                .asString()
                .startsWith("/s3cret Bearer s3cret {")
                .contains("no camera");
        assertThat(asked("/api/services/alarm/1/kanban"))
                .singleElement()
                .asString()
                .contains(" Bearer aions {\"metadata\":{\"id\":", "no camera");
        scene.say("no camera");
        await().until(() -> scene.picks().equals(List.of("2 no camera")));
        handOn.sendDue();
        rules("  - {name: b, pattern: no labels, webhook: '" + address() + "/other'}\n");
        scene.say("no labels");
        until("/other", 1);
        assertThat(asked).hasSize(3);
    }

    private void look() {
        if (handOn.hasDueNotifications()) {
            handOn.sendDue();
        }
    }

    /** The link is down for long, and then one of them has been told already. */
    @Test
    void whoCannotBeReachedIsToldLater() throws Exception {
        rules("  - {name: a, pattern: no camera, webhook: '" + address() + "/away', service: alarm}\n"
                + "  - {name: b, pattern: no labels, webhook: '" + address() + "/well'}\n");
        scene.say("no camera");
        await().until(() -> {
            handOn.sendDue();
            return !asked("/away").isEmpty();
        });
        await().until(() -> {
            look();
            return asked("/away").size() > 10;
        });
        scene.say("no labels");
        until("/well", 1);
        away = false;
        untilAllIsTold();
        int tries = asked.size();
        handOn.sendDue();
        assertThat(handOn.hasDueNotifications()).isFalse();
        assertThat(asked).hasSize(tries);
        assertThat(asked("/api/services/alarm/1/kanban")).hasSize(1);
    }

    /** While its webhook is away, a rule still starts its microservice each time. */
    @Test
    void whatHappensAgainIsToldToWhoeverCanBeReached() throws Exception {
        rules("  - {name: a, pattern: no camera, webhook: '" + address() + "/away', service: alarm}\n");
        scene.say("no camera");
        until("/api/services/alarm/1/kanban", 1);
        String id = scene.views().getFirst().id();
        scene.picker.change(picks -> picks.changes().acknowledge(id, true));
        scene.say("no camera");
        until("/api/services/alarm/1/kanban", 2);
        away = false;
        untilAllIsTold();
        assertThat(asked("/api/services/alarm/1/kanban")).hasSize(2);
    }

    /** What a rule picks while somebody hears of the line before is told next. */
    @Test
    void whatHappensMeanwhileIsToldToo() throws Exception {
        rules("  - {name: a, pattern: no camera, webhook: '" + address() + "/hangs'}\n");
        scene.say("no camera");
        until("/hangs", 1);
        String id = scene.views().getFirst().id();
        scene.picker.change(picks -> picks.changes().acknowledge(id, true));
        scene.say("no camera");
        await().until(() -> scene.picks().equals(List.of("2 no camera")));
        handOn.sendDue();
        end.countDown();
        untilAllIsTold();
        assertThat(asked("/hangs")).hasSize(2);
    }

    /** Neither those who hang nor those who fail keep others waiting, and nobody is asked for ever. */
    @Test
    void whoNeverAnswersIsGivenUp() throws Exception {
        rules("  - {name: a, pattern: no camera, webhook: '" + address() + "/hangs'}\n"
                + "  - {name: b, pattern: no labels, webhook: '" + address() + "/broken'}\n"
                + "  - {name: c, pattern: no power, webhook: '" + address() + "/moved'}\n"
                + "  - {name: d, pattern: no light, webhook: '" + address() + "/well'}\n"
                + "  - {name: e, pattern: no door, webhook: '" + address() + "/refused'}\n");
        scene.say("no camera", "no labels", "no power", "no light", "no door", "waiting");
        until("/refused", 1);
        await().until(() -> due().size() == 3);

        // Short limits only now: those who answer might miss them on a busy machine, and be asked again.
        handOn.close();
        handOn = handOn(Duration.ofSeconds(1), Duration.ofSeconds(2));
        handOn.sendDue();
        untilAllIsTold();
        int tries = asked.size();
        handOn.sendDue();
        assertThat(handOn.hasDueNotifications()).isFalse();
        assertThat(asked).hasSize(tries);
        assertThat(asked("/well")).hasSize(1);
        assertThat(asked("/refused")).hasSize(1);
        assertThat(asked("/elsewhere")).isEmpty();
    }

    private void untilAllIsTold() {
        await().atMost(Duration.ofSeconds(40)).until(() -> {
            look();
            return due().isEmpty();
        });
    }

    private List<Picks.PendingNotification> due() {
        return scene.picker.query(
                picks -> picks.pendingNotifications(new PickView.Period(0, Long.MAX_VALUE / 1_000_000, 0)));
    }
}
