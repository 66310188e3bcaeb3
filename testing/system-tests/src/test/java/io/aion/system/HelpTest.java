package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests health alert notifications and the audit log on a whole device, named "hall". Alerts go to the rule "on-call",
 * and AION calls the heartbeat URL only while it is healthy. A file in the folder {@code notices} raises an alert.
 */
@OnRabbitMq
@Tag("more")
class HelpTest {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final String SERVICES = """
            deviceName: hall
            trouble: {to: on-call, heartbeat: "${secret:heartbeat}"}
            microservices:
              on-call:
                readyMade: {compute: {set: {line: "alarm.state & ' ' & trouble.device & ' ' & trouble.subject"}}}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void healthAlertIsRaisedOnceAndClearedOnceAndPausesTheHeartbeat() throws IOException {
        AtomicInteger beats = new AtomicInteger();
        HttpServer monitor = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        monitor.createContext("/ping", call -> {
            beats.incrementAndGet();
            call.sendResponseHeaders(200, -1);
            call.close();
        });
        monitor.start();
        try (Device device = Device.onShared(folder)) {
            Files.writeString(
                    Files.createDirectories(device.home().resolve("secrets")).resolve("heartbeat"),
                    "http://127.0.0.1:" + monitor.getAddress().getPort() + "/ping\n");
            // Causes two alerts: a failed backup, and the crashing service "press".
            Path notices = Files.createDirectories(device.home().resolve("notices"));
            Files.writeString(notices.resolve("backup-failed"), "no room");
            device.apply(SERVICES + "  press: {startup: yes, always: yes, command: [sh, -c, 'exit 3']}\n");
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(notifications(device)).contains("raised hall press"));
            assertThat(device.aionctl().run("get", "health").exits(0).out())
                    .contains("this device: press", "no room", "disk writes:");
            assertThat(beats).hasValue(0);

            // A restart must not repeat them. A third alert shows that notifications work again.
            device.allInOne().kill();
            device.allInOne().start();
            device.awaitReady();
            Files.writeString(notices.resolve("restarted.redis"), "no answer");
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(notifications(device)).contains("raised hall redis"));
            // Fixes the first two causes. The notice about Redis remains, but does not pause the heartbeat.
            Files.delete(notices.resolve("backup-failed"));
            device.apply(SERVICES);

            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(LIMIT.multipliedBy(2))
                    .untilAsserted(() -> assertThat(notifications(device))
                            .containsExactlyInAnyOrder(
                                    "raised hall ",
                                    "raised hall press",
                                    "raised hall redis",
                                    "cleared hall ",
                                    "cleared hall press"));
            assertThat(beats).hasPositiveValue();
            // Notifications do not appear in the audit log as manual sends.
            assertThat(device.aionctl()
                            .run("get", "audit", "--action", "send")
                            .exits(0)
                            .out())
                    .startsWith("none");
        } finally {
            monitor.stop(0);
        }
    }

    @Test
    void auditLogRecordsWhoDidWhat() throws IOException {
        try (Device device = Device.onShared(folder)) {
            Aionctl aionctl = device.aionctl();
            String yaml =
                    "microservices:\n  desk: {readyMade: {compute: {set: {n: '1'}}}, personalData: {metadata: [guest]}}\n";
            aionctl.run(
                            "apply",
                            "-f",
                            Files.writeString(folder.resolve("new.yml"), yaml).toString())
                    .exits(0);
            device.change("PUT", "/api/file?dryRun=true", yaml);
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(LIMIT)
                    .until(() -> device.get("/api/topology").path("inPlace").asBoolean());
            device.change("POST", "/api/services/desk/1/kanban", "{\"metadata\":{\"guest\":\"Tanaka\"}}");
            // This fails, and is recorded as a refused change.
            aionctl.run("restart", "nobody");
            aionctl.run("erase", "person", "Tanaka", "--yes");
            // An edit of the file on disk is recorded too.
            Files.writeString(device.servicesFile(), "debug: yes\n" + yaml);
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(LIMIT)
                    .until(() -> device.text("/api/audit").contains("\"source\":\"file\""));

            JsonNode entries = aionctl.run("get", "audit", "--since", "1h", "-o", "json")
                    .exits(0)
                    .json();
            // Each entry is its action and its source. The dry run is not recorded.
            assertThat(entries.valueStream()
                            .map(one -> one.path("action").asString() + " "
                                    + one.path("source").asString()))
                    .containsExactly(
                            "begin AION",
                            "apply aionctl 127.0.0.1",
                            "send api 127.0.0.1",
                            "change aionctl 127.0.0.1",
                            "erase aionctl 127.0.0.1",
                            "apply file");
            // aionctl records its user. The CSV export has the refusal, but not the erased name.
            assertThat(entries.path(1).path("person").asString()).isNotEmpty();
            assertThat(aionctl.run("get", "audit", "--csv").exits(0).out())
                    .contains("at,action,person", "\"refused: status 404\"")
                    .doesNotContain("Tanaka");
            // device.ask sends no token, which the audit log requires.
            assertThat(device.ask("/api/audit").status()).isEqualTo(403);
        }
    }

    /** Returns each notification as "state device subject". The failed backup has an empty subject. */
    private static List<String> notifications(Device device) {
        return device.get("/api/kanban?service=on-call").findValuesAsString("line");
    }
}
