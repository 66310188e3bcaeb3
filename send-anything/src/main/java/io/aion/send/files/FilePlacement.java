package io.aion.send.files;

import io.aion.send.plan.TransferPaths;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Chooses the staging folder of a transfer, and moves its complete files from there to the folders of the receiving
 * instance. The instance's data folder and its subfolders may each be a mount point, or a link to another disk.
 */
final class FilePlacement {

    private static final String STAGING = ".in-hand/arriving";

    private FilePlacement() {}

    /**
     * Returns the two possible staging folders. The second lies in the subfolder {@code received}, and is used if that
     * subfolder is on another mount.
     */
    static List<Path> stagingFolders(Path owner) {
        return List.of(
                owner.resolve(STAGING),
                owner.resolve(IncomingFileStore.RECEIVED).resolve(STAGING));
    }

    /** Creates the staging folder of a transfer, on the disk of its final location. */
    static Path stage(Path owner, String key) throws IOException {
        List<Path> staging = stagingFolders(owner);
        Path own = staging.getFirst().resolve(key);
        if (!isOtherMount(owner, owner.resolve(IncomingFileStore.RECEIVED))) {
            return Files.createDirectories(own);
        }
        // Discard anything that was staged before the subfolder "received" got its own mount. The remaining files may
        // not fit on the old disk.
        FileSystemUtils.deleteRecursively(own);
        return Files.createDirectories(staging.getLast().resolve(key));
    }

    /**
     * Returns whether the folders are on different mounts. To find out, it tries to move a nonexistent file from one
     * folder to the other. Linux reports a move across mounts before it looks for the file. Device numbers are not
     * enough, because a container's volumes can be different mounts of one disk.
     */
    private static boolean isOtherMount(Path folder, Path other) {
        try {
            Files.move(
                    folder.resolve(".aion-no-such-file"),
                    other.resolve(".aion-no-such-file"),
                    StandardCopyOption.ATOMIC_MOVE);
            return false;
        } catch (IOException e) {
            return e instanceof AtomicMoveNotSupportedException;
        }
    }

    /**
     * Moves the complete files and payloads to their final location.
     *
     * @param folder the staging folder from {@link #stage}
     */
    static void move(Path folder, Path owner, String key) throws IOException {
        Path files = folder.resolve(TransferPaths.FILES);
        if (Files.exists(files)) {
            Path received = ensureFolder(owner, IncomingFileStore.RECEIVED);
            // Remove the files of an earlier delivery, in case a user has resent the kanban.
            FileSystemUtils.deleteRecursively(received.resolve(key));
            // The files that arrived first may be days old. New timestamps keep the data-sweeper from deleting them
            // before their kanban arrives.
            FileTime now = FileTime.from(Instant.now());
            walk(files, file -> Files.setLastModifiedTime(file, now));
            rename(files, received.resolve(key), folder);
            AtomicFile.fsync(received);
        }
        Path payloads = folder.resolve(TransferPaths.PAYLOADS);
        if (Files.exists(payloads)) {
            Path destination = ensureFolder(owner, TransferPaths.PAYLOADS);
            try (var entries = Files.newDirectoryStream(payloads)) {
                for (Path payload : entries) {
                    rename(payload, destination.resolve(payload.getFileName()), folder);
                }
            }
            AtomicFile.fsync(destination);
        }
    }

    private static Path ensureFolder(Path owner, String name) throws IOException {
        Path destination = owner.resolve(name);
        if (!Files.isDirectory(destination)) {
            Files.createDirectories(destination);
            AtomicFile.fsync(owner);
        }
        return destination;
    }

    /**
     * Moves a file or folder. Across disks, it copies the source and then deletes it. After a crash, source and target
     * are each either complete or missing.
     */
    private static void rename(Path source, Path target, Path transfer) throws IOException {
        try {
            Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            Path part = target.resolveSibling("." + target.getFileName() + ".part");
            Path copied = transfer.resolve("copied");
            FileSystemUtils.deleteRecursively(part);
            try {
                walk(source, path -> copy(path, part.resolve(source.relativize(path))));
                walk(part, AtomicFile::fsync);
                Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                FileSystemUtils.deleteRecursively(part);
            }
            AtomicFile.fsync(Objects.requireNonNull(target.getParent()));
            FileSystemUtils.deleteRecursively(copied);
            // Rename the source before deleting it, so that a crash cannot leave it half deleted.
            FileSystemUtils.deleteRecursively(Files.move(source, copied, StandardCopyOption.ATOMIC_MOVE));
        }
    }

    /** Copies a file with its holes, or creates a folder. */
    private static void copy(Path source, Path target) throws IOException {
        if (Files.isDirectory(source)) {
            Files.createDirectory(target);
            return;
        }
        try (FileChannel in = FileChannel.open(source);
                FileChannel out = FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long from = 0;
            for (FileHole hole : FileHole.find(source, in.size(), FileHole.MAX_HOLES)) {
                copy(in, out, from, hole.start());
                from = hole.end();
            }
            copy(in, out, from, in.size());
        }
    }

    private static void copy(FileChannel in, FileChannel out, long from, long to) throws IOException {
        out.position(from);
        for (long position = from; position < Math.min(to, in.size()); ) {
            position += in.transferTo(position, to - position, out);
        }
    }

    private interface PathAction {
        void apply(Path path) throws IOException;
    }

    private static void walk(Path root, PathAction action) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : (Iterable<Path>) all::iterator) {
                action.apply(path);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
