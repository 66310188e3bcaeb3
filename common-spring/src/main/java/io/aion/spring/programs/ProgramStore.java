package io.aion.spring.programs;

import io.aion.programs.ContentHash;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Stores the program folders that a master device distributes to its worker devices. The store lies in
 * {@code AION_HOME/programs} and is content-addressed: a version's ID is the hash of its manifest. An entry's name ends
 * in {@code .part} until it is complete and on disk.
 *
 * <ul>
 *   <li>{@code manifests/ID}: the file list of one version of a folder
 *   <li>{@code files/HASH}: the content of a file, stored once
 *   <li>{@code versions/ID/}: on a worker, the unpacked version from which microservices run
 * </ul>
 */
public final class ProgramStore {

    private static final String PARTIAL_SUFFIX = ".part";

    /**
     * The disk space to leave free. RabbitMQ blocks publishers below 50 MB, and each instance may write 20 MB of logs.
     */
    private static final long MIN_FREE_BYTES = 200_000_000;

    private final Path root;

    /** Creates an instance for AION's home folder. The store's folders are created on the first write. */
    public ProgramStore(Path home) {
        root = home.resolve("programs");
    }

    /** Returns the path of an unpacked version, which need not exist. */
    public Path versionPath(String id) {
        return root.resolve("versions").resolve(id);
    }

    /** Returns the path of a file's content, which need not exist. */
    public Path contentPath(String hash) {
        return root.resolve("files").resolve(hash);
    }

    /** Returns the path of a manifest, which need not exist. */
    public Path manifestPath(String id) {
        return root.resolve("manifests").resolve(id);
    }

    /** Returns the temporary path at which an entry is written. */
    public static Path partialPath(Path entry) {
        return entry.resolveSibling(entry.getFileName() + PARTIAL_SUFFIX);
    }

    /** Reads a manifest. Returns empty if it is missing or corrupt. */
    public Optional<ProgramManifest> readManifest(String id) throws IOException {
        try {
            byte[] content = Files.readAllBytes(manifestPath(id));
            return ContentHash.of(content).equals(id) ? Optional.of(ProgramManifest.parse(content)) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /**
     * Stores a manifest. Call this before storing its files, because {@link #deleteUnused} spares the files of recent
     * manifests.
     */
    public void add(ProgramManifest manifest) throws IOException {
        for (String folder : List.of("files", "manifests", "versions")) {
            Files.createDirectories(
                    root.resolve(folder),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        Path entry = manifestPath(manifest.id());
        Files.write(partialPath(entry), manifest.toBytes());
        commit(entry);
    }

    /** Marks a version as recent, so that {@link #deleteUnused} keeps it although no services.yml refers to it yet. */
    public void touch(String id) throws IOException {
        Files.setLastModifiedTime(manifestPath(id), FileTime.from(Instant.now()));
    }

    /**
     * Returns whether the store has the file's content. Verifies the hash, and deletes the content if it is corrupt.
     */
    public boolean hasContent(ProgramFile file) throws IOException {
        Path entry = contentPath(file.hash());
        if (Files.exists(entry) && ContentHash.of(entry).equals(file.hash())) {
            return true;
        }
        Files.deleteIfExists(entry);
        return false;
    }

    /**
     * Verifies the {@linkplain #partialPath partial} file and moves it into place.
     *
     * @return false if the hash is wrong, in which case the file is deleted
     */
    public boolean verifyAndCommit(ProgramFile file) throws IOException {
        Path entry = contentPath(file.hash());
        if (!ContentHash.of(partialPath(entry)).equals(file.hash())) {
            Files.delete(partialPath(entry));
            return false;
        }
        Files.setPosixFilePermissions(partialPath(entry), PosixFilePermissions.fromString("r--r--r--"));
        commit(entry);
        return true;
    }

    /** Syncs a partial file or folder, and moves it into place. */
    public static void commit(Path entry) throws IOException {
        sync(partialPath(entry));
        Files.move(partialPath(entry), entry, StandardCopyOption.ATOMIC_MOVE);
        sync(entry.resolveSibling("."));
    }

    /** Syncs a file, or a folder's entries, to disk. */
    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Checks the free disk space.
     *
     * @throws IOException if writing this many bytes would leave too little for kanban
     */
    public void requireSpace(long bytes) throws IOException {
        long free = Files.getFileStore(root).getUsableSpace();
        if (bytes > 0 && free - bytes < MIN_FREE_BYTES) {
            throw new IOException("the disk that holds " + root + " is too full: the files need "
                    + Math.ceilDiv(bytes, 1_000_000) + " MB, " + free / 1_000_000 + " MB are free, and "
                    + MIN_FREE_BYTES / 1_000_000 + " MB must stay free");
        }
    }

    /**
     * Deletes the unused versions, with their manifests and file contents.
     *
     * @param usedIds the versions to keep
     * @param cutoff versions that were added or touched after this time are also kept
     */
    public void deleteUnused(Set<String> usedIds, Instant cutoff) throws IOException {
        Set<String> keptIds = new HashSet<>(usedIds);
        List<Path> manifests = entries("manifests");
        for (Path manifest : manifests) {
            if (Files.getLastModifiedTime(manifest).toInstant().isAfter(cutoff)) {
                keptIds.add(baseName(manifest));
            }
        }
        Set<String> keptHashes = new HashSet<>();
        for (String id : keptIds) {
            readManifest(id).ifPresent(manifest -> manifest.files().forEach(file -> keptHashes.add(file.hash())));
        }
        List<Path> unused = new ArrayList<>();
        for (Path version : entries("versions")) {
            if (!keptIds.contains(baseName(version))) {
                // Rename first, so that a half-deleted folder is not mistaken for a version.
                Path obsolete = version.resolveSibling(baseName(version) + PARTIAL_SUFFIX);
                if (!version.equals(obsolete)) {
                    FileSystemUtils.deleteRecursively(obsolete);
                    Files.move(version, obsolete);
                }
                unused.add(obsolete);
            }
        }
        manifests.stream().filter(entry -> !keptIds.contains(baseName(entry))).forEach(unused::add);
        entries("files").stream()
                .filter(entry -> !keptHashes.contains(baseName(entry)))
                .forEach(unused::add);
        for (Path entry : unused) {
            FileSystemUtils.deleteRecursively(entry);
        }
    }

    private List<Path> entries(String folder) throws IOException {
        try (Stream<Path> entries = Files.list(root.resolve(folder))) {
            return entries.toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static String baseName(Path entry) {
        return entry.getFileName().toString().replace(PARTIAL_SUFFIX, "");
    }
}
