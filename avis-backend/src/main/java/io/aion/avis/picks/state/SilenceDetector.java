package io.aion.avis.picks.state;

import java.time.Duration;

/**
 * Detects that a service has stopped logging. A pause counts as silence once it has lasted at least ten minutes, and
 * three times as long as the service's longest earlier pause. All times are monotonic milliseconds.
 */
final class SilenceDetector {

    private static final long MIN_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final int FACTOR = 3;

    private long longestPause;
    private long lastLineAt;
    private boolean reported;

    /**
     * Restores the saved state.
     *
     * @param longestPause the longest pause so far
     * @param reported whether the current silence has already been reported
     */
    SilenceDetector(long longestPause, boolean reported, long now) {
        this.longestPause = longestPause;
        this.reported = reported;
        this.lastLineAt = now;
    }

    boolean isReported() {
        return reported;
    }

    long longestPause() {
        return longestPause;
    }

    /** Records a log line. */
    void recordLine(long now) {
        longestPause = Math.max(longestPause, now - lastLineAt);
        lastLineAt = now;
        reported = false;
    }

    /** Restarts the timer, because the service is not running. */
    void reset(long now) {
        lastLineAt = now;
    }

    /** Excludes a period in which the service was blocked from the current pause. */
    void skip(long millis, long now) {
        lastLineAt = Math.min(lastLineAt + millis, now);
    }

    /** Returns the length of the current pause when it first counts as silence, and otherwise 0. */
    long check(long now) {
        long pause = now - lastLineAt;
        if (reported || pause < Math.max(MIN_MILLIS, FACTOR * longestPause)) {
            return 0;
        }
        reported = true;
        return pause;
    }
}
