package io.aion.sweeper.sweep;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The result of a sweep, which is one pass that deletes old files.
 *
 * @param at the start time
 * @param cause the trigger
 * @param files number of deleted files
 * @param bytes total size of the deleted files
 * @param millis the duration in milliseconds
 * @param failed number of files and folders that could not be deleted or read
 * @param troubles the messages of the first few failures
 */
public record SweepResult(
        Instant at, Cause cause, long files, long bytes, long millis, long failed, List<String> troubles) {

    /** The trigger of a sweep. */
    public enum Cause {
        /** A disk was full. */
        full,
        /** A rule was due. */
        rule,
        /** A user or program requested the sweep. */
        asked
    }

    public SweepResult {
        at = at.truncatedTo(ChronoUnit.MILLIS);
        troubles = List.copyOf(troubles);
    }

    boolean belongsInHistory() {
        return files > 0 || cause == Cause.asked;
    }

    /** Formats a line for the history file. Omits the failure messages, because they contain file names. */
    String toLine() {
        return String.join(
                "\t",
                at.toString(),
                cause.name(),
                Long.toString(files),
                Long.toString(bytes),
                Long.toString(millis),
                Long.toString(failed));
    }

    static Optional<SweepResult> parseLine(String line) {
        String[] parts = line.split("\t");
        try {
            return Optional.of(new SweepResult(
                    Instant.parse(parts[0]),
                    Cause.valueOf(parts[1]),
                    Long.parseLong(parts[2]),
                    Long.parseLong(parts[3]),
                    Long.parseLong(parts[4]),
                    Long.parseLong(parts[5]),
                    List.of()));
        } catch (RuntimeException e) {
            return Optional.empty(); // The line is corrupt or from another version.
        }
    }
}
