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
 * Infers which kanban a gRPC client has handled, because the gRPC API has no acknowledgements. Not thread-safe.
 *
 * <p>A kanban is <em>outstanding</em> from its delivery until it is handled. The ledger tracks the outstanding kanban
 * of one instance across all its receive streams, oldest first. Unless noted otherwise, a method that returns a list
 * returns the kanban that count as handled because of the call. The caller supplies all times, in microseconds.
 *
 * <p>Normally, a kanban counts as handled when RabbitMQ confirms an output for it. Without an output, it counts as
 * handled in two cases. Either its own timeout expires, or the stream has reached its limit of outstanding kanban and
 * no output arrives within the output timeout. See {@link DeliveryLimits}.
 *
 * <p>A <em>suspect</em> is a kanban that may be crashing the microservice. The {@link RedeliveryThrottle} delivers
 * fewer suspects at a time, to narrow down the cause.
 *
 * @param <T> the type of the caller's attachment to each kanban
 */
public final class DeliveryLedger<T> {

    private final String service;
    private final int instanceNumber;
    private final DeliveryLimits limits;
    private final List<OutstandingKanban<T>> outstanding = new ArrayList<>();
    private final SequencedMap<String, PendingOutput<T>> unconfirmedByHash = new LinkedHashMap<>();
    private final RedeliveryThrottle throttle;

    /** Whether the microservice is known to handle some kanban without sending an output. */
    private boolean omitsOutputs;
    /** Whether the microservice has sent an output since it last connected. */
    private boolean hasSentOutput;

    private long lastOutputAt;
    private @Nullable OutstandingKanban<T> lastHandled;

    public DeliveryLedger(String service, int instanceNumber, DeliveryLimits limits) {
        this.service = service;
        this.instanceNumber = instanceNumber;
        this.limits = limits;
        throttle = new RedeliveryThrottle(toMicros(limits.outputTimeout()));
    }

    /** Records a new connection and resets the state of the previous one. */
    public void recordConnect() {
        hasSentOutput = false;
        lastHandled = null;
    }

    /**
     * Returns whether the stream's window has room for a kanban of this size. The window limits the number and total
     * size of the stream's outstanding kanban. An empty window accepts any size.
     */
    public boolean hasRoom(long streamId, int bytes) {
        int count = 0;
        long totalBytes = bytes;
        for (OutstandingKanban<T> kanban : outstanding) {
            if (kanban.streamId == streamId) {
                count++;
                totalBytes += kanban.sizeBytes;
            }
        }
        return count == 0 || (count < limits.maxKanban() && totalBytes <= limits.maxBytes());
    }

    /**
     * Returns whether a kanban may be delivered now. The window must have room, and suspects must not be mixed with
     * other kanban.
     *
     * @param isSuspect whether the microservice has disconnected several times while holding this kanban
     */
    public boolean mayDeliver(long streamId, int bytes, boolean isSuspect, long now) {
        return throttle.mayDeliver(outstanding, streamId, isSuspect, now) && hasRoom(streamId, bytes);
    }

    /**
     * Records that a kanban was written to a stream that {@linkplain #hasRoom has room}.
     *
     * @param bytes the size of the gRPC message
     */
    public OutstandingKanban<T> recordDelivery(
            long streamId, T attachment, int bytes, Trail trail, boolean isSuspect, long now) {
        return add(new OutstandingKanban<>(streamId, attachment, bytes, trail, isSuspect, false, now));
    }

    /**
     * Records that a start kanban was written to a stream. The gateway creates one for a microservice that starts
     * without an input.
     */
    public OutstandingKanban<T> recordStartKanban(long streamId, T attachment, int bytes, Trail trail, long now) {
        return add(new OutstandingKanban<>(streamId, attachment, bytes, trail, false, true, now));
    }

    /** Records that the transport has sent everything written to this stream. */
    public void recordFlush(long streamId) {
        for (OutstandingKanban<T> kanban : outstanding) {
            if (kanban.streamId == streamId) {
                kanban.isFlushed = true;
            }
        }
    }

    /**
     * Tries to make room for a waiting kanban in a full window. The oldest kanban counts as handled if the transport
     * has sent it, and the microservice evidently omits outputs. The ledger assumes omitted outputs if the microservice
     * has omitted them before, or if the output timeout has passed since the last delivery and the last output.
     */
    public List<OutstandingKanban<T>> makeRoom(long streamId, int bytes, long now) {
        Optional<OutstandingKanban<T>> oldest = findOldest(streamId);
        if (hasRoom(streamId, bytes) || oldest.isEmpty() || !oldest.get().isFlushed) {
            return List.of();
        }
        if (!omitsOutputs && now - Math.max(lastWrittenAt(streamId), lastOutputAt) < toMicros(limits.outputTimeout())) {
            return List.of();
        }
        omitsOutputs = true;
        return markHandled(oldest.get());
    }

    /** Removes and returns the kanban that count as handled because their timeout has expired. */
    public List<OutstandingKanban<T>> expire(long now) {
        List<OutstandingKanban<T>> expired = new ArrayList<>();
        for (OutstandingKanban<T> kanban : outstanding) {
            if (kanban.isFlushed && !kanban.hasPendingOutput() && now - kanban.writtenAt >= toMicros(timeout(kanban))) {
                expired.add(kanban);
            }
        }
        for (OutstandingKanban<T> kanban : expired) {
            omitsOutputs = true;
            markHandled(kanban);
        }
        if (expired.stream().anyMatch(kanban -> kanban.isSuspect)) {
            throttle.recordSuspectSurvived();
        }
        return expired;
    }

    /**
     * Returns a kanban's timeout. A suspect blocks all other kanban, so it gets the shorter timeout if the microservice
     * is known to omit outputs.
     */
    private Duration timeout(OutstandingKanban<T> kanban) {
        return omitsOutputs && kanban.isSuspect ? limits.outputTimeout() : limits.handledTimeout();
    }

    /**
     * Records an output and determines its parent. The parent is the oldest outstanding kanban without a pending output
     * (one that awaits RabbitMQ's confirm). If all have a pending output, the parent is the newest. If none is
     * outstanding, the last handled kanban serves as the parent. The output starts a new flow if it has no parent, or
     * if the parent has reached its limit of outputs. The send time is left for the caller to fill in.
     *
     * @param contentHash the hash of the message, used to recognize retries
     * @param newFlowId generates the ID for a new flow
     */
    public PendingOutput<T> recordOutput(String contentHash, Supplier<String> newFlowId, long now) {
        PendingOutput<T> output =
                takeRetriedOutput(contentHash, now).orElseGet(() -> newOutput(contentHash, newFlowId, now));
        if (output.parent() != null) {
            output.parent().pendingOutputCount++;
        }
        return output;
    }

    /** Records that RabbitMQ confirmed an output in time, so that its parent counts as handled. */
    public List<OutstandingKanban<T>> recordConfirm(PendingOutput<T> output, long now) {
        unconfirmedByHash.remove(output.contentHash());
        lastOutputAt = now;
        hasSentOutput = true;
        throttle.recordOutput();
        OutstandingKanban<T> parent = output.parent();
        if (parent == null) {
            return List.of();
        }
        parent.pendingOutputCount--;
        if (!outstanding.contains(parent)) {
            return List.of();
        }
        List<OutstandingKanban<T>> handled = markHandled(parent);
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
    public void recordUnconfirmed(PendingOutput<T> output) {
        if (output.parent() != null) {
            output.parent().pendingOutputCount--;
        }
        unconfirmedByHash.put(output.contentHash(), output);
        if (unconfirmedByHash.size() > limits.maxKanban()) {
            unconfirmedByHash.pollFirstEntry();
        }
    }

    /**
     * Records a terminate request. If the microservice has sent no output since it connected, its first kanban counts
     * as handled, because the last step of a pipeline has no output. The other kanban stay outstanding, and are
     * requeued when their streams end.
     */
    public List<OutstandingKanban<T>> recordTerminate() {
        if (hasSentOutput || outstanding.isEmpty() || !outstanding.getFirst().isFlushed) {
            return List.of();
        }
        return markHandled(outstanding.getFirst());
    }

    /** Records that a stream's client disconnected unexpectedly. Returns the kanban to requeue, oldest first. */
    public List<OutstandingKanban<T>> recordDisconnect(long streamId) {
        List<OutstandingKanban<T>> requeued = recordStreamEnd(streamId);
        if (requeued.stream().anyMatch(kanban -> !kanban.isStartKanban)) {
            throttle.recordDisconnect(lastHandled != null);
        }
        return requeued;
    }

    /** Records that a stream has ended. Returns the kanban to requeue, oldest first. */
    public List<OutstandingKanban<T>> recordStreamEnd(long streamId) {
        List<OutstandingKanban<T>> requeued = outstanding.stream()
                .filter(kanban -> kanban.streamId == streamId)
                .toList();
        outstanding.removeAll(requeued);
        unconfirmedByHash.values().removeIf(output -> output.parent() != null && requeued.contains(output.parent()));
        return requeued;
    }

    /** Returns the number of outstanding kanban. */
    public int outstandingCount() {
        return outstanding.size();
    }

    private OutstandingKanban<T> add(OutstandingKanban<T> kanban) {
        outstanding.add(kanban);
        return kanban;
    }

    private List<OutstandingKanban<T>> markHandled(OutstandingKanban<T> kanban) {
        outstanding.remove(kanban);
        lastHandled = kanban.isStartKanban ? null : kanban;
        return List.of(kanban);
    }

    private Optional<PendingOutput<T>> takeRetriedOutput(String contentHash, long now) {
        PendingOutput<T> output = unconfirmedByHash.remove(contentHash);
        return output != null && now - output.firstSentAt() < toMicros(limits.retryWindow())
                ? Optional.of(output)
                : Optional.empty();
    }

    private PendingOutput<T> newOutput(String contentHash, Supplier<String> newFlowId, long now) {
        OutstandingKanban<T> parent = findParent();
        // The output continues the flow of its parent, or else that of the last handled kanban.
        OutstandingKanban<T> origin = parent == null ? lastHandled : parent;
        if (origin == null || origin.outputCount >= limits.maxOutputsPerKanban()) {
            return new PendingOutput<>(
                    Trail.first(newFlowId.get(), service, instanceNumber, 0), parent, contentHash, now);
        }
        String id = KanbanId.derive(origin.trail.id(), service, instanceNumber, origin.outputCount++);
        // The handler's start is estimated as the delivery or the previous output, whichever is later.
        long handlerStart = Math.min(now, Math.max(origin.writtenAt, lastOutputAt));
        Trail trail = new Trail(
                id,
                origin.trail.flow(),
                List.of(origin.trail.id()),
                service,
                instanceNumber,
                0,
                handlerStart,
                now,
                origin.trail.traceparent());
        return new PendingOutput<>(trail, parent, contentHash, now);
    }

    private @Nullable OutstandingKanban<T> findParent() {
        for (OutstandingKanban<T> kanban : outstanding) {
            if (!kanban.hasPendingOutput()) {
                return kanban;
            }
        }
        return outstanding.isEmpty() ? null : outstanding.getLast();
    }

    private Optional<OutstandingKanban<T>> findOldest(long streamId) {
        return outstanding.stream()
                .filter(kanban -> kanban.streamId == streamId)
                .findFirst();
    }

    private long lastWrittenAt(long streamId) {
        long last = 0;
        for (OutstandingKanban<T> kanban : outstanding) {
            if (kanban.streamId == streamId) {
                last = kanban.writtenAt;
            }
        }
        return last;
    }

    private static long toMicros(Duration duration) {
        return TimeUnit.NANOSECONDS.toMicros(duration.toNanos());
    }
}
