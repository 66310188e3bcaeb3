package io.aion.fleet.workers;

import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.spring.AtomicFile;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Builds the folder from which a version of a user's program runs, and publishes it atomically. The version's manifest
 * lists the files, and the {@link ProgramStore} holds their content.
 *
 * <p>The folder looks like an edit of the previous version: it inherits the package environments {@code .venv} and
 * {@code node_modules}, and unchanged files keep their timestamps. A program's {@code run} script therefore reinstalls
 * packages only if their list has changed.
 */
record ProgramUnpacker(ProgramStore store) {

    /**
     * Files of this size or more become read-only hard links, unless they are executable. All other files are copied,
     * so that the program may change them.
     */
    private static final long LINK_THRESHOLD_BYTES = 1 << 20;

    private static final List<String> ENVIRONMENT_FOLDERS = List.of(".venv", "node_modules");

    /** The files into which pip writes the path of the environment or of the program. */
    private static final Pattern FILES_WITH_PATHS =
            Pattern.compile("bin/[^/]+|.*/(?:[^/]+\\.pth|__editable__[^/]*\\.py)");

    /**
     * Unpacks a version.
     *
     * @param previousId the running version of the same folder; empty for none
     */
    void unpack(ProgramManifest manifest, String previousId) throws IOException {
        Path versionFolder = store.versionPath(manifest.id());
        Path stagingFolder = ProgramStore.partialPath(versionFolder);
        FileSystemUtils.deleteRecursively(stagingFolder);
        store.requireSpace(manifest.files().stream()
                .filter(file -> !isHardLinked(file))
                .mapToLong(ProgramFile::size)
                .sum());
        Path previousFolder = store.versionPath(previousId);
        Set<ProgramFile> previousFiles = Set.copyOf(
                previousId.isEmpty()
                        ? List.of()
                        : store.readManifest(previousId)
                                .map(ProgramManifest::files)
                                .orElse(List.of()));
        FileTime now = FileTime.from(Instant.now());
        Set<Path> folders = new TreeSet<>(Set.of(Files.createDirectories(stagingFolder)));
        for (ProgramFile file : manifest.files()) {
            Path target = stagingFolder.resolve(file.path());
            for (Path folder = target.getParent(); folder != null && folders.add(folder); folder = folder.getParent()) {
                Files.createDirectories(folder);
            }
            Path previousCopy = previousFolder.resolve(file.path());
            writeFile(
                    file,
                    target,
                    previousFiles.contains(file) && Files.exists(previousCopy)
                            ? Files.getLastModifiedTime(previousCopy)
                            : now);
        }
        for (Path folder : folders) {
            for (String name : ENVIRONMENT_FOLDERS) {
                Path environment =
                        previousFolder.resolve(stagingFolder.relativize(folder)).resolve(name);
                if (!previousFiles.isEmpty() && Files.isDirectory(environment, LinkOption.NOFOLLOW_LINKS)) {
                    cloneEnvironment(environment, folder.resolve(name), previousFolder, versionFolder);
                }
            }
            AtomicFile.fsync(folder);
        }
        ProgramStore.commit(versionFolder);
    }

    private void writeFile(ProgramFile file, Path target, FileTime modified) throws IOException {
        if (isHardLinked(file)) {
            Files.createLink(target, store.contentPath(file.hash()));
            return;
        }
        Files.copy(store.contentPath(file.hash()), target);
        Files.setPosixFilePermissions(
                target, PosixFilePermissions.fromString(file.executable() ? "rwxr-xr-x" : "rw-r--r--"));
        Files.setLastModifiedTime(target, modified);
        AtomicFile.fsync(target);
    }

    private static boolean isHardLinked(ProgramFile file) {
        return file.size() >= LINK_THRESHOLD_BYTES && !file.executable();
    }

    /**
     * Clones an environment with hard links, which take no space. pip and npm replace files instead of modifying them,
     * so the earlier version stays intact.
     */
    private static void cloneEnvironment(Path from, Path to, Path previousFolder, Path versionFolder)
            throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path source : (Iterable<Path>) paths::iterator) {
                String path = from.relativize(source).toString();
                Path target = to.resolve(from.relativize(source));
                if (Files.isSymbolicLink(source)) {
                    Files.createSymbolicLink(target, Files.readSymbolicLink(source));
                } else if (Files.isDirectory(source)) {
                    Files.createDirectory(target);
                } else if (FILES_WITH_PATHS.matcher(path).matches() && Files.size(source) < LINK_THRESHOLD_BYTES) {
                    // Replace the old version ID in the paths. IDs have a fixed length, so the replacement does not
                    // corrupt a binary file.
                    String text = Files.readString(source, StandardCharsets.ISO_8859_1)
                            .replace(
                                    String.valueOf(previousFolder.getFileName()),
                                    String.valueOf(versionFolder.getFileName()));
                    Files.writeString(target, text, StandardCharsets.ISO_8859_1);
                    Files.setPosixFilePermissions(target, Files.getPosixFilePermissions(source));
                    AtomicFile.fsync(target);
                } else {
                    Files.createLink(target, source);
                }
            }
        }
    }
}
