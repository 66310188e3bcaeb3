package io.aion.log;

import java.time.Instant;

/** The point at which reading of the log starts. */
public sealed interface LogStart {

    /** Starts with the oldest entry that RabbitMQ still has. */
    record Oldest() implements LogStart {}

    /** Starts with the next new entry. */
    record Now() implements LogStart {}

    /**
     * Starts at a time, with a precision of one second. RabbitMQ delivers whole chunks, so slightly older entries may
     * come first.
     */
    record Since(Instant time) implements LogStart {}

    /**
     * Starts after the last processed entry.
     *
     * @param fallback where to start instead if the stream has been recreated
     */
    record After(LogPosition last, LogStart fallback) implements LogStart {}
}
