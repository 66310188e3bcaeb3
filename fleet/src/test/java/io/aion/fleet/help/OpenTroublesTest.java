package io.aion.fleet.help;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ParsedServices;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests when health alerts (troubles) are raised and cleared. {@code during} keeps the given alerts active for some
 * seconds of virtual time, and returns the notifications that were sent. An alert is raised after it has lasted 30 s
 * (down), 80 s (stuck) or 150 s (blocked, unknown). {@code createAlert} takes a subject and a reason, and a worker is a
 * managed device.
 */
class OpenTroublesTest {

    private static final DeviceTrouble DOWN = PipelineTrouble.DOWN.createAlert("press", "exit 1");
    private static final DeviceTrouble BLOCKED = PipelineTrouble.BLOCKED.createAlert("", "");

    private OpenTroubles open = new OpenTroubles(List.of());
    private long now;
    private boolean sendable = true;

    @Test
    void eachTroubleIsRaisedOnceWithinThreeMinutesAndClearedOnce() {
        for (PipelineTrouble kind : PipelineTrouble.values()) {
            // An event is a one-time alert, which is never cleared.
            if (kind != PipelineTrouble.NONE && !kind.isEvent()) {
                DeviceTrouble trouble = kind.createAlert("", "");
                assertThat(during(160, trouble)).containsExactly("raised " + trouble.code());
                assertThat(during(3_600, trouble)).isEmpty();
                assertThat(during(3_600)).containsExactly("cleared " + trouble.code());
            }
        }
    }

    @Test
    void shortFailuresForAnHourRaiseNoAlert() {
        for (int minute = 0; minute < 60; minute++) {
            assertThat(during(20, DOWN, BLOCKED)).isEmpty();
            assertThat(during(40)).isEmpty();
        }
    }

    @Test
    void crashLoopAndItsDeadKanbanAreOneAlertEvenAcrossARestart() {
        // DEAD means that the microservice has dead letters.
        assertThat(during(120, DOWN, PipelineTrouble.DEAD.createAlert("press", "")))
                .containsExactly("raised down");
        assertThat(during(120, PipelineTrouble.CRASHING.createAlert("press", "")))
                .isEmpty();
        open = new OpenTroubles(open.raisedNotifications());
        now = 0;

        // For two minutes after a restart, restored alerts are not cleared.
        assertThat(during(100)).isEmpty();
        assertThat(during(100, DOWN)).isEmpty();
        assertThat(during(100)).containsExactly("cleared down");
    }

    @Test
    void workersAlertIsNotClearedWhenTheWorkerBecomesUnreachable() {
        during(60, DOWN.withWorker("w"));

        assertThat(during(600, PipelineTrouble.AWAY.createAlert("", "").withWorker("w")))
                .containsExactly("raised away");
        assertThat(during(600, DOWN.withWorker("w"))).containsExactly("cleared away");
    }

    @Test
    void notificationThatCouldNotBeSentIsSentLater() {
        sendable = false;
        during(600, BLOCKED);
        sendable = true;

        assertThat(during(600)).containsExactly("raised blocked", "cleared blocked");
    }

    @Test
    void hungServerCausesOneNotificationPerRestart() {
        sendable = false;
        // A hung RabbitMQ causes these alerts, and blocks their notifications. Its restart then replaces them.
        during(200, BLOCKED, DOWN);
        sendable = true;

        assertThat(during(600, restarted("rabbitmq", "08:00"))).containsExactly("raised restarted");
        assertThat(during(600, restarted("rabbitmq", "08:10"))).containsExactly("raised restarted");
        assertThat(during(600)).isEmpty();
        assertThat(open.raisedNotifications()).isEmpty();
    }

    /** AION restarts the stuck microservice "table" (instance table-001) before the 80 s are over. */
    @Test
    void hungConnectorCausesOneNotification() {
        DeviceTrouble stuck = PipelineTrouble.STUCK.createAlert("table", "");

        assertThat(during(70, stuck)).isEmpty();
        assertThat(during(30, stuck, restarted("table-001", "08:00"))).containsExactly("raised restarted");
        assertThat(during(600)).isEmpty();
    }

    /** Each alert is 10 s short of being raised when an instance of the unrelated microservice "table" restarts. */
    @Test
    void restartOfAMicroserviceDelaysNoUnrelatedNotification() {
        DeviceTrouble silent = PipelineTrouble.UNKNOWN.createAlert("status-kanban", "");
        assertThat(during(140, silent)).isEmpty();
        assertThat(during(20, silent, restarted("table-001.2", "08:00")))
                .containsExactly("raised restarted", "raised unknown");

        DeviceTrouble stuck = PipelineTrouble.STUCK.createAlert("press", "");
        assertThat(during(70, silent, stuck)).isEmpty();
        assertThat(during(20, silent, stuck, restarted("table-001", "08:10")))
                .containsExactly("raised restarted", "raised stuck");
    }

    /**
     * Notifications travel through "filter" and "mail", so an alert about those can't be delivered. An external monitor
     * notices the missing heartbeat instead.
     */
    @Test
    void alertOnTheNotificationRouteStopsTheHeartbeatInstead() {
        NotificationRoute route = NotificationRoute.of(parse("""
                trouble: {to: filter}
                microservices:
                  press: {nextService: {default: [{name: mail}]}}
                  filter: {nextService: {default: [{name: mail}]}}
                  mail: {always: yes}
                """).file().orElseThrow());
        DeviceTrouble deadMail = PipelineTrouble.DEAD.createAlert("mail", "");

        assertThat(List.of(deadMail, restarted("mail-001", "08:00"))).allMatch(route::isAffectedBy);
        assertThat(List.of(DOWN, BLOCKED, deadMail.withWorker("w"))).noneMatch(route::isAffectedBy);
        // Serious local alerts also stop the heartbeat. Other dead letters, warnings and workers' alerts do not.
        assertThat(List.of(deadMail, DOWN)).allMatch(route::stopsHeartbeat);
        assertThat(List.of(
                        PipelineTrouble.DEAD.createAlert("press", ""),
                        PipelineTrouble.WARNING.createAlert("mail", ""),
                        DOWN.withWorker("w")))
                .noneMatch(route::stopsHeartbeat);
    }

    @Test
    void unknownRecipientAndInvalidHeartbeatUrlAreReported() {
        assertThat(parse("trouble: {to: mial, heartbeat: monitor/ping}\nmicroservices: {mail: {always: yes}}")
                        .faults()
                        .toString())
                .contains("did you mean", "is not a URL");
    }

    private static ParsedServices parse(String yaml) {
        return ServicesParser.parse(yaml.getBytes(StandardCharsets.UTF_8), "services.yml");
    }

    /** Returns the one-time alert that AION restarted a server or an instance at this time of day. */
    private static DeviceTrouble restarted(String subject, String time) {
        return PipelineTrouble.RESTARTED.createAlert(subject, "").withStart("2026-03-02T" + time + ":00Z");
    }

    private List<String> during(int seconds, DeviceTrouble... found) {
        List<String> sent = new ArrayList<>();
        for (long end = now + seconds * 1_000L; now < end; now += 10_000) {
            for (TroubleNotification call : open.update(List.of(found), now, Instant.EPOCH)) {
                if (sendable) {
                    open.markSent(call);
                    sent.add(call.state() + " " + call.trouble().code());
                }
            }
        }
        return sent;
    }
}
