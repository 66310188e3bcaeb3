package io.aion.avis.logs.lines;

import java.time.Instant;
import java.util.function.Predicate;

/** Parts of lines that are kept beside the logs, and have to go with them. */
@FunctionalInterface
public interface LineCopies {

    /**
     * Forgets what it has of erased lines. Done twice, it is done once.
     *
     * @param goes says of a line, or of a part of one, whether it was erased; for one thread
     */
    void erase(Predicate<LogLine> goes);

    /**
     * A person is erased. Forgets what may have been made from their data, though it does not name them.
     *
     * @param earlier says of a time whether it was before the request
     */
    default void erasePerson(Predicate<Instant> earlier) {}
}
