package io.aion.system;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;

/**
 * Counts the lines of a growing file. Reads only the new part, because a long test writes hundreds of thousands of
 * lines.
 */
final class Progress {

    /**
     * The general timeout of the system tests. Recovery takes much less, even on a machine that is ten times slower.
     */
    static final Duration LIMIT = Duration.ofSeconds(90);

    private final Path file;
    private long read;
    private int lines;

    Progress(Path file) {
        this.file = file;
    }

    /** Returns the current number of lines. */
    int lines() {
        if (!Files.exists(file)) {
            return 0;
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(read);
            byte[] more = new byte[Math.toIntExact(in.length() - read)];
            in.readFully(more);
            read += more.length;
            for (byte b : more) {
                lines += b == '\n' ? 1 : 0;
            }
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for this many lines. On a timeout, the failure includes the last output of {@code who}. */
    void await(int wanted, Part who) {
        try {
            Awaitility.await(file + " to have " + wanted + " lines")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> lines() >= wanted);
        } catch (RuntimeException e) {
            throw new AssertionError(e.getMessage() + " It has " + lines() + "; " + who.tail(), e);
        }
    }
}
