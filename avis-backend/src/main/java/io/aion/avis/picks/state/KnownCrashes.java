package io.aion.avis.picks.state;

import java.util.HashMap;
import java.util.Map;

/**
 * Remembers the last crash of each instance of a service, so that no crash is reported twice. A crash is identified by
 * its exit time, in epoch milliseconds.
 */
final class KnownCrashes {

    /** Exit times within this many milliseconds belong to the same crash. */
    private static final long SAME_CRASH_MILLIS = 300;
    /** The largest expected error of a timestamp, unless the clock was set back. */
    private static final long MAX_SKEW = 60_000;

    private final Map<Integer, Long> exitTimes;
    /** The exit times on the monotonic clock. Setting the wall clock changes the reported time of the same crash. */
    private final Map<Integer, Long> monotonic = new HashMap<>();

    KnownCrashes(Map<Integer, Long> stored) {
        exitTimes = new HashMap<>(stored);
    }

    Map<Integer, Long> stored() {
        return Map.copyOf(exitTimes);
    }

    void add(int instance, long date, PickTime now) {
        exitTimes.put(instance, date);
        monotonic.put(instance, toMonotonic(date, now));
    }

    /** Returns the time of an instance's previous crash in epoch milliseconds, or 0 if unknown. */
    long previous(int instance, long date) {
        long known = exitTimes.getOrDefault(instance, 0L);
        return known < date ? known : 0;
    }

    /** Returns whether a crash is already known, or happened before the service was first seen. */
    boolean has(int instance, long date, PickTime now, long since) {
        Long end = monotonic.get(instance);
        if (end != null) {
            return toMonotonic(date, now) <= end + SAME_CRASH_MILLIS;
        }
        Long known = exitTimes.get(instance);
        // Without a known crash, ignore only those well before the service was first seen, because an instance may
        // crash before its first log line arrives.
        //
        // A crash that was restored from storage has only a wall-clock time. If the new exit time is far before that
        // time, the clock was set back, and the crash is new.
        return known == null ? date < since - MAX_SKEW : date <= known + SAME_CRASH_MILLIS && date >= known - MAX_SKEW;
    }

    private static long toMonotonic(long date, PickTime now) {
        return now.steady() - (now.date() - date);
    }
}
