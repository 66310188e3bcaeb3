package io.aion.broker.instances;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * The status of one instance as it is shown to the operator.
 *
 * @param id the instance
 * @param mode what starts it
 * @param state its state and the reason for it
 * @param pid its process ID, if any
 * @param isUp whether its program is known to be running
 * @param since when the current run began or the last one ended; empty if it never ran
 * @param restarts the number of starts after an unrequested exit; counted only in the mode {@link StartMode#ALWAYS}
 * @param failures the number of consecutive failed runs; reset when a run succeeds, or has lasted at least
 *     {@link InstanceLimits#stableAfter} and twice as long as the longest failed run
 * @param skippedStarts the number of scheduled starts that were skipped because it was still running
 * @param lastExit how its last run ended
 * @param waitingCount the number of waiting kanban; empty if it has no queue or RabbitMQ did not respond
 */
public record InstanceStatus(
        InstanceId id,
        StartMode mode,
        InstanceState state,
        OptionalLong pid,
        boolean isUp,
        Optional<Instant> since,
        int restarts,
        int failures,
        long skippedStarts,
        Optional<Exit> lastExit,
        OptionalInt waitingCount) {

    /** Returns a copy with times converted from the planner's monotonic clock to wall-clock time. */
    public InstanceStatus toWallClock(UnaryOperator<Instant> convert) {
        return new InstanceStatus(
                id,
                mode,
                state.toWallClock(convert),
                pid,
                isUp,
                since.map(convert),
                restarts,
                failures,
                skippedStarts,
                lastExit.map(exit -> exit.withEndTime(convert.apply(exit.endedAt()))),
                waitingCount);
    }

    /** Returns whether the instance has been running for at least the given time. */
    public boolean hasRunFor(Duration duration, Instant now) {
        return state.runs()
                && since.filter(start -> !start.plus(duration).isAfter(now)).isPresent();
    }

    /** Returns the same status with another state and number of waiting kanban. */
    public InstanceStatus withState(InstanceState newState, int newWaitingCount) {
        return new InstanceStatus(
                id,
                mode,
                newState,
                pid,
                isUp,
                since,
                restarts,
                failures,
                skippedStarts,
                lastExit,
                OptionalInt.of(newWaitingCount));
    }
}
