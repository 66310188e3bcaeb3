package io.aion.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;

/**
 * Provides a trusted time for deleting old files. A wall clock that is wrongly far ahead would make all files look old.
 * Long-running programs detect such a clock with {@link TrustedClock}. Short-lived programs use this class instead.
 *
 * <p>The time comes from the timestamps of two files. AION's data-sweeper service updates the first file every 10
 * minutes. The second is an empty marker file, which each cleanup leaves in the folder that it cleans. The marker is
 * the fallback for a device on which the data-sweeper is not running.
 *
 * <p>The clients in all languages follow the test cases in {@code clients/conformance/ages.json}.
 */
public final class TrustedTimeFiles {

    private static final String MARKER_FILE_NAME = ".looked";

    private TrustedTimeFiles() {}

    /**
     * Returns the data-sweeper's timestamp file.
     *
     * @param dataFolder the folder {@code AION_HOME/Data}
     */
    public static Path sweeperFile(Path dataFolder) {
        return dataFolder.resolve(".sweeper/date");
    }

    /**
     * Returns the later of the data-sweeper's timestamp and the marker's timestamp, and renews the marker. A marker
     * younger than 6 hours is neither used nor renewed, because a wrong clock may have written it.
     *
     * @param dataFolder the folder {@code AION_HOME/Data}
     * @param folder the folder being cleaned, which holds the marker
     * @param now the wall-clock time
     * @return the trusted time, or the epoch if no time is known
     */
    public static Instant trustedTime(Path dataFolder, Path folder, Instant now) {
        Path marker = folder.resolve(MARKER_FILE_NAME);
        Instant sweeperTime = modifiedTime(sweeperFile(dataFolder), now);
        Instant markerTime = modifiedTime(marker, now);
        if (Duration.between(markerTime, now).compareTo(TrustedClock.JUMP_GRACE_PERIOD) < 0) {
            return sweeperTime;
        }
        touch(marker, now);
        return markerTime.isAfter(sweeperTime) ? markerTime : sweeperTime;
    }

    /**
     * Deletes the marker after a boot with an unset clock. Otherwise the files written in "1970" would count as old as
     * soon as the clock is set.
     *
     * @param folder see {@link #trustedTime}
     */
    public static void deleteMarker(Path folder) {
        try {
            Files.deleteIfExists(folder.resolve(MARKER_FILE_NAME));
        } catch (IOException e) {
            // If the marker cannot be deleted, neither can the other files.
        }
    }

    /**
     * Returns a file's timestamp. Returns the epoch if the file is missing, or if the timestamp is in the future
     * because the clock was set back.
     */
    private static Instant modifiedTime(Path file, Instant now) {
        try {
            Instant modified = Files.getLastModifiedTime(file).toInstant();
            return modified.isAfter(now) ? Instant.EPOCH : modified;
        } catch (IOException e) {
            return Instant.EPOCH;
        }
    }

    private static void touch(Path file, Instant now) {
        try {
            if (!Files.exists(file)) {
                Files.createFile(file);
            }
            Files.setLastModifiedTime(file, FileTime.from(now));
        } catch (IOException e) {
            // In a folder that is not writable, nothing can be deleted anyway.
        }
    }
}
