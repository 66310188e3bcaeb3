package io.aion.sweeper.erase;

import io.aion.time.SteadyClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks when each erasure was requested, and corrects that time if the wall clock is set back. An erasure deletes the
 * personal data that was created before its request, and may take several attempts. Not thread-safe.
 */
final class ErasureRequestTimes {

    /** Smaller differences do not count as a change of the clock. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private final SteadyClock steadyClock;
    private final Clock clock;
    /** Request times on the monotonic clock, by erasure ID. Covers only the requests made to this process. */
    private final Map<String, Instant> monotonicTimes = new HashMap<>();

    ErasureRequestTimes(SteadyClock steadyClock, Clock clock) {
        this.steadyClock = steadyClock;
        this.clock = clock;
    }

    /** Records that the erasure is being requested now. */
    void record(String erasureId) {
        monotonicTimes.put(erasureId, steadyClock.now());
    }

    /**
     * Returns the request time, corrected if the clock has been set back since the request. For example, if the clock
     * was a day ahead at the request, the uncorrected time would also select the data of the following day.
     */
    Instant requestTime(Erasure erasure) {
        Instant monotonicTime = monotonicTimes.get(erasure.id());
        Instant correctedTime = monotonicTime == null
                ? erasure.asked()
                : steadyClock.wallTimeConverter().apply(monotonicTime);
        return correctedTime.isBefore(erasure.asked().minus(TOLERANCE)) ? correctedTime : erasure.asked();
    }

    /**
     * Returns whether the request time lies in the future, because the clock was set back. The change may be a mistake,
     * so the erasure stays open until that time.
     */
    boolean isInFuture(Erasure erasure) {
        return erasure.asked().isAfter(clock.instant().plus(TOLERANCE));
    }

    /**
     * Returns whether the request time is reliable. If the clock was set back by an unknown amount, an attempt would
     * also erase newer data.
     */
    boolean isReliable(Erasure erasure) {
        return monotonicTimes.containsKey(erasure.id()) || !isInFuture(erasure);
    }
}
