package io.aion.broker.reconciler;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceStall;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.InstanceStatus;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One instance as the HTTP API shows it.
 *
 * @param name the name of its microservice
 * @param number the instance number, from 1
 * @param copy the number among the concurrent copies of this instance, from 1. Only a microservice with
 *     {@code multiple} has several
 * @param mode {@code always}, {@code on-demand}, {@code interval} or {@code startup}
 * @param state {@code running}, {@code starting}, {@code waiting}, {@code stopped}, {@code backing-off},
 *     {@code draining}, {@code no-command} or {@code failed}
 * @param reason one sentence that explains the state; empty if it runs normally
 * @param pid its process ID, if known
 * @param up whether its process or container is known to be running
 * @param since when the current run began or the last one ended
 * @param restarts the number of starts after an unrequested exit; counted only in the mode {@code always}
 * @param failures the number of consecutive failed runs; reset when a run succeeds, or lasts clearly longer than the
 *     failed runs
 * @param stuck the details if the instance is stuck; otherwise null. A running instance is stuck if it handles none of
 *     its waiting kanban, or if it is waiting for its remote system
 * @param skipped the number of scheduled starts that were skipped because it was still running
 * @param lastExit how its last run ended
 * @param nextTry the time of the next automatic start, if known
 * @param waiting the number of waiting kanban, including unacknowledged ones; null if it has no queue or RabbitMQ did
 *     not respond
 */
public record InstanceView(
        String name,
        int number,
        int copy,
        String mode,
        String state,
        String reason,
        @Nullable Long pid,
        boolean up,
        @Nullable Instant since,
        int restarts,
        int failures,
        @Nullable StuckView stuck,
        long skipped,
        @Nullable LastExit lastExit,
        @Nullable Instant nextTry,
        @Nullable Integer waiting) {

    /**
     * How a run ended.
     *
     * @param code the exit code; null if unknown
     * @param at when the run ended
     * @param how a description of the exit, for display
     * @param failed whether it ended by itself with an error
     */
    public record LastExit(@Nullable Integer code, Instant at, String how, boolean failed) {
        static @Nullable LastExit of(Optional<Exit> exit) {
            return exit.map(lastExit -> new LastExit(
                            lastExit.code().isPresent()
                                    ? (Integer) lastExit.code().getAsInt()
                                    : null,
                            lastExit.endedAt(),
                            lastExit.describe(),
                            !lastExit.stopRequested() && lastExit.code().orElse(0) != 0))
                    .orElse(null);
        }
    }

    /**
     * The details of a stuck instance.
     *
     * @param since when it last made progress
     * @param kanban the ID of its oldest unfinished kanban; empty if unknown
     * @param flow the flow (the trace ID) of that kanban; empty if unknown
     * @param outage the outage of its remote system, as the instance reports it; empty if there is none
     */
    public record StuckView(Instant since, String kanban, String flow, String outage) {}

    /** Returns a copy with a different reason. */
    public InstanceView withReason(String newReason) {
        return new InstanceView(
                name, number, copy, mode, state, newReason, pid, up, since, restarts, failures, stuck, skipped,
                lastExit, nextTry, waiting);
    }

    /** Creates the view of a status at the given time. */
    public static InstanceView of(InstanceStatus status, Instant now) {
        return new InstanceView(
                status.id().service(),
                status.id().number(),
                status.id().copy(),
                status.mode().apiName(),
                status.state().apiName(),
                status.state().reason(now),
                status.pid().isPresent() ? (Long) status.pid().getAsLong() : null,
                status.isUp(),
                status.since().orElse(null),
                status.restarts(),
                status.failures(),
                status.state() instanceof InstanceState.NotHandling(InstanceStall stuck)
                        ? new StuckView(stuck.since(), stuck.kanbanId(), stuck.flowId(), stuck.outage())
                        : null,
                status.skippedStarts(),
                LastExit.of(status.lastExit()),
                status.state().nextStart().orElse(null),
                status.waitingCount().isPresent()
                        ? (Integer) status.waitingCount().getAsInt()
                        : null);
    }
}
