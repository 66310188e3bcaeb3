package io.aion.sweeper.sweep;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.rules.SweepTime;
import io.aion.time.SteadyClock;
import io.aion.time.TrustedClock;
import io.aion.time.TrustedTimeFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the trusted time from which file ages are computed, so that a wrong clock deletes nothing early. The trusted
 * time follows the wall clock, but accepts a large forward jump only after it has lasted for {@link TrustedClock#JUMP_GRACE_PERIOD} of
 * running time.
 *
 * <p>A clock that shows a date before {@link TrustedClock#EARLIEST_PLAUSIBLE} is unset, as on a device without a battery that starts in
 * 1970. Files written then would look decades old once the clock is set. They therefore have a separate reference time,
 * {@link SweepTime#unsetClockNow}.
 *
 * <p>The state survives restarts. Each value is stored as the modification time of a marker file, which can be set even
 * on a full disk.
 */
final class SweepClock {

    /** The note that the sweep plan shows after a clock jump. */
    static final String JUMP_NOTE =
            "the clock has jumped forward. The new date may be wrong, so AION ignores the jump when it calculates the age of existing files. This keeps files from being deleted too early."
                    + " AION accepts the new date after " + TrustedClock.JUMP_GRACE_PERIOD.toHours()
                    + " h of running time";

    private static final Logger log = LoggerFactory.getLogger(SweepClock.class);
    /** The interval at which the trusted time is stored. */
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(10);

    /**
     * Stores the current value of {@link #unsetClockTime}. AION's client libraries also read this file to compute file
     * ages.
     */
    private final AtomicFile unsetClockFile;
    /** Stores the last trusted time, for the next start. */
    private final AtomicFile trustedTimeFile;
    /** Stores how long AION has run since a clock jump. The duration is encoded as a time: 1970 plus the duration. */
    private final AtomicFile jumpDurationFile;
    /** Stores the wall-clock time at which {@link #jumpDurationFile} was written. */
    private final AtomicFile jumpSavedAtFile;

    private final Clock clock;
    private final SteadyClock steadyClock;
    /** The reference time for files with a plausible date. */
    private final TrustedClock trustedTime;
    /** The reference time for files that were written while the clock was unset (dated before {@link TrustedClock#EARLIEST_PLAUSIBLE}). */
    private final TrustedClock unsetClockTime;

    private volatile Duration jumpDuration = Duration.ZERO;
    private Instant nextSave = Instant.MIN;

    /**
     * Loads the stored times.
     *
     * @param dataFolder the folder {@code AION_HOME/Data}
     */
    SweepClock(Path dataFolder, Clock clock, SteadyClock steadyClock) {
        this.unsetClockFile = new AtomicFile(TrustedTimeFiles.sweeperFile(dataFolder));
        this.trustedTimeFile =
                new AtomicFile(TrustedTimeFiles.sweeperFile(dataFolder).resolveSibling("last"));
        this.jumpDurationFile =
                new AtomicFile(TrustedTimeFiles.sweeperFile(dataFolder).resolveSibling("doubt"));
        this.jumpSavedAtFile =
                new AtomicFile(TrustedTimeFiles.sweeperFile(dataFolder).resolveSibling("doubted"));
        this.clock = clock;
        this.steadyClock = steadyClock;
        Optional<TrustedClock.UntrustedJump> pendingJump = jumpSavedAtFile
                .lastModified()
                .map(savedAt -> new TrustedClock.UntrustedJump(savedAt, storedJumpDuration()));
        this.trustedTime = TrustedClock.forPlausibleDates(
                trustedTimeFile.lastModified().or(unsetClockFile::lastModified), pendingJump, steadyClock.now());
        this.unsetClockTime = new TrustedClock(unsetClockFile.lastModified(), pendingJump, steadyClock.now());
        // Sample the clock now, because a time server may set it before the first sweep.
        now();
        // If the clock is not set, discard the reference times that the client libraries have stored next to their
        // payload files.
        if (clock.instant().isBefore(TrustedClock.EARLIEST_PLAUSIBLE)) {
            String[] instances = dataFolder.toFile().list();
            for (String instance : instances == null ? new String[0] : instances) {
                TrustedTimeFiles.deleteMarker(dataFolder.resolve(instance).resolve("payload"));
            }
        }
    }

    /** Reads the clock, updates the tracking of clock jumps, and returns the reference times. */
    synchronized SweepTime now() {
        Instant wall = clock.instant();
        TrustedClock.TrustedTime trusted = trustedTime.update(wall, steadyClock.now());
        TrustedClock.TrustedTime unsetClock = unsetClockTime.update(wall, steadyClock.now());
        jumpDuration = unsetClock.jumpAge();
        return SweepTime.of(wall, trusted, unsetClock.time());
    }

    /** Reads {@link #jumpDurationFile}. Ignores an impossible value, such as the timestamp of a copied file. */
    private Duration storedJumpDuration() {
        return jumpDurationFile
                .lastModified()
                .map(date -> Duration.between(Instant.EPOCH, date))
                .filter(duration -> !duration.isNegative() && duration.compareTo(TrustedClock.JUMP_GRACE_PERIOD) <= 0)
                .orElse(Duration.ZERO);
    }

    /** Stores the times, at most once per {@link #SAVE_INTERVAL}, for the next start and for clients ({@link TrustedTimeFiles}). */
    void save(SweepTime now) {
        if (steadyClock.now().isBefore(nextSave)) {
            return;
        }
        nextSave = steadyClock.now().plus(SAVE_INTERVAL);
        Duration elapsed = jumpDuration;
        // While the clock is unset, do not overwrite the duration of a jump from the previous run. That duration
        // continues to grow once the clock is set.
        if (!elapsed.equals(storedJumpDuration()) && !clock.instant().isBefore(TrustedClock.EARLIEST_PLAUSIBLE)) {
            storeTime(jumpDurationFile, Instant.EPOCH.plus(elapsed));
            storeTime(jumpSavedAtFile, clock.instant());
        }
        Instant trusted = Instant.ofEpochMilli(now.trustedNow());
        storeTime(unsetClockFile, Instant.ofEpochMilli(now.unsetClockNow()));
        // Do not overwrite the last trusted time with that of an unset clock.
        if (!trusted.isBefore(TrustedClock.EARLIEST_PLAUSIBLE)) {
            storeTime(trustedTimeFile, trusted);
        }
    }

    private static void storeTime(AtomicFile file, Instant time) {
        try {
            file.lastModified(time);
        } catch (IOException e) {
            log.debug("could not set the modification time of {}", file, e);
        }
    }
}
