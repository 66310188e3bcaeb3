package io.aion.status.window;

import io.aion.kanban.Trail;

/**
 * A kanban that AION has delivered to a microservice over a gRPC stream, and that the microservice has not handled yet.
 * The kanban's <em>outputs</em> are the kanban that the microservice sends in response.
 *
 * @param <T> the type of the caller's attachment, such as the delivery to acknowledge
 */
public final class OutstandingKanban<T> {

    /** The object that the caller has attached to this kanban. */
    public final T attachment;
    /** The kanban's ID, flow and origin. */
    public final Trail trail;
    /** When the kanban was written, in microseconds on the caller's clock. */
    public final long writtenAt;

    /** The ID of the stream that the kanban was written to. */
    final long streamId;
    /** The size of the gRPC message. */
    final int sizeBytes;
    /**
     * Whether the microservice has disconnected several times while holding this kanban. Suspects are not delivered
     * together with other kanban.
     */
    final boolean isSuspect;
    /**
     * Whether this is the initial kanban that a microservice can request when it starts. Once it is handled, further
     * outputs begin new flows.
     */
    final boolean isStartKanban;

    /** Whether the transport has sent the kanban. */
    boolean isFlushed;

    int pendingOutputCount;
    /** The number of outputs attributed to this kanban so far. Each output's ID is derived from this count. */
    int outputCount;

    OutstandingKanban(
            long streamId,
            T attachment,
            int sizeBytes,
            Trail trail,
            boolean isSuspect,
            boolean isStartKanban,
            long writtenAt) {
        this.streamId = streamId;
        this.attachment = attachment;
        this.sizeBytes = sizeBytes;
        this.trail = trail;
        this.isSuspect = isSuspect;
        this.isStartKanban = isStartKanban;
        this.writtenAt = writtenAt;
    }

    /** Returns whether an output for this kanban is awaiting RabbitMQ's confirm. */
    boolean hasPendingOutput() {
        return pendingOutputCount > 0;
    }
}
