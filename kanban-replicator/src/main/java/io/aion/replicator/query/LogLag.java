package io.aion.replicator.query;

import java.time.Duration;
import java.time.Instant;

/**
 * How far the stored log lags behind, as returned by {@code GET /api/kanban/lag}.
 *
 * @param behind whether the lag exceeds 10 s, so that results are missing the newest kanban
 * @param seconds the lag in seconds
 * @param storedUntil the time before which all sent kanban are stored
 * @param message one sentence with the lag and its cause; empty unless the log is behind
 */
public record LogLag(boolean behind, long seconds, Instant storedUntil, String message) {

    /** The largest normal lag. A batch takes a quarter of a second, or a few seconds on a busy machine. */
    private static final Duration MAX_NORMAL_LAG = Duration.ofSeconds(10);

    /**
     * Computes the lag.
     *
     * @param error the reason why nothing is being stored, or empty if storing works
     */
    public static LogLag of(Instant storedUntil, Instant now, String error) {
        Duration lag = Duration.between(storedUntil, now);
        long seconds = Math.max(0, lag.toSeconds());
        if (lag.compareTo(MAX_NORMAL_LAG) <= 0) {
            return new LogLag(false, seconds, storedUntil, "");
        }
        // Show seconds below 2 minutes, minutes below 2 hours, and otherwise hours.
        String lagText =
                seconds < 120 ? seconds + " s" : seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
        String reason = error.isEmpty() ? "newer kanban are still queued in RabbitMQ, waiting to be stored" : error;
        return new LogLag(true, seconds, storedUntil, "the log is " + lagText + " behind: " + reason);
    }
}
