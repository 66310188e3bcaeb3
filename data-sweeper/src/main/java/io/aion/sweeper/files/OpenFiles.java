package io.aion.sweeper.files;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the files that processes have open, using {@code /proc}. It sees the processes of the same user, or all
 * processes as root. Files are identified by device and inode, so names, links and containers do not matter.
 *
 * <p>Create a new instance for each sweep. File systems reuse the inodes of deleted files, so a stale scan would report
 * a new file as open.
 */
public final class OpenFiles {

    private static final Path PROC_DIR = Path.of("/proc");
    /** How long a scan stays valid. A scan takes about 10 ms with 20 services, and a large sweep takes many seconds. */
    private static final long SCAN_TTL_NANOS = Duration.ofSeconds(5).toNanos();
    /**
     * Limits the set to about 10 MB. Open files beyond this limit are not detected. A typical device has a few thousand
     * open files.
     */
    private static final int MAX_FILES = 100_000;

    private Set<FileId> openIds = Set.of();
    private long nextScanNanos = System.nanoTime();

    /** Returns whether a process has the file open. */
    public synchronized boolean isOpen(FileId file) {
        if (System.nanoTime() - nextScanNanos >= 0) {
            openIds = scan();
            nextScanNanos = System.nanoTime() + SCAN_TTL_NANOS;
        }
        return openIds.contains(file);
    }

    private static Set<FileId> scan() {
        Set<FileId> ids = new HashSet<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC_DIR, "[0-9]*")) {
            for (Path process : processes) {
                scan(process.resolve("fd"), ids);
            }
        } catch (IOException | DirectoryIteratorException e) {
            // Open files cannot be detected without /proc.
        }
        return ids;
    }

    private static void scan(Path descriptors, Set<FileId> ids) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(descriptors)) {
            for (Path descriptor : entries) {
                add(descriptor, ids);
            }
        } catch (IOException | DirectoryIteratorException e) {
            // The process has exited, or belongs to another user.
        }
    }

    private static void add(Path descriptor, Set<FileId> ids) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(descriptor, BasicFileAttributes.class);
            if (attributes.isRegularFile() && ids.size() < MAX_FILES) {
                ids.add(FileId.of(attributes));
            }
        } catch (IOException e) {
            // The file was closed in the meantime.
        }
    }
}
