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

/** One open receive stream and what waits to be written to it. Guarded by the lock of its {@link InstanceGate}. */
final class ReceiveStream {

    /**
     * A kanban, its size on the wire, and whether the microservice may be dying of it.
     *
     * @param built its message. Weak, because it takes many times its size, and a whole prefetch may wait
     */
    record Next(Delivery delivery, WeakReference<StatusKanban> built, int bytes, boolean suspect) {
        StatusKanban message() {
            StatusKanban message = built.get();
            return message == null ? messageOf(delivery) : message;
        }

        static StatusKanban messageOf(Delivery delivery) {
            return UnknownFields.with(KanbanCodec.toProto(delivery.kanban()), delivery.unknown());
        }
    }

    final long id;
    final Deque<Next> waiting = new ArrayDeque<>();
    private final ServerCallStreamObserver<StatusKanban> observer;
    private @Nullable KanbanReader reader;
    private boolean ended;
    private volatile boolean awaitsEnd;

    ReceiveStream(long id, ServerCallStreamObserver<StatusKanban> observer) {
        this.id = id;
        this.observer = observer;
    }

    boolean ended() {
        return ended;
    }

    /**
     * Whether the transport has taken all that was written. The server sets the threshold to one byte, so that being ready
     * means just that.
     */
    boolean taken() {
        return observer.isReady();
    }

    void write(StatusKanban message) {
        observer.onNext(message);
    }

    /** The reader of its queue; closed at once where the stream has ended meanwhile. */
    void readBy(KanbanReader opened) {
        reader = opened;
    }

    /** Its client is as good as gone, but waits for the end of the stream. */
    void clientAwaitsEnd() {
        awaitsEnd = true;
    }

    /** @param reason what its client is told; {@code null} where the client is gone */
    @Nullable
    KanbanReader end(@Nullable Status reason) {
        Status status = reason == null && awaitsEnd ? Status.OK : reason;
        ended = true;
        waiting.clear();
        if (status != null && !observer.isCancelled()) {
            if (status.isOk()) {
                observer.onCompleted();
            } else {
                observer.onError(status.asRuntimeException());
            }
        }
        return reader;
    }

    /** What is not settled goes back now: nobody is left to settle it. */
    static void giveBack(@Nullable KanbanReader reader) {
        if (reader != null) {
            reader.abandon();
        }
    }
}
