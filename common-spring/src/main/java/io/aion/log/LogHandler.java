package io.aion.log;

import java.io.IOException;
import java.util.List;

/** Processes the entries of the kanban log. {@link LogFollower} makes all calls from one thread. */
public interface LogHandler {

    /**
     * Returns where to start reading. Called before each attempt, including each retry.
     *
     * @throws IOException if a dependency is unavailable. The call is retried with backoff
     */
    LogStart startPoint() throws IOException;

    /**
     * Called when the log has been opened.
     *
     * @param missedCount the number of entries that RabbitMQ dropped after the stored position; nonzero only for
     *     {@link LogStart.After}
     */
    default void onOpened(long missedCount) {}

    /**
     * Called if the stream was deleted and recreated after the position of {@link LogStart.After} was stored. Entries may
     * have been lost.
     */
    default void onRecreated() {}

    /**
     * Called when a poll returns no entries.
     *
     * @throws IOException as for {@link #handle}
     */
    default void onIdle() throws IOException {}

    /**
     * Processes one or more entries, in log order.
     *
     * @throws IOException if a dependency is unavailable. Reading then restarts from {@link #startPoint}
     */
    void handle(List<LogEntry> entries) throws IOException;

    /** Returns whether to receive a {@link io.aion.messaging.message.LogBatch} as one entry instead of unpacked. */
    default boolean acceptsPackedBatches() {
        return false;
    }

    /** Called after a failure, before the retry. {@link LogFollower#state} has the reason. */
    default void onFailure() {}

    /** Called last, when the follower has been closed or has died. */
    default void onStopped() {}
}
