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
 * Files that a process has open, as far as this one may see: those of its own user or, as root, of all users. They are known by device and
 * inode, so that it does not matter by which name, link or container they were opened.
 *
 * <p>Each sweep needs one of its own. A file system gives the inode of a deleted file to the next new one, which an earlier look
 * would take for open.
 */
public final class OpenFiles {

    private static final Path PROCESSES = Path.of("/proc");
    /** A look takes some 10 ms on a device with 20 services; a sweep of a million files takes many seconds. */
    private static final long FRESH = Duration.ofSeconds(5).toNanos();
    /** 10 MB; a device has a few thousand. */
    private static final int MOST = 100_000;

    private Set<FileId> open = Set.of();
    private long next = System.nanoTime();

    /** Whether a process has it open. */
    public synchronized boolean has(FileId file) {
        if (System.nanoTime() - next >= 0) {
            open = look();
            next = System.nanoTime() + FRESH;
        }
        return open.contains(file);
    }

    private static Set<FileId> look() {
        Set<FileId> found = new HashSet<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            for (Path process : processes) {
                look(process.resolve("fd"), found);
            }
        } catch (IOException | DirectoryIteratorException e) {
            // Without /proc nobody can say.
        }
        return found;
    }

    private static void look(Path descriptors, Set<FileId> found) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(descriptors)) {
            for (Path file : files) {
                add(file, found);
            }
        } catch (IOException | DirectoryIteratorException e) {
            // It has ended, or belongs to another user.
        }
    }

    private static void add(Path descriptor, Set<FileId> found) {
        try {
            BasicFileAttributes file = Files.readAttributes(descriptor, BasicFileAttributes.class);
            if (file.isRegularFile() && found.size() < MOST) {
                found.add(FileId.of(file));
            }
        } catch (IOException e) {
            // Closed meanwhile.
        }
    }
}
