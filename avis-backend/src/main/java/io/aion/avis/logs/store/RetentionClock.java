package io.aion.avis.logs.store;

import io.aion.avis.logs.lines.BlockIndex;
import io.aion.time.SteadyClock;
import io.aion.time.TrustedClock;
import java.time.Clock;
import java.time.Instant;

/**
 * Provides the current time for log retention. If the wall clock jumps far ahead, all lines would expire at once, so
 * this class trusts such a jump only after it has persisted for some hours.
 */
final class RetentionClock {

    private final Clock clock;
    private final SteadyClock monotonicClock;
    private final TrustedClock trustedTime;

    /** Starts from the last trustworthy time that the stored blocks show. */
    RetentionClock(BlockIndex index, Clock clock) {
        this.clock = clock;
        this.monotonicClock = new SteadyClock(clock);
        this.trustedTime = new TrustedClock(
                index.trustedTime(TrustedClock.JUMP_GRACE_PERIOD).map(Instant::ofEpochMilli), monotonicClock.now());
    }

    /** Returns the trusted time, in epoch milliseconds. */
    long now() {
        return trustedTime.update(clock.instant(), monotonicClock.now()).time().toEpochMilli();
    }
}
