package io.aion.broker.instances;

import static io.aion.broker.instances.Backlogs.backlog;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.HeadInspection.Head;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code InstancePlan} treats an on-demand instance, which is started when a kanban (message) waits in its
 * queue. A run (one process) counts as failed if it acknowledged no kanban. The base class simulates the device:
 *
 * <ul>
 *   <li>{@code backlog(ready, consumers)} is the queue's state, and {@code wanted(mode, startsImmediately, maxCopies)}
 *       the desired state.
 *   <li>{@code live(id, waiting)} starts a run while that many kanban wait. {@code start(id, waiting)} is the action
 *       that asks for it.
 *   <li>{@code end(waitingBefore, waitingAfter, exitCode)} ends the run, which prints "cannot open /dev/x".
 *   <li>{@code failFirst} takes the same arguments and simulates a whole run. {@code runOnce(exitCode)} simulates one
 *       that handles nothing.
 *   <li>{@code ask(new Head(id, deliveryCount))} answers the planner's request to inspect the queue's first kanban.
 * </ul>
 */
class OnDemandPlanTest extends PlannedInstance {

    @Test
    void onDemandWaitsForAKanbanAndIsStartedByIt() {
        assertThat(plan().actions()).isEmpty();
        assertThat(reason()).isEqualTo("no kanban is waiting");
        backlog = backlog(4, 0);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(4)));
        live(ID, 4);
        assertThat(plan().actions()).isEmpty();
        assertThat(state()).isEqualTo("running");
    }

    @Test
    void onDemandIsNotStartedWhileTheBacklogIsUnknown() {
        backlog = new Backlog.Unknown();
        assertThat(plan().actions()).isEmpty();
        assertThat(reason()).contains("could not read the length of its queue");
    }

    @Test
    void aRunThatShortenedItsQueueIsFollowedByTheNextAtOnce() {
        failFirst(3, 2, 1);
        assertThat(outcome.actions()).containsExactly(start(ID, OptionalInt.of(2)));
    }

    @Test
    void exitZeroWithoutAnAcknowledgedKanbanIsAFailure() {
        failFirst(1, 1, 0);
        ask(new Head("k1", 0));
        assertThat(outcome.actions()).isEmpty();
        assertThat(state()).isEqualTo("backing-off");
        assertThat(reason())
                .isEqualTo("exited 0 without acknowledging a kanban, next try in 1 s; last lines: cannot open"
                        + " /dev/x");
        assertThat(outcome.wakeUpAt()).hasValue(now.plusSeconds(1));
        now = now.plusSeconds(1);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(1)));
    }

    @Test
    void kanbanThatNoProgramReceivedIsNotDeadLettered() {
        backlog = backlog(1, 0);
        for (int failure = 1; failure <= 12; failure++) {
            // The exit codes 126 to 128 mean that the program could not be executed.
            Action.InspectHead inspection = (Action.InspectHead) runOnce(126 + failure % 3);
            assertThat(inspection.suspectId()).isEmpty();
            ask(new Head("k1", failure - 1)); // Each inspection counts as a delivery.
            now = now.plus(Duration.ofMinutes(5));
        }
        // The kanban also stays if the fifth failure is a missing program.
        long deliveries = 12;
        for (int failure = 1; failure <= 5; failure++) {
            Action.InspectHead inspection = (Action.InspectHead) runOnce(failure == 5 ? 127 : 1);
            deliveries += failure == 5 ? 0 : 1;
            // A kanban is dead-lettered only if it is the suspect and its delivery count exceeds the threshold.
            assertThat(inspection.suspectId().isPresent() && inspection.deliveryThreshold() < deliveries)
                    .isFalse();
            ask(new Head("k1", deliveries++));
            now = now.plus(Duration.ofMinutes(5));
        }
    }

    @Test
    void runIsNotAFailureIfTheHeadOfTheQueueChanged() {
        failFirst(1, 1, 0);
        ask(new Head("k1", 0));
        now = now.plusSeconds(1);
        plan();
        live(ID, 1);
        plan();
        end(1, 1, 0);
        ask(new Head("k2", 0));
        assertThat(outcome.actions()).containsExactly(start(ID, OptionalInt.of(1)));
        // The planner remembers the new head, so it detects that the next run made no progress.
        live(ID, 1);
        plan();
        end(1, 1, 0);
        ask(new Head("k2", 1));
        assertThat(state()).isEqualTo("backing-off");
    }

    @Test
    void runThatConsumedAndLeftAnUndeliveredKanbanCountsAsSuccessful() {
        backlog = backlog(1, 0);
        plan();
        live(ID, 1);
        // The run takes the kanban. Afterwards, another one waits, with a delivery count of 0.
        backlog = backlog(0, 1);
        plan();
        end(1, 1, 0);
        ask(new Head("k9", 0));
        assertThat(outcome.actions()).containsExactly(start(ID, OptionalInt.of(1)));
    }

    @Test
    void runIsNotEvaluatedUntilItsConsumerHasDisconnected() {
        backlog = backlog(2, 0);
        plan();
        live(ID, 2);
        plan();
        runs.set(0, ended(runs.getFirst(), 1));
        // The run's unacknowledged kanban is not requeued yet, so the queue looks shorter than it is.
        backlog = backlog(1, 1);
        assertThat(plan().actions()).isEmpty();
        assertThat(outcome.evaluating()).containsExactly(KEY);
        backlog = backlog(2, 0);
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.InspectHead.class);
        // A consumer that remains belongs to another program. The planner waits only until the timeout.
        backlog = backlog(1, 1);
        now = now.plus(InstanceLimits.DEFAULT.disconnectTimeout());
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(1)));
    }

    @Test
    void afterFiveFailedRunsTheHeadIsDeadLetteredAndTheBackoffContinues() {
        for (int failure = 1; failure <= 5; failure++) {
            backlog = backlog(2, 0);
            // The suspect is the kanban to dead-letter. Each run exits with its own number as the code.
            Action.InspectHead inspection = (Action.InspectHead) runOnce(failure);
            assertThat(inspection.suspectId()).isEqualTo(failure < 5 ? Optional.empty() : Optional.of("k1"));
            if (failure < 5) {
                ask(new Head("k1", failure));
                now = now.plus(Duration.ofSeconds(1L << (failure - 1)));
            } else {
                assertThat(inspection.reason())
                        .isEqualTo("5 runs of alert-001 ended without acknowledging this kanban; the last run exited 5;"
                                + " last lines: cannot open /dev/x");
            }
        }
        backlog = backlog(1, 0);
        examined.put(KEY, new HeadInspection.DeadLettered(runs.getFirst().runId(), new Head("k1", 5)));
        plan();
        assertThat(reason()).contains("5 times in 15 s, next try in 16 s"); // backoffs of 1 + 2 + 4 + 8 s
        now = now.plusSeconds(16);
        Action.InspectHead inspection = (Action.InspectHead) runOnce(7);
        assertThat(inspection.suspectId())
                .as("the next kanban gets five attempts of its own")
                .isEmpty();
    }

    @Test
    void inspectionResultForAnotherRunIsIgnored() {
        failFirst(1, 1, 1);
        examined.put(KEY, new HeadInspection.Found("another", new Head("k1", 0)));
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.InspectHead.class);
    }

    @Test
    void startsOneCopyPerWaitingKanbanUpToTheMaximum() {
        wanted = wanted(StartMode.ON_DEMAND, false, 4);
        backlog = backlog(2, 0);
        assertThat(plan().actions()).hasSize(2);
        live(ID, 2);
        live(new InstanceId("alert", 1, 2), 2);
        assertThat(plan().actions())
                .as("two copies have already started for the two kanban")
                .isEmpty();
        backlog = backlog(9, 2);
        assertThat(plan().actions())
                .extracting(action -> ((Action.Start) action).id().copy())
                .containsExactly(3, 4);
    }

    @Test
    void failedCopyBacksOffEvenIfTheOtherCopiesWork() {
        wanted = wanted(StartMode.ON_DEMAND, false, 2);
        backlog = backlog(9, 0);
        plan();
        live(ID, 9);
        live(new InstanceId("alert", 1, 2), 9);
        backlog = backlog(8, 2);
        plan();
        end(9, 7, 1);
        assertThat(outcome.actions()).isEmpty();
        now = now.plusSeconds(1);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(7)));
    }
}
