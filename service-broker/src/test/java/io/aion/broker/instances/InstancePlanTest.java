package io.aion.broker.instances;

import static io.aion.broker.instances.Backlogs.backlog;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.HeadInspection.Head;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests when {@code InstancePlan} starts, restarts and stops an instance of a microservice. Each test sets the desired
 * state ({@code wanted}), the queue of kanban (messages) and the time, and then calls {@code plan()}. The base class
 * simulates the rest:
 *
 * <ul>
 *   <li>{@code wanted(mode, startsImmediately, maxCopies)} and {@code backlog(ready, consumers)} build the inputs.
 *   <li>{@code live(id, waiting)} starts a process (a run) while that many kanban wait.
 *   <li>{@code end(waitingBefore, waitingAfter, exitCode)} ends the run, which prints "cannot open /dev/x".
 *   <li>{@code failFirst} takes the same arguments and simulates a whole run. {@code runOnce(exitCode)} simulates one
 *       that handles nothing.
 *   <li>{@code ask(new Head(id, deliveryCount))} answers the planner's request to inspect the queue's first kanban.
 * </ul>
 */
class InstancePlanTest extends PlannedInstance {

    @Test
    void alwaysOnInstanceStartsWithTheFirstKanbanAndIsThenRestarted() {
        wanted = wanted(StartMode.ALWAYS, false, 1);
        assertThat(plan().actions()).isEmpty();
        assertThat(reason()).contains("the first one starts the instance, which then keeps running");
        backlog = backlog(1, 0);
        assertThat(plan().actions()).hasSize(1);
        live(ID, 1);
        plan();
        end(0, 0, 0);
        assertThat(state()).isEqualTo("backing-off");
        now = now.plusSeconds(1);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(0)));
    }

    @Test
    void alwaysOnInstanceCountsFailuresAndResetsThemOnceStable() {
        // The arguments: key, mode, startsImmediately, minCopies, maxCopies, interval, queue, launch, isConnector.
        wanted = new DesiredInstance(
                KEY, StartMode.ALWAYS, true, 1, 1, Optional.empty(), "", new Launchable.Ready("v1"), false);
        for (int backoffSeconds : new int[] {1, 2, 4}) {
            assertThat(plan().actions()).hasSize(1);
            live(ID, 0);
            plan();
            now = now.plusSeconds(3);
            end(0, 0, 1);
            assertThat(outcome.statuses().getFirst().state().nextStart()).hasValue(now.plusSeconds(backoffSeconds));
            if (backoffSeconds < 4) {
                now = now.plusSeconds(backoffSeconds);
            }
        }
        assertThat(reason()).isEqualTo("exited 1, 3 times in 9 s, next try in 4 s; last lines: cannot open /dev/x");
        now = now.plusSeconds(4);
        plan();
        assertThat(outcome.statuses().getFirst().restarts()).isEqualTo(3);
        live(ID, 0);
        plan();
        now = now.plusSeconds(60); // A run that lasts 60 s counts as stable.
        plan();
        end(0, 0, 1);
        assertThat(reason()).startsWith("exited 1, next try in 1 s");
    }

    @Test
    void crashLoopBackoffGrowsWhileTheQueueIsEmptyAndAKanbanShortensIt() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        for (int backoffSeconds : new int[] {1, 2, 4, 8, 16}) {
            assertThat(plan().actions()).hasSize(1);
            live(ID, 0);
            plan();
            end(0, 0, 1);
            assertThat(nextTry()).hasValue(now.plusSeconds(backoffSeconds));
            now = now.plusSeconds(backoffSeconds < 16 ? backoffSeconds : 0);
        }
        backlog = backlog(1, 0);
        assertThat(plan().actions()).isEmpty();
        assertThat(nextTry()).hasValue(now.plusSeconds(1));
        now = now.plusSeconds(1);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(1)));
        live(ID, 1);
        plan();
        end(1, 0, 1);
        assertThat(nextTry()).as("an acknowledged kanban resets the backoff").hasValue(now.plusSeconds(1));
    }

    @Test
    void unacknowledgedKanbanDoesNotShortenTheBackoff() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        for (int failure = 1; failure <= 4; failure++) {
            plan();
            live(ID, 0);
            plan();
            end(0, 0, 1);
            now = now.plusSeconds(8);
        }
        backlog = backlog(1, 0);
        runOnce(1);
        ask(new Head("k1", 1));
        assertThat(nextTry()).hasValue(now.plusSeconds(16)); // The fifth failure: 1, 2, 4, 8, 16 s.
        now = now.plusSeconds(15);
        assertThat(plan().actions()).isEmpty();
    }

    /** After five failed runs, a kanban is suspected of crashing the program, and may be dead-lettered. */
    @Test
    void alwaysOnInstanceSuspectsAKanbanOnlyIfItWasDelivered() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        for (int failure = 1; failure <= 8; failure++) {
            backlog = backlog(2, 0);
            Action.InspectHead inspection = (Action.InspectHead) runOnce(1);
            assertThat(inspection.suspectId()).isEmpty();
            // Each inspection counts as a delivery. No program received the kanban.
            ask(new Head("k1", failure - 1));
            now = now.plus(Duration.ofMinutes(5));
        }
        // Now each run receives the kanban too, so every round adds two deliveries.
        long deliveries = 8;
        for (int failure = 1; failure <= 5; failure++) {
            deliveries++;
            Action.InspectHead inspection = (Action.InspectHead) runOnce(1);
            assertThat(inspection.suspectId()).isEqualTo(failure < 5 ? Optional.empty() : Optional.of("k1"));
            assertThat(inspection.deliveryThreshold()).isLessThan(deliveries);
            ask(new Head("k1", deliveries));
            deliveries++;
            now = now.plus(Duration.ofMinutes(5));
        }
    }

    /** A delivery count of -1 means that the queue does not count deliveries. */
    @Test
    void withoutDeliveryCountsOnlyRunsThatConsumedMakeAKanbanSuspect() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        backlog = backlog(2, 0);
        // These runs never consume from the queue. In the second loop, each does.
        for (int failure = 1; failure <= 8; failure++) {
            assertThat(((Action.InspectHead) runOnce(1)).suspectId()).isEmpty();
            ask(new Head("k1", -1));
            now = now.plus(Duration.ofMinutes(5));
        }
        for (int failure = 1; failure <= 5; failure++) {
            plan();
            live(ID, 2);
            backlog = backlog(1, 1);
            plan();
            end(2, 2, 1);
            assertThat(((Action.InspectHead) outcome.actions().getFirst()).suspectId())
                    .isEqualTo(failure < 5 ? Optional.empty() : Optional.of("k1"));
            ask(new Head("k1", -1));
            now = now.plus(Duration.ofMinutes(5));
        }
    }

    @Test
    void alwaysOnPodIsUpdatedInPlaceWhenItsDefinitionChanges() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        plan();
        live(ID, 0);
        // keptPod turns the run into a Deployment's pod, with the reason why it is still starting, if any.
        runs.set(0, keptPod(runs.getFirst(), Optional.of("its image is being pulled")));
        plan();
        assertThat(state()).isEqualTo("starting");
        assertThat(reason()).isEqualTo("its image is being pulled");
        assertThat(outcome.wakeUpAt())
                .as("no polling, because Kubernetes reports the change")
                .isEmpty();
        runs.set(0, keptPod(runs.getFirst(), Optional.empty()));
        plan();
        assertThat(state()).isEqualTo("running");
        wanted = new DesiredInstance(
                KEY,
                StartMode.ALWAYS,
                true,
                1,
                1,
                Optional.empty(),
                "before.alert.001",
                new Launchable.Ready("v2"),
                false);
        assertThat(plan().actions())
                .containsExactly(new Action.Update(ID, runs.getFirst().runId(), "v2"));
    }

    @Test
    void changedDefinitionRestartsTheInstanceWithoutCountingAFailure() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        plan();
        live(ID, 0);
        plan();
        wanted = new DesiredInstance(
                KEY,
                StartMode.ALWAYS,
                true,
                1,
                1,
                Optional.empty(),
                "before.alert.001",
                new Launchable.Ready("v2"),
                false);
        assertThat(plan().actions())
                .containsExactly(new Action.Stop(ID, runs.getFirst().runId(), "its definition has changed"));
        // The run is stopping, and then exits with 143 (SIGTERM).
        runs.set(0, runs.getFirst().withState(Optional.empty(), true, Optional.empty()));
        assertThat(plan().actions()).isEmpty();
        runs.set(
                0,
                runs.getFirst()
                        .withState(Optional.empty(), true, Optional.of(new Exit(OptionalInt.of(143), now, true, ""))));
        assertThat(plan().actions()).containsExactly(new Action.Start(ID, "v2", OptionalInt.of(0)));
        assertThat(outcome.statuses().getFirst().restarts()).isZero();
    }

    /** The flag of {@code Ready} marks a definition from an earlier services.yml. */
    @Test
    void previousDefinitionCanStartAnInstanceButNeverReplacesARunningOne() {
        wanted = alwaysWith(new Launchable.Ready("v1", true));
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Start.class);
        live(ID, 0);
        plan();

        wanted = alwaysWith(new Launchable.Ready("v0", true));
        assertThat(plan().actions()).isEmpty();
        wanted = alwaysWith(new Launchable.Ready("v2"));
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Stop.class);
    }

    private DesiredInstance alwaysWith(Launchable launch) {
        return wanted(StartMode.ALWAYS, true, 1).withLaunch(launch);
    }

    @Test
    void scheduledStartHappensOnceTheRoutesExist() {
        Optional<Duration> hourly = Optional.of(Duration.ofHours(1));
        wanted = new DesiredInstance(
                KEY, StartMode.INTERVAL, true, 1, 1, hourly, "", Launchable.NotYet.NO_ROUTES, false);
        assertThat(plan().actions()).isEmpty();
        now = now.plusSeconds(2);
        wanted =
                new DesiredInstance(KEY, StartMode.INTERVAL, true, 1, 1, hourly, "", new Launchable.Ready("v1"), false);
        assertThat(plan().actions()).hasSize(1);
    }

    @Test
    void intervalSkipsAndCountsStartsWhileTheInstanceRuns() {
        wanted = new DesiredInstance(
                KEY,
                StartMode.INTERVAL,
                false,
                1,
                1,
                Optional.of(Duration.ofSeconds(5)),
                "",
                new Launchable.Ready("v1"),
                false);
        plan();
        assertThat(reason()).isEqualTo("next start, in 5 s");
        assertThat(outcome.wakeUpAt()).hasValue(now.plusSeconds(5));
        now = now.plusSeconds(5);
        assertThat(plan().actions()).hasSize(1);
        live(ID, 0);
        now = now.plusSeconds(11);
        assertThat(plan().actions()).isEmpty();
        assertThat(outcome.statuses().getFirst().skippedStarts()).isEqualTo(2); // those due at 10 s and 15 s
        end(0, 0, 1);
        assertThat(reason())
                .contains("next start; its last run exited 1; last lines: cannot open /dev/x")
                .endsWith("in 4 s");
        now = now.plusSeconds(4);
        assertThat(plan().actions()).as("the start due at 20 s is on time").hasSize(1);
    }

    @Test
    void removedInstanceRunsUntilItsQueueHasBeenEmptyForAWhile() {
        backlog = backlog(3, 0);
        plan();
        live(ID, 3);
        plan();
        List<DesiredInstance> none = List.of();
        outcome = plan(none);
        assertThat(outcome.actions()).isEmpty();
        assertThat(state()).isEqualTo("draining");
        assertThat(reason()).isEqualTo("is no longer in services.yml; 3 kanban are still in its queue");
        backlog = backlog(0, 1);
        assertThat(plan(none).actions()).isEmpty();
        now = now.plusSeconds(6);
        backlog = new Backlog.Unknown();
        assertThat(plan(none).actions()).isEmpty();
        backlog = backlog(0, 1);
        now = now.plusSeconds(6);
        assertThat(plan(none).actions())
                .as("the unknown backlog restarted the wait")
                .isEmpty();
        // The queue must be seen empty for 10 s without interruption.
        now = now.plusSeconds(10);
        assertThat(plan(none).actions()).singleElement().isInstanceOf(Action.Stop.class);
        runs.set(
                0,
                runs.getFirst()
                        .withState(Optional.empty(), true, Optional.of(new Exit(OptionalInt.of(0), now, true, ""))));
        assertThat(plan(none).actions()).containsExactly(new Action.Forget(ID));
    }

    @Test
    void removedInstanceIsNotStoppedWhileHandlingAKanban() {
        backlog = backlog(1, 0);
        plan();
        live(ID, 1);
        plan();
        List<DesiredInstance> none = List.of();
        backlog = new Backlog.Known(0, 1, 1); // ready, consumers, unacknowledged
        for (int i = 0; i < 10; i++) {
            assertThat(plan(none).actions()).isEmpty();
            now = now.plusSeconds(6);
        }
        assertThat(reason()).isEqualTo("is no longer in services.yml; it is still handling 1 kanban");
        backlog = new Backlog.Known(0, 1, 0);
        assertThat(plan(none).actions()).isEmpty();
        now = now.plusSeconds(10);
        assertThat(plan(none).actions()).singleElement().isInstanceOf(Action.Stop.class);
    }

    /** RabbitMQ answers "no kanban, no consumer" also for a queue that does not respond. */
    @Test
    void removedInstanceIsNotStoppedWhileItsUnacknowledgedCountIsUnknown() {
        backlog = backlog(1, 0);
        plan();
        live(ID, 1);
        plan();
        List<DesiredInstance> none = List.of();
        // -1 means that the unacknowledged count is unknown.
        backlog = new Backlog.Known(0, 0, -1);
        for (int i = 0; i < 10; i++) {
            assertThat(plan(none).actions()).isEmpty();
            now = now.plusSeconds(6);
        }
        backlog = new Backlog.Known(0, 0, 0);
        assertThat(plan(none).actions()).isEmpty();
        now = now.plusSeconds(10);
        assertThat(plan(none).actions()).singleElement().isInstanceOf(Action.Stop.class);
    }

    @Test
    void instanceWithoutACommandDoesNotBlockOthers() {
        DesiredInstance other = new DesiredInstance(
                new InstanceNumber("other", 1),
                StartMode.ALWAYS,
                true,
                1,
                1,
                Optional.empty(),
                "",
                new Launchable.Ready("v1"),
                false);
        wanted = new DesiredInstance(
                KEY,
                StartMode.ALWAYS,
                true,
                1,
                1,
                Optional.empty(),
                "",
                new Launchable.NoCommand("it has no command"),
                false);
        outcome = plan(List.of(wanted, other));
        assertThat(outcome.actions()).containsExactly(start(InstanceId.firstCopy("other", 1), OptionalInt.empty()));
        assertThat(state()).isEqualTo("no-command");
        assertThat(reason()).isEqualTo("it has no command");
    }

    @Test
    void removingTheCommandStopsTheInstance() {
        wanted = wanted(StartMode.STARTUP, true, 1);
        plan();
        live(ID, 0);
        wanted = new DesiredInstance(
                KEY,
                StartMode.STARTUP,
                true,
                1,
                1,
                Optional.empty(),
                wanted.queue(),
                new Launchable.NoCommand("none"),
                false);
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Stop.class);
    }

    @Test
    void nothingIsStartedBeforeItsQueueIsThere() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        backlog = new Backlog.Missing();
        assertThat(plan().actions()).isEmpty();
        assertThat(reason()).isEqualTo("its queue before.alert.001 does not exist yet");
        // An unreachable RabbitMQ does not prevent the start, because clients wait for it themselves.
        backlog = new Backlog.Unknown();
        assertThat(plan().actions()).hasSize(1);
    }

    @Test
    void connectorRestartsWithoutAnInspectionOfItsQueue() {
        // The last flag marks a built-in connector. After a crash, its first kanban is not suspected.
        wanted = new DesiredInstance(
                KEY, StartMode.ALWAYS, true, 1, 1, Optional.empty(), wanted.queue(), wanted.launch(), true);
        failFirst(500, 600, 137);
        assertThat(outcome.actions()).isEmpty();
        now = now.plusSeconds(1);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(600)));
    }

    @Test
    void plannerThatLostItsStateDoesNotStartARunningInstanceAgain() {
        wanted = wanted(StartMode.ALWAYS, true, 1);
        plan();
        live(ID, 0);
        memory = PlannerState.empty();
        assertThat(plan().actions()).isEmpty();
        assertThat(state()).isEqualTo("running");
    }
}
