package io.aion.fleet.help;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.health.HomeWatch;
import io.aion.kanban.KanbanCodec;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.spring.HealthFacts;
import io.aion.spring.Notices;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the notifications of health alerts, and the heartbeat to an external monitor. A test raises an alert by writing
 * a notice, a file named "code.subject" that holds the reason. The notifier saves the open alerts in devices/help.json.
 */
class AlertNotifierTest {

    /** A microservice that declares personal data, which the reason of an alert could quote. */
    private static final String PERSONAL = "desk: {always: yes, personalData: {metadata: [badge]}}, ";

    @TempDir
    Path folder;

    private final List<JsonNode> sent = new ArrayList<>();

    @Test
    void restartRepeatsNoNotificationAndTheHeartbeatWaitsUntilAllAlertsClear() throws IOException {
        AtomicInteger beats = new AtomicInteger();
        HttpServer monitor = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        monitor.createContext("/key-4711", call -> {
            beats.incrementAndGet();
            call.sendResponseHeaders(200, -1);
            call.close();
        });
        monitor.start();
        Files.writeString(
                Files.createDirectories(folder.resolve("secrets")).resolve("ping"),
                "http://127.0.0.1:" + monitor.getAddress().getPort() + "/key-4711\n");
        Notices notices = new Notices(new AionHome(folder));
        AlertNotifier notifier;
        try {
            // The second run is a restart with the alert still open.
            notices.write("backup-failed", "no room");
            startAndRun(5);
            startAndRun(5);
            assertThat(sent).hasSize(1);
            assertThat(beats).hasValue(0);

            notices.remove("backup-failed");
            notifier = startAndRun(60);
        } finally {
            monitor.stop(0);
        }

        assertThat(sent)
                .extracting(
                        notification -> notification.at("/metadata/alarm/state").asString() + " "
                                + notification.at("/metadata/alarm/text").asString())
                .containsExactly("raised hall: the backup has failed", "cleared hall: the backup has failed");
        // The alert's start time has survived the restarts.
        assertThat(sent.getLast().findValue("since")).isEqualTo(sent.getFirst().findValue("since"));
        // One heartbeat every two minutes for an hour.
        assertThat(beats).hasValue(30);
        // The monitor is stopped now. The failure must not reveal its secret URL.
        notifier.check(Duration.ofHours(2).toMillis());
        assertThat(notifier.failure()).contains("the monitor did not respond").doesNotContain("key-4711");
    }

    @Test
    void withPersonalDataAReasonIsNeitherStoredNorRepeated() throws IOException {
        Notices notices = new Notices(new AionHome(folder));
        notices.write("dead.erp", "unknown badge B-4711");
        startAndRun(5, PERSONAL);
        assertThat(folder.resolve("devices/help.json"))
                .content()
                .contains("erp")
                .doesNotContain("B-4711");

        notices.remove("dead.erp");
        startAndRun(5, PERSONAL);

        assertThat(sent)
                .extracting(notification -> notification.toString().contains("B-4711"))
                // The notification that raises the alert has the reason, and the one that clears it does not.
                .containsExactly(true, false);
    }

    @Test
    void storedReasonIsDroppedOnceServicesYmlDeclaresPersonalData() throws IOException {
        new Notices(new AionHome(folder)).write("dead.erp", "unknown badge B-4711");
        startAndRun(5);
        assertThat(folder.resolve("devices/help.json")).content().contains("B-4711");

        startAndRun(1, PERSONAL);

        assertThat(folder.resolve("devices/help.json"))
                .content()
                .contains("erp")
                .doesNotContain("B-4711");
        assertThat(sent).hasSize(1);
    }

    private AlertNotifier startAndRun(int minutes) {
        return startAndRun(minutes, "");
    }

    /** Starts a new notifier on the device "hall", as after a restart, and runs it for some simulated minutes. */
    private AlertNotifier startAndRun(int minutes, String otherServices) {
        ServicesFile file = ServicesParser.parse(
                        """
                trouble: {to: mail, heartbeat: "${secret:ping}"}
                microservices: {%smail: {always: yes}}
                """.formatted(otherServices).getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        AionHome home = new AionHome(folder);
        HomeWatch homeWatch = new HomeWatch(home, () -> file);
        HealthWatch health =
                new HealthWatch((path, _) -> idle(path), homeWatch::troubles, _ -> Map.of(), Clock.systemUTC());
        AlertNotifier notifier = new AlertNotifier(
                health,
                homeWatch,
                home,
                () -> file,
                () -> "hall",
                (_, kanban) -> sent.add(JsonMapper.shared().readTree(KanbanCodec.toJson(kanban))),
                Clock.systemUTC());
        for (long now = 0; now < Duration.ofMinutes(minutes).toMillis(); now += 10_000) {
            notifier.check(now);
        }
        return notifier;
    }

    /** Returns the response of a healthy AION service to this request for its facts. */
    private static byte[] idle(String path) {
        Record facts = switch (path) {
            case "/api/facts/service-broker" -> HealthFacts.NONE.broker();
            case "/api/facts/status-kanban" -> HealthFacts.NONE.board();
            case "/api/facts/kanban-replicator" -> HealthFacts.NONE.log();
            case "/api/facts/data-sweeper" -> HealthFacts.NONE.disk();
            default -> HealthFacts.NONE.avis();
        };
        return JsonMapper.shared().writeValueAsBytes(facts);
    }
}
