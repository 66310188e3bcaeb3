package io.aion.broker.instances;

import io.aion.spring.StartFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

/**
 * Describes how a run, which is one process or pod of an instance, ended.
 *
 * @param code the exit code as a shell reports it (128 + signal if killed); empty if it was not recorded or the run
 *     never started
 * @param endedAt when the run ended
 * @param stopRequested whether AION stopped the run, which is not a failure
 * @param lastLines the last lines of output with secrets masked, or why the run could not be started
 */
public record Exit(OptionalInt code, Instant endedAt, boolean stopRequested, String lastLines) {

    /** The prefix of {@code lastLines} if the run could not be started. */
    public static final String NOT_STARTED_PREFIX = "could not be started";

    /**
     * The exit code for a program that is not executable. AION's launcher is a shell script, so this is the shell's
     * code.
     */
    public static final int NOT_EXECUTABLE = 126;
    /** The exit code for a program that was not found. */
    public static final int NOT_FOUND = 127;

    /** The number of last lines that {@link #summarize} needs to find Spring Boot's report. */
    public static final int EXAMINED_LINES = 60;

    private static final int SIGNAL_EXIT_BASE = 128;
    private static final int QUOTED_LINES = 3;
    private static final int MAX_QUOTED_CHARS = 500;

    /**
     * Returns one line of limited length that tells why a run ended: Spring Boot's description of a failed start, or
     * else the last lines of the output.
     */
    public static String summarize(String output) {
        String failure = String.join(" | ", StartFailure.describe(output));
        if (!failure.isEmpty()) {
            return failure.length() > MAX_QUOTED_CHARS ? failure.substring(0, MAX_QUOTED_CHARS) + "..." : failure;
        }
        List<String> lines = output.strip().lines().toList();
        String joined = String.join(" | ", lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size()))
                .strip();
        return joined.length() > MAX_QUOTED_CHARS
                ? "..." + joined.substring(joined.length() - MAX_QUOTED_CHARS)
                : joined;
    }

    /** Returns a copy with a different end time. */
    public Exit withEndTime(Instant time) {
        return new Exit(code, time, stopRequested, lastLines);
    }

    /** Returns whether the run ended by itself with exit code 0. */
    public boolean isSuccess() {
        return !stopRequested && code.isPresent() && code.getAsInt() == 0;
    }

    /** Returns whether a process was created, even if it then failed to execute the program. */
    public boolean wasStarted() {
        return code.isPresent() || !lastLines.startsWith(NOT_STARTED_PREFIX);
    }

    /**
     * Returns whether the program itself may have run. It has not if the exit code is 126 (not executable), 127 (not
     * found) or 128 (containerd could not execute it).
     */
    boolean mayHaveRun() {
        return wasStarted() && code.stream().noneMatch(value -> value >= NOT_EXECUTABLE && value <= SIGNAL_EXIT_BASE);
    }

    /** Describes the exit, for example as {@code exited 1}, {@code killed by signal 9} or {@code was stopped}. */
    public String describe() {
        if (stopRequested) {
            return "was stopped";
        }
        if (code.isEmpty()) {
            return "ended with an unknown exit code";
        }
        int value = code.getAsInt();
        // Linux numbers its signals from 1 to 64.
        return value > SIGNAL_EXIT_BASE && value <= SIGNAL_EXIT_BASE + 64
                ? "killed by signal " + (value - SIGNAL_EXIT_BASE)
                : "exited " + value;
    }

    /** Returns a clause that quotes the last lines of output, or says that there were none. */
    public String lastLinesClause() {
        return lastLines.isBlank() ? "; it printed nothing" : "; last lines: " + lastLines.strip();
    }

    /**
     * Formats a duration in a single unit: milliseconds below one second, seconds below two minutes, minutes below two
     * hours, and otherwise hours. Seconds and minutes are rounded to the nearest value.
     */
    static String formatDuration(Duration duration) {
        long millis = Math.max(0, duration.toMillis());
        if (millis < 1_000) {
            return millis + " ms";
        }
        if (millis < 120_000) {
            return (millis + 500) / 1_000 + " s";
        }
        long minutes = (millis + 30_000) / 60_000;
        return minutes < 120 ? minutes + " min" : minutes / 60 + " h";
    }
}
