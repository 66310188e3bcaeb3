package io.aion.kanban;

import java.time.Clock;
import java.time.Instant;
import java.util.List;

/**
 * The identity, origin and timing of a kanban, carried in its AMQP properties and headers. Times are epoch
 * microseconds, or 0 if absent.
 *
 * @param id the kanban's ID, which stays the same when it is resent
 * @param flow the ID of the flow's first kanban
 * @param parents the IDs of up to {@link #MAX_PARENTS} input kanban; the first determines the flow
 * @param service the microservice that produced the kanban; empty if unknown
 * @param number the instance number, from 1; 0 if unknown
 * @param sent the send time: when the kanban was first published
 * @param entered the start time of the handler that produced the kanban; 0 for the first kanban of a flow
 * @param left the end time of that handler; 0 for the first kanban of a flow
 * @param traceparent the W3C trace context; empty if absent
 */
public record Trail(
        String id,
        String flow,
        List<String> parents,
        String service,
        int number,
        long sent,
        long entered,
        long left,
        String traceparent) {

    /** The maximum number of parents, which keeps the header small and a trace readable. */
    public static final int MAX_PARENTS = 16;

    public Trail {
        if (parents.size() > MAX_PARENTS) {
            throw new IllegalArgumentException(
                    "a kanban can have at most " + MAX_PARENTS + " parents (input kanban that it was made from), not "
                            + parents.size() + ". Combine fewer input kanban into one output");
        }
        parents = List.copyOf(parents);
    }

    /** Returns the trail of a kanban that starts a new flow. */
    public static Trail first(String id, String service, int number, long sentMicros) {
        return new Trail(id, id, List.of(), service, number, sentMicros, 0, 0, "");
    }

    /** Returns the kanban's event time: the start of its flow, or else its send time, or else the current time. */
    public Instant time(Clock clock) {
        return Instant.ofEpochMilli(
                KanbanId.timestampMillis(flow).orElseGet(() -> sent > 0 ? sent / 1000 : clock.millis()));
    }

    /** Returns a copy with the given send time. */
    public Trail withSent(long micros) {
        return new Trail(id, flow, parents, service, number, micros, entered, left, traceparent);
    }
}
