package io.aion.status.window;

import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Infers which kanban a gRPC client has handled, because that API has no acknowledgements. It tracks the outstanding
 * (delivered but unhandled) kanban of one instance across all its receive streams, oldest first. Unless noted, methods
 * that record an event return the kanban that count as handled as a result. The caller supplies all times, in
 * microseconds. Not thread-safe.
 *
 * <p>Normally, a kanban counts as handled when RabbitMQ confirms an output for it. Without an output, it counts as
 * handled in two cases: after a timeout, or when the stream has reached its limit of outstanding kanban and no output
 * arrives within the output timeout (see {@link DeliveryLimits}).
 *
 * <p>A <em>suspect</em> is a kanban that may be crashing the microservice. The throttle then delivers fewer kanban at a
 * time, to narrow down the cause.
 *
 * @param <T> the type of the caller's attachment to each kanban
 */
public final class DeliveryLedger<T> {

    private final String service;
    private final int number;
    private final DeliveryLimits limits;
    private final List<OutstandingKanban<T>> outstanding = new ArrayList<>();
    private final SequencedMap<String, PendingOutput<T>> unconfirmed = new LinkedHashMap<>();
    private final CrashWindow throttle;

    /** Whether the microservice is known to handle some kanban without sending an output. */
    private boolean omitsOutputs;
    /** Whether the microservice has sent an output since it last connected. */
    private boolean hasOutput;

    private long lastOutputAt;
    private @Nullable OutstandingKanban<T> lastHandled;

    public DeliveryLedger(String service, int number, DeliveryLimits limits) {
        this.service = service;
        this.number = number;
        this.limits = limits;
        throttle = new CrashWindow(micros(limits.patience()));
    }

    /** Records a new connection and resets the state of the previous one. */
    public void connected() {
        hasOutput = false;
        lastHandled = null;
    }

    /**
     * Returns whether the stream's window, the limit on the number and size of its outstanding kanban, has room for one
     * of this size. An empty window takes any size.
     */
    public boolean hasRoom(long stream, int bytes) {
        int count = 0;
        long held = bytes;
        for (OutstandingKanban<T> kanban : outstanding) {
            if (kanban.stream == stream) {
                count++;
                held += kanban.bytes;
            }
        }
        return count == 0 || (count < limits.size() && held <= limits.bytes());
    }

    /**
     * Returns whether a kanban may be delivered now. The window must have room, and suspects must not be mixed with
     * other kanban.
     *
     * @param suspect whether the microservice has disconnected several times while holding this kanban
     */
    public boolean mayDeliver(long stream, int bytes, boolean suspect, long now) {
        return throttle.allows(outstanding, stream, suspect, now) && hasRoom(stream, bytes);
    }

    /**
     * Records that a kanban was written to a stream that {@linkplain #hasRoom has room}.
     *
     * @param bytes the size of the gRPC message
     */
    public OutstandingKanban<T> delivered(long stream, T item, int bytes, Trail trail, boolean suspect, long now) {
        return add(new OutstandingKanban<>(stream, item, bytes, trail, suspect, false, now));
    }

    /**
     * Records that a start kanban was written to a stream. The gateway creates one for a microservice that starts
     * without an input.
     */
    public OutstandingKanban<T> started(long stream, T item, int bytes, Trail trail, long now) {
        return add(new OutstandingKanban<>(stream, item, bytes, trail, false, true, now));
    }

    /** Records that the transport has sent everything written to this stream. */
    public void flushed(long stream) {
        for (OutstandingKanban<T> kanban : outstanding) {
            if (kanban.stream == stream) {
                kanban.flushed = true;
            }
        }
    }

    /**
     * Tries to make room for a waiting kanban in a full window. The oldest kanban counts as handled if the transport
     * has sent it, and the microservice evidently omits outputs. That is assumed if it has omitted them before, or if
     * the output timeout has passed since the last delivery and the last output.
     */
    public List<OutstandingKanban<T>> makeRoom(long stream, int bytes, long now) {
        Optional<OutstandingKanban<T>> oldest = oldest(stream);
        if (hasRoom(stream, bytes) || oldest.isEmpty() || !oldest.get().flushed) {
            return List.of();
        }
        if (!omitsOutputs && now - Math.max(lastWritten(stream), lastOutputAt) < micros(limits.patience())) {
            return List.of();
        }
        omitsOutputs = true;
        return handled(oldest.get());
    }

    /** Removes and returns the kanban that count as handled because their timeout has expired. */
    public List<OutstandingKanban<T>> expire(long now) {
        List<OutstandingKanban<T>> expired = new ArrayList<>();
        for (OutstandingKanban<T> kanban : outstanding) {
            if (kanban.flushed && !kanban.hasPendingOutput() && now - kanban.written >= micros(timeout(kanban))) {
                expired.add(kanban);
            }
        }
        for (OutstandingKanban<T> kanban : expired) {
            omitsOutputs = true;
            handled(kanban);
        }
        if (expired.stream().anyMatch(one -> one.suspect)) {
            throttle.survived();
        }
        return expired;
    }

    /**
     * Returns a kanban's timeout. A suspect blocks all other kanban, so it gets the shorter timeout if the microservice
     * is known to omit outputs.
     */
    private Duration timeout(OutstandingKanban<T> kanban) {
        return omitsOutputs && kanban.suspect ? limits.patience() : limits.handledAfter();
    }

    /**
     * Records an output and determines its parent. The parent is the oldest outstanding kanban without a pending
     * output, or else the newest outstanding one, or else the last handled one. The output starts a new flow if it has
     * no parent, or if the parent has reached its limit of outputs. The send time is left for the caller to fill in.
     *
     * @param content the hash of the message, used to recognize retries
     * @param firstId generates the ID for a new flow
     */
    public PendingOutput<T> output(String content, Supplier<String> firstId, long now) {
        PendingOutput<T> output = findRetry(content, now).orElseGet(() -> newOutput(content, firstId, now));
        if (output.parent() != null) {
            output.parent().pendingOutputs++;
        }
        return output;
    }

    /** Records that RabbitMQ confirmed an output in time, so that its parent counts as handled. */
    public List<OutstandingKanban<T>> confirmed(PendingOutput<T> output, long now) {
        unconfirmed.remove(output.content());
        lastOutputAt = now;
        hasOutput = true;
        throttle.outputSent();
        OutstandingKanban<T> parent = output.parent();
        if (parent == null) {
            return List.of();
        }
        parent.pendingOutputs--;
        if (!outstanding.contains(parent)) {
            return List.of();
        }
        List<OutstandingKanban<T>> handled = handled(parent);
        // No kanban is left unanswered, so assume again that each gets an output.
        if (outstanding.isEmpty()) {
            omitsOutputs = false;
        }
        return handled;
    }

    /**
     * Records that an output was not confirmed in time. If the microservice retries with the same content, the output
     * keeps its ID.
     */
    public void unconfirmed(PendingOutput<T> output) {
        if (output.parent() != null) {
            output.parent().pendingOutputs--;
        }
        unconfirmed.put(output.content(), output);
        if (unconfirmed.size() > limits.size()) {
            unconfirmed.pollFirstEntry();
        }
    }

    /**
     * Records a terminate request. If the microservice has sent no output since it connected, its first kanban counts
     * as handled, because the last step of a pipeline has no output. The other kanban stay outstanding, and are
     * requeued when their streams end.
     */
    public List<OutstandingKanban<T>> terminated() {
        if (hasOutput || outstanding.isEmpty() || !outstanding.getFirst().flushed) {
            return List.of();
        }
        return handled(outstanding.getFirst());
    }

    /** Records that a stream's client disconnected unexpectedly. Returns the kanban to requeue, oldest first. */
    public List<OutstandingKanban<T>> disconnected(long stream) {
        List<OutstandingKanban<T>> requeued = ended(stream);
        if (requeued.stream().anyMatch(kanban -> !kanban.isStart)) {
            throttle.disconnected(lastHandled != null);
        }
        return requeued;
    }

    /** Records that a stream has ended. Returns the kanban to requeue, oldest first. */
    public List<OutstandingKanban<T>> ended(long stream) {
        List<OutstandingKanban<T>> requeued =
                outstanding.stream().filter(kanban -> kanban.stream == stream).toList();
        outstanding.removeAll(requeued);
        unconfirmed.values().removeIf(output -> output.parent() != null && requeued.contains(output.parent()));
        return requeued;
    }

    /** Returns the number of outstanding kanban. */
    public int size() {
        return outstanding.size();
    }

    private OutstandingKanban<T> add(OutstandingKanban<T> kanban) {
        outstanding.add(kanban);
        return kanban;
    }

    private List<OutstandingKanban<T>> handled(OutstandingKanban<T> kanban) {
        outstanding.remove(kanban);
        lastHandled = kanban.isStart ? null : kanban;
        return List.of(kanban);
    }

    private Optional<PendingOutput<T>> findRetry(String content, long now) {
        PendingOutput<T> output = unconfirmed.remove(content);
        return output != null && now - output.begun() < micros(limits.resendWithin())
                ? Optional.of(output)
                : Optional.empty();
    }

    private PendingOutput<T> newOutput(String content, Supplier<String> firstId, long now) {
        OutstandingKanban<T> parent = parent();
        OutstandingKanban<T> origin = parent == null ? lastHandled : parent;
        if (origin == null || origin.outputCount >= limits.outputs()) {
            return new PendingOutput<>(Trail.first(firstId.get(), service, number, 0), parent, content, now);
        }
        String id = KanbanId.derive(origin.trail.id(), service, number, origin.outputCount++);
        // The handler's start is estimated as the delivery or the previous output, whichever is later.
        long entered = Math.min(now, Math.max(origin.written, lastOutputAt));
        Trail trail = new Trail(
                id,
                origin.trail.flow(),
                List.of(origin.trail.id()),
                service,
                number,
                0,
                entered,
                now,
                origin.trail.traceparent());
        return new PendingOutput<>(trail, parent, content, now);
    }

    private @Nullable OutstandingKanban<T> parent() {
        for (OutstandingKanban<T> kanban : outstanding) {
            if (!kanban.hasPendingOutput()) {
                return kanban;
            }
        }
        return outstanding.isEmpty() ? null : outstanding.getLast();
    }

    private Optional<OutstandingKanban<T>> oldest(long stream) {
        return outstanding.stream().filter(kanban -> kanban.stream == stream).findFirst();
    }

    private long lastWritten(long stream) {
        long last = 0;
        for (OutstandingKanban<T> kanban : outstanding) {
            if (kanban.stream == stream) {
                last = kanban.written;
            }
        }
        return last;
    }

    private static long micros(Duration duration) {
        return TimeUnit.NANOSECONDS.toMicros(duration.toNanos());
    }
}
