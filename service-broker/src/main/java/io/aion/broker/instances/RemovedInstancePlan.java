package io.aion.broker.instances;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Plans the actions for an instance that was removed from services.yml. The instance keeps running until its queue has
 * been empty for a while. It is never started for leftover kanban (messages). An operator must move those elsewhere
 * with {@code aionctl drain}.
 *
 * <p>The instance is stopped immediately if it is stalled, if an operator runs {@code aionctl drain}, or if its
 * microservice was renamed. After a rename, its kanban move to the queue of the new name.
 */
final class RemovedInstancePlan {

    private RemovedInstancePlan() {}

    static SingleInstanceOutcome plan(
            ObservedInstance observed,
            Optional<String> newName,
            InstancePlannerState plannerState,
            InstanceLimits limits,
            Instant now) {
        List<Run> runs = observed.runs();
        WakeUpTracker wakeUp = new WakeUpTracker(now);
        List<Action> actions = new ArrayList<>();
        List<InstanceStatus> statuses = new ArrayList<>();
        boolean hasQueue = runs.stream().anyMatch(run -> !run.queue().isEmpty());
        Backlog backlog = hasQueue ? observed.backlog() : new Backlog.None();
        String reason = newName.map(name -> "its name is now " + name).orElse("it is no longer in services.yml");
        boolean shouldStop = newName.isPresent()
                || observed.hasIntervention(Intervention.DRAIN)
                || checkDrained(backlog, plannerState, wakeUp, limits, now);
        for (Run run : runs) {
            if (!run.isAlive()) {
                actions.add(new Action.Forget(run.id()));
                continue;
            }
            // An instance that only waits for a remote system, such as a database, does not count as stalled here. It
            // delivers its backlog once that system is back.
            Optional<InstanceStall> activeStall =
                    observed.stallOf(run, now).filter(stall -> stall.outage().isEmpty());
            if ((shouldStop || activeStall.isPresent()) && !run.isStopping()) {
                // Forget which definition has run, so that the instance starts again if it is added back before it has
                // exited.
                plannerState.lastFingerprint = Optional.empty();
                actions.add(new Action.Stop(
                        run.id(),
                        run.runId(),
                        reason
                                + activeStall
                                        .map(stall -> ", and " + stall.describe(now))
                                        .orElse("")));
            }
            OptionalInt waitingCount =
                    backlog instanceof Backlog.Known known ? OptionalInt.of(known.total()) : OptionalInt.empty();
            InstanceState state = run.isStopping()
                    ? new InstanceState.Stopping(reason)
                    : new InstanceState.Draining(describeDrain(backlog, limits));
            statuses.add(new InstanceStatus(
                    run.id(),
                    StartMode.ON_DEMAND,
                    state,
                    run.pid(),
                    run.isUp(),
                    Optional.of(run.startedAt()),
                    plannerState.restarts,
                    0,
                    plannerState.skippedStarts,
                    plannerState.lastExit,
                    waitingCount));
        }
        return new SingleInstanceOutcome(actions, plannerState, statuses, wakeUp.earliest(), false);
    }

    /**
     * Returns whether there is no queue, or the queue has been empty for long enough. Also records since when the queue
     * has been empty, and schedules a wake-up for the end of that period.
     */
    private static boolean checkDrained(
            Backlog backlog,
            InstancePlannerState plannerState,
            WakeUpTracker wakeUp,
            InstanceLimits limits,
            Instant now) {
        return switch (backlog) {
            case Backlog.None none -> true;
            case Backlog.Missing missing -> true;
            case Backlog.Unknown unknown -> {
                plannerState.emptySince = Optional.empty();
                yield false;
            }
            case Backlog.Known known -> {
                // RabbitMQ also reports "no kanban, no consumer" for a queue that does not respond. Trust the counts
                // only if the queue has a consumer or has statistics. A queue without statistics reports -1 as its
                // unacknowledged count.
                boolean hasReliableCounts = known.unacked() >= 0 || known.consumers() > 0;
                if (known.ready() > 0 || known.unacked() > 0 || !hasReliableCounts) {
                    plannerState.emptySince = Optional.empty();
                    yield false;
                }
                Instant since = plannerState.emptySince.orElse(now);
                plannerState.emptySince = Optional.of(since);
                yield wakeUp.isDue(since.plus(limits.drainQuietPeriod()));
            }
        };
    }

    private static String describeDrain(Backlog backlog, InstanceLimits limits) {
        return switch (backlog) {
            case Backlog.None none -> "it has no queue and is stopping";
            case Backlog.Missing missing -> "its queue no longer exists and it is stopping";
            case Backlog.Unknown unknown -> "could not read the length of its queue from RabbitMQ";
            case Backlog.Known known ->
                known.ready() > 0
                        ? known.total() + " kanban are still in its queue"
                        : known.unacked() > 0
                                ? "it is still handling " + known.unacked() + " kanban"
                                : "it stops when no kanban has arrived for "
                                        + Exit.formatDuration(limits.drainQuietPeriod());
        };
    }
}
