package io.aion.log;

import java.io.IOException;
import java.util.List;

/** What is done with the entries of the log. {@link LogFollower} makes all calls from one thread, one after the other. */
public interface LogHandler {

    /**
     * Where to begin. Asked before each attempt, so that it is also where reading goes on after an interruption.
     *
     * @throws IOException something that the handler needs does not answer, the message says what; asked again after a pause
     */
    Start start() throws IOException;

    /**
     * The log is open.
     *
     * @param missed entries between the position and the first one that RabbitMQ still had; 0 but for {@link Start.Behind}
     */
    default void opened(long missed) {}

    /** The stream was deleted and made again since the position of {@link Start.Behind}: what it had until then may not have been read. */
    default void madeAnew() {}

    /**
     * Nothing has come for a moment.
     *
     * @throws IOException as for {@link #handle}
     */
    default void idle() throws IOException {}

    /**
     * Deals with the next entries, at least one, in their order.
     *
     * @throws IOException as for {@link #start}; the log is then read again from there
     */
    void handle(List<LogEntry> entries) throws IOException;

    /** Whether it wants a {@link io.aion.messaging.message.LogBatch} as one entry, rather than its kanban. */
    default boolean takesBatchesWhole() {
        return false;
    }

    /** An attempt has failed; another one follows after a pause. {@link LogFollower#state} says why. */
    default void interrupted() {}

    /** The follower has ended, by {@link LogFollower#close} or by an error. No further call comes. */
    default void stopped() {}
}
