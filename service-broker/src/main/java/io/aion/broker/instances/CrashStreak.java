package io.aion.broker.instances;

import java.time.Duration;
import java.time.Instant;

/**
 * The consecutive failed runs of an instance, including runs that handled kanban before they failed. A run is one
 * process or pod. The streak is only reported to the operator; {@link FailureState} determines the backoff.
 *
 * @param count the number of failed runs
 * @param firstFailureAt when the first failed run ended
 * @param longestRun the duration of the longest failed run. A run longer than {@link #STREAK_RESET_THRESHOLD} starts a new
 *     streak, and its duration is not counted
 */
record CrashStreak(int count, Instant firstFailureAt, Duration longestRun) {

    static final CrashStreak NONE = new CrashStreak(0, Instant.EPOCH, Duration.ZERO);

    /** A run that lasts longer than this starts a new streak when it fails. */
    private static final Duration STREAK_RESET_THRESHOLD = Duration.ofMinutes(30);

    /** Returns the streak with another failed run. */
    CrashStreak withFailure(Instant endedAt, Duration runDuration) {
        if (runDuration.compareTo(STREAK_RESET_THRESHOLD) > 0) {
            return new CrashStreak(1, endedAt, Duration.ZERO);
        }
        return new CrashStreak(
                count + 1,
                count == 0 ? endedAt : firstFailureAt,
                runDuration.compareTo(longestRun) > 0 ? runDuration : longestRun);
    }

    /**
     * Returns how long a run must last to end the streak: twice {@link #longestRun}, but at least
     * {@link InstanceLimits#stableAfter}.
     */
    Duration recoveryTime(InstanceLimits limits) {
        Duration twiceLongestRun = longestRun.multipliedBy(2);
        return twiceLongestRun.compareTo(limits.stableAfter()) > 0 ? twiceLongestRun : limits.stableAfter();
    }

    /** Returns whether this is a crash loop and not just a single failure. */
    boolean isLoop() {
        return count > 1;
    }
}
