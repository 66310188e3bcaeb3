package io.aion.broker.instances;

import io.aion.topology.StuckQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A stall that the status-kanban service has detected: an instance handles none of its waiting kanban, or waits for its
 * remote system, such as a PLC or a database.
 *
 * @param since when the instance last handled a kanban or reported progress, or when the first kanban arrived
 * @param timeLimit how long the instance may take for one kanban
 * @param waitingCount the number of kanban in its queue, including {@code unackedCount}
 * @param unackedCount the number of kanban that it has received but not acknowledged
 * @param kanbanId the ID of the oldest kanban, or empty if unknown
 * @param flowId the flow of that kanban, or empty if unknown
 * @param outage the instance's own description of why it can't work, or empty
 */
public record InstanceStall(
        Instant since,
        Duration timeLimit,
        long waitingCount,
        long unackedCount,
        String kanbanId,
        String flowId,
        String outage) {

    /** Converts a current report from status-kanban. */
    public static InstanceStall of(StuckQueue queue, Instant now) {
        return new InstanceStall(
                now.minusMillis(queue.idleMs()),
                Duration.ofMillis(queue.limitMs()),
                queue.waiting(),
                queue.held(),
                queue.kanban(),
                queue.flow(),
                queue.outage());
    }

    /**
     * Returns the stall as it applies to a run, counted from the run's start at the earliest. Returns empty if the run
     * is not up, or has not yet exceeded the time limit.
     */
    Optional<InstanceStall> forRun(Run run, Instant now) {
        Instant stalledSince = run.startedAt().isAfter(since) ? run.startedAt() : since;
        return run.isUp() && !stalledSince.plus(timeLimit).isAfter(now)
                ? Optional.of(withSince(stalledSince))
                : Optional.empty();
    }

    InstanceStall withSince(Instant newSince) {
        return new InstanceStall(newSince, timeLimit, waitingCount, unackedCount, kanbanId, flowId, outage);
    }

    String describe(Instant now) {
        // A rule (a microservice that runs inside AION) reports a complete description, which starts with this prefix.
        if (outage.startsWith(StuckQueue.CANNOT_JUDGE_PREFIX)) {
            return "can't evaluate its input: " + outage.substring(StuckQueue.CANNOT_JUDGE_PREFIX.length());
        }
        if (!outage.isEmpty()) {
            return "has waited for its remote system for " + Exit.formatDuration(Duration.between(since, now)) + ": "
                    + outage;
        }
        String detail = unackedCount == 0
                ? "it has not fetched any of them"
                : kanbanId.isEmpty()
                        ? "it has fetched " + unackedCount + " of them without acknowledging"
                        : "it has not acknowledged kanban " + kanbanId;
        return "has handled nothing for " + Exit.formatDuration(Duration.between(since, now)) + " while " + waitingCount
                + (waitingCount == 1 ? " kanban waits; " : " kanban wait; ") + detail;
    }
}
