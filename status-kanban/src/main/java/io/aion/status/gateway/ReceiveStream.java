package io.aion.status.gateway;

import io.aion.kanban.KanbanCodec;
import io.aion.kanbanpb.StatusKanban;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Holds the gRPC stream on which a microservice (the client) receives its kanban, and the kanban waiting to be written
 * to that stream. Guarded by the lock of its {@link InstanceSession}.
 */
final class ReceiveStream {

    /**
     * A waiting kanban, with its serialized size and whether it is suspected of crashing the microservice.
     *
     * @param cachedMessage the gRPC message. The reference is weak to save memory: the object takes many times its serialized
     *     size, and all prefetched kanban may be waiting at once
     */
    record QueuedDelivery(
            Delivery delivery, WeakReference<StatusKanban> cachedMessage, int sizeBytes, boolean isSuspect) {
        StatusKanban message() {
            StatusKanban message = cachedMessage.get();
            return message == null ? messageOf(delivery) : message;
        }

        static StatusKanban messageOf(Delivery delivery) {
            return UnknownFields.restore(KanbanCodec.toProto(delivery.kanban()), delivery.unknownFields());
        }
    }

    final long id;
    final Deque<QueuedDelivery> waitingDeliveries = new ArrayDeque<>();
    private final ServerCallStreamObserver<StatusKanban> observer;
    private @Nullable KanbanReader reader;
    private boolean ended;
    private volatile boolean isClientAwaitingEnd;

    ReceiveStream(long id, ServerCallStreamObserver<StatusKanban> observer) {
        this.id = id;
        this.observer = observer;
    }

    boolean hasEnded() {
        return ended;
    }

    /**
     * Returns whether the transport has sent everything written so far. The ready threshold is one byte, so
     * {@code isReady} means exactly that.
     */
    boolean isFlushed() {
        return observer.isReady();
    }

    void write(StatusKanban message) {
        observer.onNext(message);
    }

    /** Attaches the queue's reader. The caller must close it if the stream has ended in the meantime. */
    void setReader(KanbanReader openedReader) {
        reader = openedReader;
    }

    /**
     * Records that the client has reported its own failure, but stays connected until the stream ends. A later call of
     * {@link #end} with a {@code null} status then completes the stream normally.
     */
    void markClientAwaitingEnd() {
        isClientAwaitingEnd = true;
    }

    /**
     * Ends the stream and returns its reader.
     *
     * @param requestedStatus the status for the client, or {@code null} if the client has disconnected or reported a failure
     */
    @Nullable
    KanbanReader end(@Nullable Status requestedStatus) {
        Status status = requestedStatus == null && isClientAwaitingEnd ? Status.OK : requestedStatus;
        ended = true;
        waitingDeliveries.clear();
        if (status != null && !observer.isCancelled()) {
            if (status.isOk()) {
                observer.onCompleted();
            } else {
                observer.onError(status.asRuntimeException());
            }
        }
        return reader;
    }

    /** Closes the reader and requeues its unacknowledged kanban immediately, since no client is left to handle them. */
    static void closeAndRequeue(@Nullable KanbanReader reader) {
        if (reader != null) {
            reader.closeAsync();
        }
    }
}
