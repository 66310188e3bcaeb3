package io.aion.broker.runtime;

import java.io.IOException;
import java.util.Optional;

/**
 * Reads the output of an instance in chunks of lines, with positions from which a later reader can resume. Not
 * thread-safe.
 */
public interface OutputReader extends AutoCloseable {

    /**
     * A chunk of output with secrets masked.
     *
     * @param endPosition the position after this chunk
     * @param printedAtMillis when it was printed, in epoch milliseconds; 0 if unknown
     * @param text complete lines with their terminators, or part of a very long line
     */
    record OutputChunk(String endPosition, long printedAtMillis, String text) {}

    /** Returns the next chunk, or empty if there is no new output. */
    Optional<OutputChunk> next() throws IOException;

    /** Returns whether the output has ended, at least until the instance runs again. */
    boolean hasEnded();

    @Override
    void close();
}
