package io.aion.avis.picks.state;

import java.time.Duration;

/**
 * Detects that a service has stopped logging. A pause counts as silence once it has lasted at least ten minutes, and
 * three times as long as the service's longest earlier pause. All times are monotonic milliseconds.
 */
final class SilenceDetector {

    private static final long MIN_SILENCE_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final int PAUSE_FACTOR = 3;

    private long longestPauseMillis;
    private long lastLineAt;
    private boolean reported;

    /**
     * Restores the saved state.
     *
     * @param longestPauseMillis the longest pause so far
     * @param reported whether the current silence has already been reported
     */
    SilenceDetector(long longestPauseMillis, boolean reported, long now) {
        this.longestPauseMillis = longestPauseMillis;
        this.reported = reported;
        this.lastLineAt = now;
    }

    boolean isReported() {
        return reported;
    }

    long longestPauseMillis() {
        return longestPauseMillis;
    }

    /** Records a log line. */
    void recordLine(long now) {
        longestPauseMillis = Math.max(longestPauseMillis, now - lastLineAt);
        lastLineAt = now;
        reported = false;
    }

    /** Restarts the timer, because the service is not running. */
    void reset(long now) {
        lastLineAt = now;
    }

    /** Shortens the current pause by a period in which the service was blocked. */
    void excludeFromSilence(long blockedMillis, long now) {
        lastLineAt = Math.min(lastLineAt + blockedMillis, now);
    }

    /** Returns the length of the current pause when it first counts as silence, and otherwise 0. */
    long detectSilence(long now) {
        long pauseMillis = now - lastLineAt;
        if (reported || pauseMillis < Math.max(MIN_SILENCE_MILLIS, PAUSE_FACTOR * longestPauseMillis)) {
            return 0;
        }
        reported = true;
        return pauseMillis;
    }
}
