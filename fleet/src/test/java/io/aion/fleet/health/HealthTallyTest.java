package io.aion.fleet.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.HealthFacts.Condition;
import io.aion.spring.HealthFacts.Instance;
import io.aion.spring.WorkerHealth;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Feeds rounds of health facts about a microservice "press" to the tally, and checks the health report and its alerts
 * (troubles). Kanban are messages; "dead", "parked" and "given up" all refer to dead letters. The "board" is the live
 * status of the traffic, and the headline "well" means healthy.
 */
class HealthTallyTest {

    private static final Instance RUNNING = press(Condition.RUNNING, 0, 0);

    private final HealthTally tally = new HealthTally(_ -> Map.of());
    private final Map<String, String> warnings = new ConcurrentHashMap<>();
    /** The AION services that do not respond, each with its error. */
    private final Map<String, String> silent = new HashMap<>();

    private final List<HealthFacts.Worker> workers = new ArrayList<>();
    private List<DeviceTrouble> troubles = List.of();

    @Test
    void countersKeepGrowingWhenTheLiveStatusIsReset() {
        round(0, RUNNING, 100, 0);
        round(2_000, RUNNING, 130, 0);
        WorkerHealth health = round(4_000, RUNNING, 5, 0);

        // 130 before the reset, and 5 after it.
        assertThat(health.services().getFirst().handled()).isEqualTo(135);
        assertThat(health.headline()).isEqualTo("well");
    }

    @Test
    void onlyNewDeadKanbanRaiseAnAlertAndTheAlertExpires() {
        // The 40 dead letters at the start are not new. Then 3 are added at 2 s, and 2 removed at 6 s.
        assertThat(round(0, RUNNING, 0, 40).severity()).isEqualTo("ok");
        round(2_000, RUNNING, 0, 43);

        WorkerHealth health = round(6_000, RUNNING, 0, 41);

        assertThat(health.headline()).isEqualTo("press moves kanban to the dead-letter queue");
        assertThat(health.reason()).isEqualTo("too small");
        assertThat(health.troubleMs()).isEqualTo(4_000);
        assertThat(health.givenUp()).isEqualTo(3);
        assertThat(health.services().getFirst().givenUp()).isEqualTo(3);
        // The alert expires five minutes after the last increase, which was at 2 s.
        assertThat(round(302_000, RUNNING, 0, 41).severity()).isEqualTo("ok");
    }

    /**
     * Two failed runs in a row mean "keeps exiting", and three mean "down" until the instance has run for a while.
     * OBSTRUCTED counts as down after 30 s, and STARTING after 300 s.
     */
    @ParameterizedTest
    @CsvSource({
        "BACKING_OFF, 0, 1, well",
        "BACKING_OFF, 0, 2, press keeps exiting",
        "BACKING_OFF, 0, 3, press is down",
        "RUNNING, 1, 3, press is down",
        "RUNNING, 60, 3, press keeps exiting",
        "OBSTRUCTED, 29, 0, well",
        "OBSTRUCTED, 30, 0, press is down",
        "STARTING, 200, 0, well",
        "STARTING, 300, 0, press is down"
    })
    void worstInstanceDeterminesTheHeadline(Condition condition, long seconds, int failures, String headline) {
        assertThat(round(0, press(condition, seconds, failures), 0, 0).headline())
                .isEqualTo(headline);
    }

    @Test
    void unresponsiveServiceRaisesAnAlertAndClearsNoOther() {
        DeviceTrouble outage =
                round(0, press(Condition.OUTAGE, 0, 0), 0, 0).troubles().getFirst();
        // While an AION service is silent, the facts are incomplete, so the outage alert stays.
        silent.put("status-kanban", "no connection");

        assertThat(round(2_000, RUNNING, 0, 0).complete()).isFalse();
        assertThat(troubles)
                .startsWith(outage)
                .extracting(DeviceTrouble::text)
                .endsWith("status-kanban does not answer");
        // The instance's reason of 999 characters is truncated.
        assertThat(outage.reason()).hasSize(300);
        silent.clear();
        assertThat(round(4_000, RUNNING, 0, 0).troubles()).isEmpty();
    }

    @Test
    void oldDeadKanbanAndWorkerAlertsAreListedButLeaveThePipelineHealthy() {
        // Workers are managed devices. This report has the older format, with one alert ("plc" is down) and no list.
        WorkerHealth old = new WorkerHealth(0, true, "bad", "down", "plc", "", "", 0, 0, 0, 0, 0, List.of(), List.of());
        // This alert lacks "since", so it gets the time of the first round.
        DeviceTrouble withoutStart = JsonMapper.shared().readValue("""
                {"code":"wear","worker":"","subject":"","text":"wears","reason":"","at":""}""", DeviceTrouble.class);
        // A worker is "away" if it is unreachable, and "current" if it is up to date.
        workers.add(new HealthFacts.Worker("a", "away", "", 0, List.of()));
        workers.add(new HealthFacts.Worker("b", "current", "", 0, old.ownTroubles()));
        workers.add(new HealthFacts.Worker("c", "current", "", 0, List.of(withoutStart)));
        round(0, RUNNING, 0, 2);

        assertThat(round(2_000, RUNNING, 0, 2).severity()).isEqualTo("ok");
        assertThat(troubles)
                .allMatch(one -> one.since().equals(Instant.EPOCH.toString()))
                .extracting(one -> one.worker() + ":" + one.text())
                .containsExactly(":press has dead or unrouted kanban", "b:plc is down", "a:is unreachable", "c:wears");
    }

    @Test
    void warningIsListedAndLeavesThePipelineHealthy() {
        // A microservice "total" reports a warning.
        warnings.put("total", "it mixes two machines");

        assertThat(round(0, RUNNING, 0, 0).trouble()).isEmpty();
        assertThat(troubles).extracting(DeviceTrouble::code).containsExactly("warning");
    }

    @Test
    void responseWithMissingFieldsMakesTheHealthUnknown() {
        WorkerHealth health = new HealthWatch(
                        (_, _) -> new byte[] {'{', '}'}, _ -> List.of(), _ -> Map.of(), Clock.systemUTC())
                .current(true);

        assertThat(health.trouble()).isEqualTo("unknown");
        // The reason names a missing field.
        assertThat(health.reason()).contains("errorLines");
    }

    @Test
    void deadLetterAlertClearsWhenTheTotalDropsBeforeTheCountPerMicroservice() {
        Map<String, Object> answers = new ConcurrentHashMap<>();
        HealthWatch watch = new HealthWatch(
                (path, _) -> JsonMapper.shared().writeValueAsBytes(answers.getOrDefault(path, Map.of())),
                _ -> List.of(),
                _ -> Map.of(),
                Clock.systemUTC());
        answers.put("/api/facts/service-broker", HealthFacts.NONE.broker());
        answers.put("/api/facts/avis-backend", HealthFacts.NONE.avis());
        answers.put("/api/facts/status-kanban", boardWithParked(1));
        answers.put("/api/dead/by/service", Map.of("press", new HealthFacts.ParkedCount(1, "too small", Map.of())));
        WorkerHealth first = watch.current(true);
        assertThat(first.troubles()).extracting(DeviceTrouble::code).contains("dead");

        // The total is 0 for at least one round, while the count for "press" is still 1.
        answers.put("/api/facts/status-kanban", boardWithParked(0));
        await().until(() -> watch.current(true).uptimeMs() > first.uptimeMs());
        answers.remove("/api/dead/by/service");

        await().untilAsserted(() -> assertThat(watch.current(true).troubles())
                .extracting(DeviceTrouble::code)
                .doesNotContain("dead"));
    }

    private static HealthFacts.Board boardWithParked(int count) {
        return new HealthFacts.Board(
                List.of(), List.of(), 0, count, 0, null, null, true, HealthFacts.RuleStorage.NO_PROBLEMS, Map.of());
    }

    /** Returns an instance that has been in this condition for some seconds, after this many failed runs in a row. */
    private static Instance press(Condition condition, long seconds, int failures) {
        return new Instance("press", 1, "", condition, seconds * 1_000, failures, 0, "", "x".repeat(999), "");
    }

    /**
     * Evaluates the facts at {@code now} (in milliseconds), updates {@code troubles}, and returns the report. "press"
     * has one running instance besides {@code second}, and these totals of handled and dead kanban.
     */
    private WorkerHealth round(long now, Instance second, long handled, int dead) {
        var traffic = new HealthFacts.Traffic("press", 1, handled, 0, 0, 0, 0, 0, false);
        HealthFacts facts = new HealthFacts(
                new HealthFacts.Broker(
                        List.of(RUNNING, second),
                        "",
                        "",
                        null,
                        workers,
                        HealthFacts.RemainingSpace.NO_PROBLEMS,
                        Map.of()),
                new HealthFacts.Board(
                        List.of(traffic),
                        List.of(),
                        0,
                        dead,
                        0,
                        null,
                        null,
                        true,
                        HealthFacts.RuleStorage.NO_PROBLEMS,
                        warnings),
                HealthFacts.NONE.log(),
                HealthFacts.NONE.disk(),
                HealthFacts.NONE.avis(),
                dead == 0 ? Map.of() : Map.of("press", new HealthFacts.ParkedCount(dead, "too small", Map.of())),
                silent);
        troubles = Troubles.evaluate(facts, List.of(), troubles, Instant.ofEpochMilli(now));
        return tally.buildReport(facts, troubles, now);
    }
}
