package io.aion.broker.runtime;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings for local processes.
 *
 * @param home AION's home, whose folder {@code run} holds the state of runs
 * @param stopTimeout the time between SIGTERM and SIGKILL
 * @param maxOutputBytes the size in bytes at which an output file is rotated
 * @param maxRotatedFiles the number of rotated files to keep
 * @param rotationCheckInterval how often the sizes are checked
 * @param javaHome the Java installation to set as {@code JAVA_HOME} and put first on {@code PATH}, so that AION's Java
 *     client can run; if empty, both are inherited
 */
public record LocalRuntimeSettings(
        Path home,
        Duration stopTimeout,
        long maxOutputBytes,
        int maxRotatedFiles,
        Duration rotationCheckInterval,
        Optional<Path> javaHome) {

    private static final long MEGABYTE = 1024 * 1024;

    /**
     * Returns the default settings. The stop timeout of 10 s matches that of container engines. With the current file
     * and three rotated files of about 5 MB each, twenty instances take about 400 MB. The files can grow larger between
     * two size checks. A check is cheap, because it only reads each file's metadata.
     */
    public static LocalRuntimeSettings defaults(Path home, Optional<Path> javaHome) {
        return new LocalRuntimeSettings(home, Duration.ofSeconds(10), 5 * MEGABYTE, 3, Duration.ofSeconds(5), javaHome);
    }

    public LocalRuntimeSettings {
        home = home.toAbsolutePath().normalize();
    }
}
