package io.aion.avis.picks.state;

import java.util.HashMap;
import java.util.Map;

/**
 * Remembers the last crash of each instance of a service, so that no crash is reported twice. A crash is identified by
 * its exit time, in epoch milliseconds.
 *
 * <p>An instance may run as several concurrent copies. The parameter {@code instance} is a key that differs for each
 * copy.
 */
final class KnownCrashes {

    /** Exit times within this many milliseconds belong to the same crash. */
    private static final long SAME_CRASH_MILLIS = 300;
    /** The largest expected error of a timestamp, unless the clock was set back. */
    private static final long MAX_SKEW_MILLIS = 60_000;

    private final Map<Integer, Long> exitTimes;
    /** The exit times on the monotonic clock. Setting the wall clock changes the reported time of the same crash. */
    private final Map<Integer, Long> monotonicExitTimes = new HashMap<>();

    KnownCrashes(Map<Integer, Long> stored) {
        exitTimes = new HashMap<>(stored);
    }

    Map<Integer, Long> toStored() {
        return Map.copyOf(exitTimes);
    }

    void add(int instance, long exitTime, PickTime now) {
        exitTimes.put(instance, exitTime);
        monotonicExitTimes.put(instance, toMonotonic(exitTime, now));
    }

    /** Returns the time of an instance's previous crash in epoch milliseconds, or 0 if unknown. */
    long previousExitTime(int instance, long exitTime) {
        long lastExitTime = exitTimes.getOrDefault(instance, 0L);
        return lastExitTime < exitTime ? lastExitTime : 0;
    }

    /**
     * Returns whether a crash is already known. If the instance has no known crash, returns whether this crash happened
     * more than a minute before the service was first seen.
     */
    boolean isKnown(int instance, long exitTime, PickTime now, long firstSeenAt) {
        Long lastMonotonicExit = monotonicExitTimes.get(instance);
        if (lastMonotonicExit != null) {
            return toMonotonic(exitTime, now) <= lastMonotonicExit + SAME_CRASH_MILLIS;
        }
        Long lastExitTime = exitTimes.get(instance);
        // Without a known crash, ignore only those well before the service was first seen, because an instance may
        // crash before its first log line arrives.
        //
        // A crash that was restored from storage has only a wall-clock time. If the new exit time is far before that
        // time, the clock was set back, and the crash is new.
        return lastExitTime == null
                ? exitTime < firstSeenAt - MAX_SKEW_MILLIS
                : exitTime <= lastExitTime + SAME_CRASH_MILLIS && exitTime >= lastExitTime - MAX_SKEW_MILLIS;
    }

    private static long toMonotonic(long exitTime, PickTime now) {
        return now.monotonicMillis() - (now.epochMillis() - exitTime);
    }
}
