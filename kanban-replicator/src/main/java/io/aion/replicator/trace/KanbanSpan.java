package io.aion.replicator.trace;

import io.aion.kanban.BadKanban;
import io.aion.kanban.TraceContext;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.Micros;
import io.aion.topology.Names;
import io.aion.topology.OutputRoutingKey;
import io.aion.topology.TracedRoute;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * The tracing span of a kanban that a microservice has sent. It covers the run of the handler that produced the kanban.
 * Its parent span belongs to that handler's input, the parent kanban. The gap between the two spans is the time in
 * transit. A kanban without a parent has a span of zero length.
 *
 * @param context the trace and span IDs
 * @param trail the kanban's IDs and timestamps
 * @param service the microservice that produced the kanban
 * @param key the connection key, which selects the next microservice. If the sender chose the target queue itself, this
 *     is that queue; see {@link TracedRoute}
 */
record KanbanSpan(TraceContext context, Trail trail, String service, String key) {

    /**
     * Converts a log entry to spans without decoding a kanban's body. A kanban yields one span, and a progress report
     * none. A receipt lists kanban that were handled without an output, and yields one span for each of them.
     */
    static List<KanbanSpan> of(LogEntry entry) {
        if (Names.isProgressKey(entry.routingKey())) {
            return List.of();
        }
        if (Names.isReceiptKey(entry.routingKey())) {
            return ofReceipt(entry);
        }
        Trail trail = entry.trail();
        String key = OutputRoutingKey.parse(entry.routingKey())
                .map(OutputRoutingKey::connectionKey)
                .orElse("");
        // A plain AMQP client does not set the send time, so use the current time instead.
        return List.of(of(trail.sent() == 0 ? trail.withSent(Micros.now(Clock.systemUTC())) : trail, entry, key));
    }

    private static List<KanbanSpan> ofReceipt(LogEntry entry) {
        try {
            return entry.receipt().stream().map(trail -> of(trail, entry, "")).toList();
        } catch (BadKanban e) {
            // The kanban in this receipt can't be identified. The log store keeps the receipt and the error.
            return List.of();
        }
    }

    private static KanbanSpan of(Trail trail, LogEntry entry, String key) {
        Optional<TracedRoute> traced = TracedRoute.parse(entry.exchange(), entry.routingKey());
        if (traced.isPresent()) {
            return new KanbanSpan(
                    TraceContext.of(trail),
                    trail,
                    traced.get().service(),
                    traced.get().target());
        }
        String service = entry.exchange().startsWith(Names.AFTER_PREFIX)
                ? Names.unescape(entry.exchange().substring(Names.AFTER_PREFIX.length()))
                : trail.service();
        return new KanbanSpan(TraceContext.of(trail), trail, service, key);
    }

    /** Returns whether the kanban was produced while handling another one. */
    boolean isFromHandler() {
        // Trail.entered() is when the handler started, and Trail.left() is when the handler returned.
        return trail.entered() > 0;
    }

    /** Returns the start time in epoch microseconds. */
    long startMicros() {
        return isFromHandler() ? trail.entered() : trail.sent();
    }

    /** Returns the end time in epoch microseconds. It is never before the start, even if the clock jumped. */
    long endMicros() {
        return Math.max(startMicros(), isFromHandler() ? trail.left() : trail.sent());
    }
}
