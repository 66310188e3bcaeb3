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
final class RunEvaluator {

    private final DesiredInstance desired;
    private final Backlog backlog;
    private final Optional<HeadInspection> inspection;
    private final boolean othersRunning;
    private final Limits limits;
    private final Instant now;

    RunEvaluator(
            DesiredInstance desired,
            Backlog backlog,
            Optional<HeadInspection> inspection,
            boolean othersRunning,
            Limits limits,
            Instant now) {
        this.desired = desired;
        this.backlog = backlog;
        this.inspection = inspection;
        this.othersRunning = othersRunning;
        this.limits = limits;
        this.now = now;
    }

    Verdict evaluate(Run run, Exit exit, InstancePlannerState memory) {
        return switch (backlog) {
            case Backlog.None _, Backlog.Missing _ -> new Verdict.Failed(Optional.empty(), false);
            // An `always` service restarts without waiting for RabbitMQ. Any other service waits for the counts,
            // because AION needs them to start it on demand anyway.
            case Backlog.Unknown unknown ->
                desired.mode() == Mode.ALWAYS
                        ? new Verdict.Failed(Optional.empty(), false)
                        : new Verdict.Undecided(Optional.empty(), Optional.empty());
            case Backlog.Known known -> evaluate(known, run, exit, memory);
        };
    }

    private Verdict evaluate(Backlog.Known known, Run run, Exit exit, InstancePlannerState memory) {
        if (othersRunning) {
            // Other copies consume the same queue, so its head says nothing about this run.
            return exit.success() || queueShrank(known, run)
                    ? new Verdict.Progressed(Optional.empty())
                    : new Verdict.Failed(Optional.empty(), false);
        }
        FailureState state = memory.backoff;
        Optional<HeadInspection> answer =
                inspection.filter(result -> result.runId().equals(run.runId()));
        if (answer.isPresent()) {
            // Check this before the counts, because an inspection that dead-letters a kanban also shortens the queue.
            return evaluate(answer.get(), exit, state, memory.connected.contains(run.runId()));
        }
        // Give RabbitMQ time to notice the closed connection, and to requeue the run's kanban.
        Instant settled = exit.ended().plus(limits.settle());
        if (known.consumers() > 0 && now.isBefore(settled)) {
            Instant soon = now.plus(limits.look());
            return new Verdict.Undecided(Optional.of(soon.isBefore(settled) ? soon : settled), Optional.empty());
        }
        if (queueShrank(known, run)) {
            return new Verdict.Progressed(Optional.empty());
        }
        if (known.ready() == 0) {
            return new Verdict.Idle();
        }
        if (desired.readyMade() && desired.mode() == Mode.ALWAYS) {
            // A built-in connector dead-letters poison kanban itself, and an inspection could reorder the queue.
            return new Verdict.Failed(Optional.empty(), false);
        }
        return new Verdict.Undecided(Optional.empty(), Optional.of(inspectHead(run, exit, state)));
    }

    private static boolean queueShrank(Backlog.Known known, Run run) {
        return run.waitingAtStart().isPresent()
                && known.ready() < run.waitingAtStart().getAsInt();
    }

    private Verdict evaluate(HeadInspection answer, Exit exit, FailureState state, boolean connected) {
        return switch (answer) {
            case HeadInspection.Empty empty -> new Verdict.Progressed(Optional.empty());
            case HeadInspection.Unanswered unanswered -> new Verdict.Failed(Optional.empty(), false);
            case HeadInspection.Parked parked -> new Verdict.DeadLettered();
            case HeadInspection.Found(String runId, Head head) -> {
                Optional<Head> before = state.head();
                boolean worked = before.isPresent()
                        ? !before.get().id().equals(head.id())
                        // There is no earlier head to compare. If the run was consuming and this head was never
                        // delivered, the run must have acknowledged the kanban that were ahead of it.
                        : connected && head.deliveries() == 0;
                yield worked
                        ? new Verdict.Progressed(Optional.of(head))
                        : new Verdict.Failed(Optional.of(head), isBlamed(exit, head, before, connected));
            }
        };
    }

    /**
     * Returns whether the first kanban may have caused the failure. In a queue that counts no deliveries (the count is
     * -1), the run is assumed to have received the kanban if it was seen consuming.
     */
    private boolean isBlamed(Exit exit, Head head, Optional<Head> before, boolean connected) {
        return !mayFailWithoutKanban(exit)
                || (head.deliveries() < 0 ? connected : head.deliveries() > earlierDeliveries(before));
    }

    /**
     * Returns whether the run may have failed for a reason other than a kanban. That is possible for an {@code always}
     * service, and for a program that could not be executed. In these cases, the first kanban is blamed only if it was
     * delivered to the run. An on-demand run, in contrast, is always started for the first kanban.
     */
    private boolean mayFailWithoutKanban(Exit exit) {
        return desired.mode() == Mode.ALWAYS || !exit.mayHaveRun();
    }

    /**
     * Requests an inspection. On the last attempt, the inspection also dead-letters the suspected kanban, provided that
     * the kanban is still first and its delivery count exceeds a threshold. The threshold is -1 if the kanban is blamed
     * even without a delivery.
     */
    private Action inspectHead(Run run, Exit exit, FailureState state) {
        boolean lastAttempt = state.head().isPresent() && state.headFailures() + 1 >= limits.attempts();
        return new Action.InspectHead(
                desired.key(),
                desired.queue(),
                run.runId(),
                lastAttempt ? state.head().map(Head::id) : Optional.empty(),
                mayFailWithoutKanban(exit) ? earlierDeliveries(state.head()) : -1,
                (state.headFailures() + 1) + " runs of " + desired.key()
                        + " ended without acknowledging it; the last one " + exit.describe()
                        + exit.lastLinesClause());
    }

    /** Returns the delivery count of the first kanban at the start of the run, including the previous inspection. */
    private static long earlierDeliveries(Optional<Head> before) {
        return before.map(head -> head.deliveries() + 1).orElse(0L);
    }
}
