package io.aion.avis.logs.lines;

import java.time.Instant;
import java.util.function.Predicate;

/** A component that keeps copies of log lines, and must delete them when the original lines are erased. */
@FunctionalInterface
public interface LineCopyHolder {

    /**
     * Deletes the copies of erased lines. Must be idempotent.
     *
     * @param isErased tests whether a line, or an excerpt of one, was erased; not thread-safe
     */
    void erase(Predicate<LogLine> isErased);

    /**
     * Called when a person's data is erased. Deletes everything that may be derived from that data, even if it does not
     * contain the person's ID.
     *
     * @param isBeforeRequest tests whether a time precedes the erasure request
     */
    default void erasePerson(Predicate<Instant> isBeforeRequest) {}
}
