package io.aion.broker.instances;

import java.time.Duration;
import java.time.Instant;

/**
 * The consecutive failed runs of an instance, whether or not they handled kanban. A run is one process or pod. The
 * streak is only reported to the operator; {@link FailureState} determines the backoff.
 *
 * @param count the number of failed runs
 * @param first when the first failed run ended
 * @param longestRun the duration of the longest failed run. A run longer than {@link #MAX_STREAK_RUN} starts a new
 *     streak, and its duration is not counted
 */
record CrashStreak(int count, Instant first, Duration longestRun) {

    static final CrashStreak NONE = new CrashStreak(0, Instant.EPOCH, Duration.ZERO);

    /** A run that lasts longer than this starts a new streak when it fails. */
    private static final Duration MAX_STREAK_RUN = Duration.ofMinutes(30);

    /** Returns the streak with another failed run. */
    CrashStreak withFailure(Instant ended, Duration duration) {
        if (duration.compareTo(MAX_STREAK_RUN) > 0) {
            return new CrashStreak(1, ended, Duration.ZERO);
        }
        return new CrashStreak(
                count + 1, count == 0 ? ended : first, duration.compareTo(longestRun) > 0 ? duration : longestRun);
    }

    /**
     * Returns how long a run must last to end the streak: twice {@link #longestRun}, but at least
     * {@link Limits#stableAfter}.
     */
    Duration recoveryTime(Limits limits) {
        Duration twice = longestRun.multipliedBy(2);
        return twice.compareTo(limits.stableAfter()) > 0 ? twice : limits.stableAfter();
    }

    /** Returns whether this is a crash loop and not just a single failure. */
    boolean isLoop() {
        return count > 1;
    }
}
