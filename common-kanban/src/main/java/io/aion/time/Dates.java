package io.aion.time;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives a trusted time from the wall clock, for computing the age of stored data. A large forward jump would make
 * everything old at once. Such a jump is therefore trusted only after {@link #DOUBT}, which gives a time server or an
 * operator time to correct it. Until then, the trusted time advances with the monotonic clock.
 *
 * <p>A jump shows as a change of the offset between the wall clock and the monotonic clock. A jump backwards is trusted
 * immediately. Not thread-safe.
 */
public final class Dates {

    /** Only a larger change counts as a jump, so that switching a device off overnight does not look like a jump. */
    static final Duration JUMP = Duration.ofDays(1);
    /**
     * How long a jump must persist to be trusted. Only running time counts, because a clock is not corrected while the
     * device is off.
     */
    public static final Duration DOUBT = Duration.ofHours(6);

    /**
     * The earliest plausible time, which precedes AION's first release. A device without a clock battery starts in
     * 1970.
     */
    public static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");

    /**
     * Whether to trust the clock immediately if it falls back to before {@link #FIRST}, as after a reset, and then
     * returns to its former time.
     */
    private final boolean trustRecovery;

    /** The trusted time minus the monotonic time; null while no time is known. */
    private @Nullable Duration trustedOffset;
    /** The wall-clock time minus the monotonic time after a jump that is not trusted yet; null without such a jump. */
    private @Nullable Duration suspectOffset;

    /** A jump that the previous run did not yet trust; null if there is none. */
    private @Nullable Doubt previousJump;
    /** The trusted offset before the wall clock was set back; null if it was not set back. */
    private @Nullable Duration earlierOffset;

    /** The monotonic time at which the wall clock was set back. */
    private Instant setBackAt = Instant.MIN;
    /** The monotonic time from which the untrusted jump is timed. */
    private Instant suspectSince = Instant.MIN;
    private Instant jumped = Instant.MIN;

    /**
     * The trusted time.
     *
     * @param date the reference time for computing ages
     * @param jumped the wall-clock time right after an untrusted jump; empty if the wall clock is trusted
     * @param stood how long the jump has persisted; zero without a jump
     */
    public record Believed(Instant date, Optional<Instant> jumped, Duration stood) {}

    /**
     * A jump that was still untrusted when the previous run ended.
     *
     * @param date the wall-clock time at the end of that run
     * @param stood how long the jump had persisted, counting only running time
     */
    public record Doubt(Instant date, Duration stood) {}

    /**
     * Creates an instance.
     *
     * @param last the last trusted time of the previous run; empty if there is no old data
     * @param steady the current monotonic time
     */
    public Dates(Optional<Instant> last, Instant steady) {
        this(last, Optional.empty(), steady);
    }

    /**
     * Creates an instance that continues to time a jump from the previous run. A week without power looks like a jump.
     * Without this carry-over, a device that never runs for 6 hours at a time would never trust its clock again.
     *
     * @param doubt the previous run's jump; ignored unless the wall clock is within a day of the end of that run
     */
    public Dates(Optional<Instant> last, Optional<Doubt> doubt, Instant steady) {
        this(last, doubt, steady, false);
    }

    private Dates(Optional<Instant> last, Optional<Doubt> doubt, Instant steady, boolean trustRecovery) {
        this.trustRecovery = trustRecovery;
        previousJump = doubt.orElse(null);
        trustedOffset = last.map(date -> Duration.between(steady, date)).orElse(null);
    }

    /**
     * Creates an instance for data that is dated {@link #FIRST} or later. This instance immediately trusts a clock that
     * was unset and returns to its former time. Do not use it for data that was written while the clock was unset,
     * because that data would appear decades old. See {@link #Dates(Optional, Optional, Instant)} for the parameters.
     */
    public static Dates fromFirstOn(Optional<Instant> last, Optional<Doubt> doubt, Instant steady) {
        return new Dates(last, doubt, steady, true);
    }

    /**
     * Records the current readings of both clocks, and returns the trusted time.
     *
     * @param steady the current time on the monotonic clock that was passed to the constructor
     */
    public Believed at(Instant wall, Instant steady) {
        Duration offset = Duration.between(steady, wall);
        followSetBack(wall, offset, steady);
        if (trustedOffset == null || offset.minus(trustedOffset).compareTo(JUMP) <= 0) {
            // No forward jump: trust the wall clock.
            trustedOffset = offset;
            suspectOffset = null;
            // A device without a battery starts each run in 1970, so keep the previous run's jump until the clock is
            // set.
            previousJump = wall.isBefore(FIRST) ? previousJump : null;
        } else if (suspectOffset == null || offset.minus(suspectOffset).abs().compareTo(JUMP) > 0) {
            // A new forward jump: start timing it.
            suspectOffset = offset;
            suspectSince = steady.minus(previousJumpAge(wall));
            previousJump = null;
            jumped = wall;
        } else if (Duration.between(suspectSince, steady).compareTo(DOUBT) >= 0) {
            // The jump has outlasted the grace period, so trust it.
            trustedOffset = offset;
            suspectOffset = null;
        }
        Instant date = steady.plus(trustedOffset);
        return suspectOffset == null
                ? new Believed(date, Optional.empty(), Duration.ZERO)
                : new Believed(date, Optional.of(jumped), Duration.between(suspectSince, steady));
    }

    /** Tracks a clock that is set back, so that correcting it again does not count as a forward jump. */
    private void followSetBack(Instant wall, Duration offset, Instant steady) {
        if (!trustRecovery && wall.isBefore(FIRST)) {
            earlierOffset = null;
        } else if (trustedOffset != null && trustedOffset.minus(offset).compareTo(JUMP) > 0) {
            // The clock was set back. If that happens repeatedly, remember the largest earlier offset.
            earlierOffset =
                    earlierOffset == null || trustedOffset.compareTo(earlierOffset) > 0 ? trustedOffset : earlierOffset;
            setBackAt = steady;
        } else if (earlierOffset != null && earlierOffset.minus(offset).compareTo(JUMP) <= 0) {
            // The clock has caught up with its earlier setting, so measure jumps from there.
            trustedOffset = earlierOffset;
            earlierOffset = null;
        } else if (!wall.isBefore(FIRST) && Duration.between(setBackAt, steady).compareTo(DOUBT) >= 0) {
            // The clock has stayed set back for the grace period, so the earlier time was the wrong one.
            earlierOffset = null;
        }
    }

    /** Returns how long the same jump had already persisted in the previous run, or zero if this is another jump. */
    private Duration previousJumpAge(Instant wall) {
        Doubt doubt = previousJump;
        if (doubt == null || Duration.between(doubt.date(), wall).abs().compareTo(JUMP) > 0) {
            return Duration.ZERO;
        }
        return doubt.stood();
    }
}
