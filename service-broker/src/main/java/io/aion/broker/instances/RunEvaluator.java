package io.aion.broker.instances;

import io.aion.broker.instances.HeadInspection.Head;
import java.time.Instant;
import java.util.Optional;

/**
 * Determines whether an ended run of a microservice acknowledged any kanban (message). RabbitMQ does not count
 * acknowledgements per run. This class infers the answer from the queue, once the run's connection has closed and its
 * unacknowledged kanban have been requeued.
 *
 * <ul>
 *   <li>If the queue is shorter than at the start of the run, the verdict is {@code Progressed}.
 *   <li>If the queue stayed empty, the verdict is {@code Idle}.
 *   <li>Otherwise the first kanban, the head, is inspected. Requeued kanban return to the front. If the head is the
 *     same as after the previous run, nothing was acknowledged, and the verdict is {@code Failed}, whatever the exit
 *     code.
 * </ul>
 *
 * <p>An inspection counts as a delivery, so it is the last resort. The caller performs the inspection, which the
 * verdict {@code Undecided} requests.
 */
record RunEvaluator(
        DesiredInstance desired,
        Backlog backlog,
        Optional<HeadInspection> inspection,
        boolean otherCopiesRunning,
        InstanceLimits limits,
        Instant now) {

    RunVerdict evaluate(Run run, Exit exit, InstancePlannerState plannerState) {
        return switch (backlog) {
            case Backlog.None _, Backlog.Missing _ -> new RunVerdict.Failed(Optional.empty(), false);
            // An `always` service restarts without waiting for RabbitMQ. Any other service waits for the counts,
            // because AION needs them to start it on demand anyway.
            case Backlog.Unknown unknown ->
                desired.mode() == StartMode.ALWAYS
                        ? new RunVerdict.Failed(Optional.empty(), false)
                        : new RunVerdict.Undecided(Optional.empty(), Optional.empty());
            case Backlog.Known known -> evaluate(known, run, exit, plannerState);
        };
    }

    private RunVerdict evaluate(Backlog.Known counts, Run run, Exit exit, InstancePlannerState plannerState) {
        if (otherCopiesRunning) {
            // Other copies consume the same queue, so its head says nothing about this run.
            return exit.isSuccess() || hasQueueShrunk(counts, run)
                    ? new RunVerdict.Progressed(Optional.empty())
                    : new RunVerdict.Failed(Optional.empty(), false);
        }
        FailureState backoff = plannerState.backoff;
        Optional<HeadInspection> runInspection =
                inspection.filter(result -> result.runId().equals(run.runId()));
        if (runInspection.isPresent()) {
            // Check this before the counts, because an inspection that dead-letters a kanban also shortens the queue.
            return evaluate(runInspection.get(), exit, backoff, plannerState.consumingRunIds.contains(run.runId()));
        }
        // Give RabbitMQ time to notice the closed connection, and to requeue the run's kanban.
        Instant disconnectDeadline = exit.endedAt().plus(limits.disconnectTimeout());
        if (counts.consumers() > 0 && now.isBefore(disconnectDeadline)) {
            Instant nextPoll = now.plus(limits.pollInterval());
            return new RunVerdict.Undecided(
                    Optional.of(nextPoll.isBefore(disconnectDeadline) ? nextPoll : disconnectDeadline),
                    Optional.empty());
        }
        if (hasQueueShrunk(counts, run)) {
            return new RunVerdict.Progressed(Optional.empty());
        }
        if (counts.ready() == 0) {
            return new RunVerdict.Idle();
        }
        if (desired.isReadyMade() && desired.mode() == StartMode.ALWAYS) {
            // A built-in connector dead-letters poison kanban itself, and an inspection could reorder the queue.
            return new RunVerdict.Failed(Optional.empty(), false);
        }
        return new RunVerdict.Undecided(Optional.empty(), Optional.of(inspectionRequest(run, exit, backoff)));
    }

    private static boolean hasQueueShrunk(Backlog.Known counts, Run run) {
        return run.waitingAtStart().isPresent()
                && counts.ready() < run.waitingAtStart().getAsInt();
    }

    private RunVerdict evaluate(HeadInspection result, Exit exit, FailureState backoff, boolean wasConsuming) {
        return switch (result) {
            case HeadInspection.Empty empty -> new RunVerdict.Progressed(Optional.empty());
            case HeadInspection.Failed failed -> new RunVerdict.Failed(Optional.empty(), false);
            case HeadInspection.DeadLettered deadLettered -> new RunVerdict.DeadLettered();
            case HeadInspection.Found(String runId, Head head) -> {
                Optional<Head> previousHead = backoff.head();
                boolean madeProgress = previousHead.isPresent()
                        ? !previousHead.get().id().equals(head.id())
                        // There is no earlier head to compare. If the run was consuming and this head was never
                        // delivered, the run must have acknowledged the kanban that were ahead of it.
                        : wasConsuming && head.deliveryCount() == 0;
                yield madeProgress
                        ? new RunVerdict.Progressed(Optional.of(head))
                        : new RunVerdict.Failed(Optional.of(head), isBlamed(exit, head, previousHead, wasConsuming));
            }
        };
    }

    /**
     * Returns whether the first kanban may have caused the failure. In a queue that counts no deliveries (the count is
     * -1), the run is assumed to have received the kanban if it was seen consuming.
     */
    private boolean isBlamed(Exit exit, Head head, Optional<Head> previousHead, boolean wasConsuming) {
        return !mayFailWithoutKanban(exit)
                || (head.deliveryCount() < 0 ? wasConsuming : head.deliveryCount() > deliveriesBeforeRun(previousHead));
    }

    /**
     * Returns whether the run may have failed for a reason other than a kanban. That is possible for an {@code always}
     * service, and for a program that could not be executed. In these cases, the first kanban is blamed only if it was
     * delivered to the run. An on-demand run, in contrast, is always started for the first kanban.
     */
    private boolean mayFailWithoutKanban(Exit exit) {
        return desired.mode() == StartMode.ALWAYS || !exit.mayHaveRun();
    }

    /**
     * Requests an inspection. On the last attempt, the inspection also dead-letters the suspected kanban, provided that
     * the kanban is still first and its delivery count exceeds a threshold. The threshold is -1 if the kanban is blamed
     * even without a delivery.
     */
    private Action inspectionRequest(Run run, Exit exit, FailureState backoff) {
        boolean isLastAttempt = backoff.head().isPresent() && backoff.headFailures() + 1 >= limits.maxAttempts();
        return new Action.InspectHead(
                desired.key(),
                desired.queue(),
                run.runId(),
                isLastAttempt ? backoff.head().map(Head::id) : Optional.empty(),
                mayFailWithoutKanban(exit) ? deliveriesBeforeRun(backoff.head()) : -1,
                (backoff.headFailures() + 1) + " runs of " + desired.key()
                        + " ended without acknowledging this kanban; the last run " + exit.describe()
                        + exit.lastLinesClause());
    }

    /**
     * Returns the delivery count of the first kanban at the start of the run. The previous inspection counts as one
     * delivery.
     */
    private static long deliveriesBeforeRun(Optional<Head> previousHead) {
        return previousHead.map(head -> head.deliveryCount() + 1).orElse(0L);
    }
}
