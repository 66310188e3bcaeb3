package io.aion.status.window;

import java.util.List;

/**
 * Throttles redelivery to a microservice that has disconnected. After an ordinary restart, the microservice immediately
 * gets the usual number of kanban (messages) at a time. If a kanban may be causing crashes, the microservice gets fewer
 * at a time, so that the next crash narrows down the cause.
 *
 * <p>A kanban is <em>outstanding</em> from its delivery on one of the microservice's gRPC streams until it is handled.
 */
final class RedeliveryThrottle {

    private final long survivalMicros;

    /**
     * Whether to deliver one kanban at a time. That is the case if the microservice disconnected before handling any
     * kanban, because the first one may have crashed it.
     */
    private boolean deliversOneAtATime;
    /**
     * The number of suspects (kanban that may have caused a crash) that may be outstanding at once. It doubles whenever
     * the microservice survives a suspect without sending an output, so that suspects don't hold up the queue.
     */
    private int maxSuspects = 1;

    /**
     * Creates the throttle.
     *
     * @param survivalMicros the time after a delivery at which the kanban is considered harmless, if the microservice
     *     is still connected
     */
    RedeliveryThrottle(long survivalMicros) {
        this.survivalMicros = survivalMicros;
    }

    /**
     * Records that the microservice disconnected with unhandled kanban.
     *
     * @param hasHandledAny whether it had handled any kanban since it connected
     */
    void recordDisconnect(boolean hasHandledAny) {
        deliversOneAtATime = !hasHandledAny;
        maxSuspects = 1;
    }

    /**
     * Records an output, and stops delivering one kanban at a time. That precaution is not needed for a microservice
     * that sends outputs: its outputs show how far it got, so a crash points to the oldest outstanding kanban.
     */
    void recordOutput() {
        deliversOneAtATime = false;
    }

    /** Records that the microservice survived a suspect without sending an output. */
    void recordSuspectSurvived() {
        // The cap only prevents an overflow.
        maxSuspects = Math.min(2 * maxSuspects, 1 << 16);
    }

    /**
     * Returns whether another kanban may be delivered on a stream.
     *
     * @param outstanding all outstanding kanban, oldest first
     * @param streamId the ID of the gRPC stream
     * @param isSuspect whether the microservice has disconnected several times while holding the next kanban
     * @param now the current time in microseconds
     */
    boolean mayDeliver(List<? extends OutstandingKanban<?>> outstanding, long streamId, boolean isSuspect, long now) {
        int outstandingCount = 0;
        for (OutstandingKanban<?> kanban : outstanding) {
            // A start kanban, which a microservice can request at startup, does not count. It does not come from the
            // queue.
            if (kanban.streamId == streamId && !kanban.isStartKanban) {
                if (now - kanban.writtenAt >= survivalMicros) {
                    deliversOneAtATime = false;
                }
                // Deliver one at a time until the microservice has survived a kanban, and never mix suspects with other
                // kanban.
                if (deliversOneAtATime || isSuspect != kanban.isSuspect) {
                    return false;
                }
                outstandingCount++;
            }
        }
        return !isSuspect || outstandingCount < maxSuspects;
    }
}
