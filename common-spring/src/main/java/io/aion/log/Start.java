package io.aion.log;

import java.time.Instant;

/** Where reading of the log begins. */
public sealed interface Start {

    /** With the oldest entry that RabbitMQ still has. */
    record Oldest() implements Start {}

    /** With what is logged from now on. */
    record Now() implements Start {}

    /**
     * With what was logged since a moment, to the second. RabbitMQ begins with a whole chunk of entries: those of a little
     * earlier may come first.
     */
    record Since(Instant moment) implements Start {}

    /**
     * Behind the last entry that was dealt with.
     *
     * @param madeAnew where to begin if the stream was deleted and made again since: then the position says nothing
     */
    record Behind(Position last, Start madeAnew) implements Start {}
}
