package io.aion.send.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether a whole file system can be synced with Linux's {@code syncfs}. For thousands of small files, this
 * needs one journal commit instead of one per file.
 */
final class FileSystemSync {

    private static final Pattern VERSION_PATTERN = Pattern.compile("(\\d+)\\.(\\d+).*");
    /** Linux 5.8, as major * 1,000 + minor. Before that version, {@code syncfs} did not report write errors. */
    private static final int MIN_KERNEL_VERSION = 5_008;

    /**
     * The file systems on which {@code syncfs} is known to wait for the disk. On FUSE, for example, it may not wait.
     */
    private static final Set<String> SUPPORTED_FILE_SYSTEMS = Set.of("ext4", "xfs", "btrfs", "f2fs");

    private static final boolean KERNEL_SUPPORTED = isKernelSupported();

    private FileSystemSync() {}

    private static boolean isKernelSupported() {
        Matcher version = VERSION_PATTERN.matcher(System.getProperty("os.version"));
        return version.matches()
                && Integer.parseInt(version.group(1)) * 1_000 + Integer.parseInt(version.group(2))
                        >= MIN_KERNEL_VERSION;
    }

    /**
     * Opens the file system that holds the folder. {@link LinuxFile#syncFileSystem} reports the write errors that
     * occur after this call.
     *
     * @return empty if {@code syncfs} is unavailable or unreliable
     */
    static Optional<LinuxFile> open(Path folder) throws IOException {
        return KERNEL_SUPPORTED
                        && SUPPORTED_FILE_SYSTEMS.contains(
                                Files.getFileStore(folder).type())
                ? LinuxFile.open(folder)
                : Optional.empty();
    }
}
