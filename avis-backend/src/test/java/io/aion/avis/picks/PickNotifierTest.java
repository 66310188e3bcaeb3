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

/**
 * Tests notifications about picks (important log lines), with one HTTP server that acts as all webhooks and
 * microservices. {@code scene} holds the log store and the picker; {@code scene.say} logs lines as the microservice
 * "reader", and {@code scene.picks} returns each pick as "COUNT TEXT".
 */
@Timeout(60)
class PickNotifierTest {

    @TempDir
    Path home;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final CountDownLatch releaseHanging = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean unavailable = true;
    private HttpServer server;
    private EmbeddedStore store;
    private Scene scene;
    private PickNotifier notifier;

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
        notifier = notifier(Duration.ofSeconds(30), Duration.ofDays(1));
    }

    /** Creates a notifier that retries after 10 ms, and then every 20 ms. */
    private PickNotifier notifier(Duration attemptTimeout, Duration giveUpAfter) {
        return new PickNotifier(
                scene.picker,
                new AionHome(home),
                _ -> Optional.of(URI.create(address())),
                JsonMapper.shared(),
                Clock.systemUTC(),
                new PickNotifier.NotificationRetries(
                        attemptTimeout, List.of(Duration.ofMillis(10), Duration.ofMillis(20)), giveUpAfter));
    }

    @AfterEach
    void stop() {
        releaseHanging.countDown();
        notifier.close();
        scene.close();
        store.close();
        server.stop(0);
        threads.close();
    }

    private String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Records the request as "PATH AUTHORIZATION BODY". The path selects how the webhook behaves. */
    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String path = exchange.getRequestURI().getPath();
            requests.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization") + " " + body);
            switch (path) {
                case "/hangs" -> releaseHanging.await();
                case "/moved" -> exchange.getResponseHeaders().add("Location", address() + "/elsewhere");
                default -> {}
            }
            int status = switch (path) {
                case "/moved" -> 307;
                case "/refused" -> 404;
                case "/broken" -> 500;
                case "/away" -> unavailable ? 503 : 204;
                default -> 204;
            };
            exchange.sendResponseHeaders(status, -1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<String> requests(String path) {
        return requests.stream().filter(one -> one.startsWith(path + " ")).toList();
    }

    private void setPickRules(String rules) {
        scene.picker.setRules(PickRulesFile.parse(("rules:\n" + rules).getBytes(StandardCharsets.UTF_8))
                .rules()
                .orElseThrow());
    }

    private void sendUntilCalled(String path, int times) {
        await().atMost(Duration.ofSeconds(40)).until(() -> {
            notifier.sendDue();
            return requests(path).size() == times;
        });
    }

    @Test
    void webhookAndMicroserviceAreEachNotifiedOnce() throws Exception {
        setPickRules("  - {name: a, pattern: no camera, webhook: '" + address()
                + "/${secret:hook}', token: '${secret:hook}', service: alarm}\n");
        scene.say("no camera");
        sendUntilCalled("/api/services/alarm/1/kanban", 1);
        assertThat(requests("/s3cret"))
                .singleElement()
                .asString()
                .startsWith("/s3cret Bearer s3cret {")
                .contains("no camera");
        // The microservice gets a message (kanban) through AION's API, whose token is "aions".
        assertThat(requests("/api/services/alarm/1/kanban"))
                .singleElement()
                .asString()
                .contains(" Bearer aions {\"metadata\":{\"id\":", "no camera");
        // A repeat notifies nobody, so the notification of the next rule must be the third request.
        scene.say("no camera");
        await().until(() -> scene.picks().equals(List.of("2 no camera")));
        notifier.sendDue();
        setPickRules("  - {name: b, pattern: no labels, webhook: '" + address() + "/other'}\n");
        scene.say("no labels");
        sendUntilCalled("/other", 1);
        assertThat(requests).hasSize(3);
    }

    private void sendIfDue() {
        if (notifier.hasDueNotifications()) {
            notifier.sendDue();
        }
    }

    /** The webhook is unavailable for many retries. The rule's microservice must still be notified only once. */
    @Test
    void unavailableWebhookIsNotifiedLater() throws Exception {
        setPickRules("  - {name: a, pattern: no camera, webhook: '" + address() + "/away', service: alarm}\n"
                + "  - {name: b, pattern: no labels, webhook: '" + address() + "/well'}\n");
        scene.say("no camera");
        await().until(() -> {
            notifier.sendDue();
            return !requests("/away").isEmpty();
        });
        await().until(() -> {
            sendIfDue();
            return requests("/away").size() > 10;
        });
        // Another webhook is notified meanwhile.
        scene.say("no labels");
        sendUntilCalled("/well", 1);
        unavailable = false;
        sendUntilNoneIsPending();
        int tries = requests.size();
        notifier.sendDue();
        assertThat(notifier.hasDueNotifications()).isFalse();
        assertThat(requests).hasSize(tries);
        assertThat(requests("/api/services/alarm/1/kanban")).hasSize(1);
    }

    /** While its webhook is unavailable, a rule still starts its microservice for each occurrence. */
    @Test
    void recurrenceIsSentToTheReachableRecipient() throws Exception {
        setPickRules("  - {name: a, pattern: no camera, webhook: '" + address() + "/away', service: alarm}\n");
        scene.say("no camera");
        sendUntilCalled("/api/services/alarm/1/kanban", 1);
        String id = scene.views().getFirst().id();
        // A rule notifies again after its pick was acknowledged.
        scene.picker.change(picks -> picks.changes().acknowledge(id, true));
        scene.say("no camera");
        sendUntilCalled("/api/services/alarm/1/kanban", 2);
        unavailable = false;
        sendUntilNoneIsPending();
        assertThat(requests("/api/services/alarm/1/kanban")).hasSize(2);
    }

    /** A line that a rule picks while the previous notification is in flight gets its own notification. */
    @Test
    void pickDuringANotificationIsNotifiedAfterwards() throws Exception {
        setPickRules("  - {name: a, pattern: no camera, webhook: '" + address() + "/hangs'}\n");
        scene.say("no camera");
        sendUntilCalled("/hangs", 1);
        String id = scene.views().getFirst().id();
        scene.picker.change(picks -> picks.changes().acknowledge(id, true));
        scene.say("no camera");
        await().until(() -> scene.picks().equals(List.of("2 no camera")));
        notifier.sendDue();
        releaseHanging.countDown();
        sendUntilNoneIsPending();
        assertThat(requests("/hangs")).hasSize(2);
    }

    /** Webhooks that hang or fail do not delay the others, and retries are limited. */
    @Test
    void notifierGivesUpOnAWebhookThatNeverSucceeds() throws Exception {
        setPickRules("  - {name: a, pattern: no camera, webhook: '" + address() + "/hangs'}\n"
                + "  - {name: b, pattern: no labels, webhook: '" + address() + "/broken'}\n"
                + "  - {name: c, pattern: no power, webhook: '" + address() + "/moved'}\n"
                + "  - {name: d, pattern: no light, webhook: '" + address() + "/well'}\n"
                + "  - {name: e, pattern: no door, webhook: '" + address() + "/refused'}\n");
        scene.say("no camera", "no labels", "no power", "no light", "no door", "waiting");
        sendUntilCalled("/refused", 1);
        // /hangs, /broken and /moved remain. /well has succeeded, and a 404 is not retried.
        await().until(() -> pending().size() == 3);

        // Shortens the limits only now. On a busy machine, working webhooks could exceed them and be called twice.
        notifier.close();
        notifier = notifier(Duration.ofSeconds(1), Duration.ofSeconds(2));
        notifier.sendDue();
        sendUntilNoneIsPending();
        int tries = requests.size();
        notifier.sendDue();
        assertThat(notifier.hasDueNotifications()).isFalse();
        assertThat(requests).hasSize(tries);
        assertThat(requests("/well")).hasSize(1);
        assertThat(requests("/refused")).hasSize(1);
        // The redirect from /moved is not followed.
        assertThat(requests("/elsewhere")).isEmpty();
    }

    private void sendUntilNoneIsPending() {
        await().atMost(Duration.ofSeconds(40)).until(() -> {
            sendIfDue();
            return pending().isEmpty();
        });
    }

    private List<Picks.PendingNotification> pending() {
        return scene.picker.query(
                picks -> picks.pendingNotifications(new PickView.Period(0, Long.MAX_VALUE / 1_000_000, 0)));
    }
}
