package io.aion.broker.runtime;

import java.io.IOException;
import java.io.OutputStream;

/** The output of an instance, with secrets masked. */
public interface InstanceLog {

    /** Identifies the underlying log, which may be a different one for each run. */
    default String sourceId() {
        return "";
    }

    /**
     * Returns the last lines, oldest first, including an unterminated last line.
     *
     * @param maxLines the maximum number of lines; the result is limited to about 1 MiB, so older lines may be left out
     *     and a very long line may be marked as truncated
     * @throws java.io.UncheckedIOException if the log can't be read
     */
    String lastLines(int maxLines);

    /**
     * Follows the log, starting with the given number of existing lines.
     *
     * @throws java.io.UncheckedIOException if the log can't be read
     */
    LogFollower follow(int maxLines);

    /**
     * Reads the log from a saved position.
     *
     * @param position the position from {@link OutputReader.OutputChunk#endPosition}, or empty to read from the start
     *     of the current file; rotated files are then skipped
     * @throws java.io.UncheckedIOException if the log can't be read
     */
    OutputReader read(String position);

    /** Follows a growing log. Not thread-safe. */
    interface LogFollower extends AutoCloseable {

        /**
         * Copies the output since the last call. An unterminated line is copied once it has stopped growing, except for
         * a suffix that could be the start of a secret.
         *
         * @return whether anything was copied
         */
        boolean copyTo(OutputStream out) throws IOException;

        /** Returns whether this log has ended. The next run may have a different log. */
        default boolean hasEnded() {
            return false;
        }

        @Override
        void close();
    }
}
