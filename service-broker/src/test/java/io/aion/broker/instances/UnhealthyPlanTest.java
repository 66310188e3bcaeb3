package io.aion.broker.instances;

import static io.aion.broker.instances.Backlogs.backlog;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.aion.broker.explain.InstanceCauses;
import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.explain.RabbitFacts;
import io.aion.topology.StuckQueue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how the instance planner treats instances that crash repeatedly or are stuck, and which events end a backoff.
 * The base class simulates the device:
 *
 * <ul>
 *   <li>{@code wanted(mode, startsImmediately, maxCopies)} is the desired state. {@code plan(List.of())} plans as if
 *       the instance had been removed from services.yml.
 *   <li>{@code backlog(ready, consumers)} is the state of its queue of kanban (messages).
 *   <li>{@code live(id, waiting)} starts a process while that many kanban wait.
 *   <li>{@code end(waitingBefore, waitingAfter, exitCode)} ends the process, which prints "cannot open /dev/x".
 * </ul>
 */
class UnhealthyPlanTest extends PlannedInstance {

    @ParameterizedTest
    @ValueSource(ints = {8, 90, 600})
    void crashLoopIsReportedWhileRunningHoweverLongEachRunTakes(int seconds) {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        crash(4, seconds);
        runAgain();
        advanceSeconds(seconds - 1);

        assertThat(state()).isEqualTo("running");
        assertThat(reason()).startsWith("keeps exiting: exited 1, 4 times in").endsWith("cannot open /dev/x");
        assertThat(cause().code()).isEqualTo(CauseCode.CRASH_LOOP);

        // The crash loop ends once a run has lasted 60 s and twice as long as the longest failed run.
        advanceSeconds(seconds + 60);
        assertThat(reason()).isEmpty();
        assertThat(outcome.statuses().getFirst().failures()).isZero();
    }

    @Test
    void crashLoopIsDetectedEvenIfEachRunHandlesKanban() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        for (int run = 0; run < 3; run++) {
            backlog = backlog(9, 0);
            runAgain();
            advanceSeconds(5);
            end(9, 2, 1);
        }
        assertThat(reason()).startsWith("exited 1, 3 times in 12 s, next try in 1 s"); // 2 x (1 s backoff + 5 s run)

        runAgain();
        assertThat(reason()).startsWith("keeps exiting");
    }

    @Test
    void failuresHoursApartAreNotACrashLoop() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        crash(3, 7_200);
        runAgain();

        assertThat(reason()).isEmpty();
    }

    @Test
    void aJobCountsItsFailuresUntilItSucceeds() {
        wanted = job();
        plan();
        for (int code : new int[] {1, 1, 1, 0}) {
            runAgain();
            end(0, 0, code);
            assertThat(outcome.statuses().getFirst().failures() > 0).isEqualTo(code != 0);
        }
    }

    @Test
    void changedDefinitionEndsTheBackoff() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        crash(8, 1);
        assertThat(plan().actions()).isEmpty();

        wanted = new DesiredInstance(
                KEY, StartMode.ALWAYS, true, 1, 1, Optional.empty(), wanted.queue(), new Launchable.Ready("v2"), false);
        assertThat(plan().actions()).containsExactly(new Action.Start(ID, "v2", OptionalInt.of(0)));
        live(ID, 0);
        plan();
        assertThat(reason()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PROGRAM_CHANGED", "RESTART"})
    void interventionEndsTheBackoffAndResetsItsLength(Intervention intervention) {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        crash(8, 1);

        interventions.put(KEY, intervention);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(0)));
        live(ID, 0);
        end(0, 0, 1);
        assertThat(nextTry()).hasValue(now.plusSeconds(1));
    }

    @ParameterizedTest
    @EnumSource(names = {"PROGRAM_CHANGED", "RESTART"})
    void interventionRetriesAFailedStartupInstanceOnce(Intervention intervention) {
        wanted = new DesiredInstance(
                KEY, StartMode.STARTUP, true, 1, 1, Optional.empty(), "", new Launchable.Ready("v1"), false);
        crash(1, 1);
        assertThat(state()).isEqualTo("failed");

        interventions.put(KEY, intervention);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.empty()));
        live(ID, 0);
        end(0, 0, 1);
        assertThat(outcome.actions()).isEmpty();
    }

    @Test
    void restartStopsAJobAndRunsItBeforeItIsDue() {
        wanted = job();
        plan();
        runAgain();

        interventions.put(KEY, Intervention.RESTART);
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Stop.class);
        // The run exits with 143 (SIGTERM), as requested.
        runs.set(
                0,
                runs.getFirst()
                        .withState(Optional.empty(), true, Optional.of(new Exit(OptionalInt.of(143), now, true, ""))));
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.empty()));
    }

    @Test
    void restartDoesNotStartAnOnDemandInstanceWithoutAKanban() {
        interventions.put(KEY, Intervention.RESTART);

        assertThat(plan().actions()).isEmpty();
    }

    @Test
    void stuckInstanceReportsItsKanbanAfterTheTimeout() {
        startStuckInstance();
        advanceSeconds(59);
        assertThat(reason())
                .as("the 60 s limit counts from the process's start")
                .isEmpty();

        advanceSeconds(121);
        assertThat(reason())
                .isEqualTo("has handled nothing for 3 min while 2 kanban wait; it has not acknowledged kanban k1");
        assertThat(outcome.statuses().getFirst().waitingCount())
                .as("includes the unacknowledged kanban")
                .hasValue(2);
        assertThat(cause().code()).isEqualTo(CauseCode.STUCK);
        assertThat(cause().advice()).contains("aionctl trace f1", "aionctl restart alert -n 1");
        assertThat(outcome.actions()).isEmpty();
    }

    @Test
    void instanceWithAnUnreachableRemoteSystemReportsItAndIsNotStoppedOnRemoval() {
        startStuckInstance();
        stuck.put(KEY, new InstanceStall(now, Duration.ofSeconds(10), 2, 1, "k1", "f1", "the PLC can't be reached"));
        advanceSeconds(180);

        assertThat(reason()).isEqualTo("has waited for its remote system for 3 min: the PLC can't be reached");
        assertThat(cause().code()).isEqualTo(CauseCode.COUNTERPART_AWAY);
        assertThat(plan(List.of()).actions()).isEmpty();
    }

    @Test
    void removingAStuckInstanceStopsIt() {
        startStuckInstance();
        assertThat(plan(List.of()).actions()).isEmpty();

        // It counts as stuck only after its time limit of 60 s per kanban.
        now = now.plusSeconds(60);
        assertThat(plan(List.of()).actions()).singleElement().isInstanceOf(Action.Stop.class);
    }

    @Test
    void drainStopsOnlyInstancesThatWereRemovedFromTheFile() {
        startStuckInstance();
        interventions.put(KEY, Intervention.DRAIN);
        assertThat(plan().actions()).isEmpty();

        interventions.put(KEY, Intervention.DRAIN);
        assertThat(plan(List.of()).actions()).singleElement().isInstanceOf(Action.Stop.class);
    }

    /** A rule is a built-in microservice that AION hosts, so it needs no process of its own. */
    @Test
    void aRuleReplacesItsProgramAndRunsWhileItsQueueHasAConsumer() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        runAgain();
        wanted = new DesiredInstance(
                KEY, StartMode.ALWAYS, true, 1, 1, Optional.empty(), wanted.queue(), new Launchable.Hosted(), false);
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Stop.class);

        runs.clear();
        backlog = backlog(3, 0);
        assertThat(plan().actions()).isEmpty();
        assertThat(cause().code()).isEqualTo(CauseCode.RULE_NOT_RUN);

        backlog = backlog(3, 1);
        assertThat(plan().statuses().getFirst().isUp()).isTrue();
        assertThat(state()).isEqualTo("running");

        // The rule stalls while the queue of "history" is full. That queue is blamed only if the rule reports it.
        stuck.put(KEY, new InstanceStall(now.minusSeconds(20), Duration.ofSeconds(10), 3, 1, "", "", "Redis fails"));
        plan();
        assertThat(cause("before.history.001").code()).isEqualTo(CauseCode.RULE_CANT_JUDGE);
        assertThat(cause("before.history.001").problem()).doesNotContain("history");

        String full = StuckQueue.CANNOT_JUDGE_PREFIX + StuckQueue.NEXT_QUEUE_FULL;
        stuck.put(KEY, new InstanceStall(now.minusSeconds(20), Duration.ofSeconds(10), 3, 1, "", "", full));
        plan();
        assertThat(cause("before.history.001").problem())
                .endsWith("it is blocked, because the queue of history is full");
        assertThat(cause("before.history.001").advice()).endsWith("aionctl explain history");
    }

    /** Returns an instance without a queue that is started every hour. */
    private static DesiredInstance job() {
        return new DesiredInstance(
                KEY,
                StartMode.INTERVAL,
                false,
                1,
                1,
                Optional.of(Duration.ofHours(1)),
                "",
                new Launchable.Ready("v1"),
                false);
    }

    /** Starts an instance that then holds kanban k1 of flow f1 unacknowledged, while a second kanban waits. */
    private void startStuckInstance() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        runAgain();
        backlog = new Backlog.Known(1, 1, 1);
        // The arguments: since, time limit per kanban, waiting, unacknowledged, kanban, flow, outage.
        stuck.put(KEY, new InstanceStall(now.minusSeconds(600), Duration.ofSeconds(60), 2, 1, "k1", "f1", ""));
    }

    private void crash(int times, int afterSeconds) {
        for (int run = 0; run < times; run++) {
            runAgain();
            advanceSeconds(afterSeconds);
            end(0, 0, 1);
        }
    }

    /** Skips to the next scheduled start, and starts the process. */
    private void runAgain() {
        now = nextTry().orElse(now);
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Start.class);
        live(ID, backlog.readyCount());
        plan();
    }

    private void advanceSeconds(int seconds) {
        now = now.plusSeconds(seconds);
        plan();
    }

    private Cause cause(String... fullDownstreamQueues) {
        InstanceFacts facts = new InstanceFacts(
                outcome.statuses().getFirst(), Optional.of(wanted.launch()), wanted.queue(), backlog, false);
        return InstanceCauses.diagnose(
                        facts, new RabbitFacts(true, "", false, List.of(), "", List.of(fullDownstreamQueues)), now)
                .getFirst();
    }
}
