package io.aion.send.files;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the local files that an outgoing kanban (message) lists, and checks that they may be sent to another device.
 */
final class SourcePaths {

    /** Matches the folder names that {@link IncomingFileStore#transferKey} creates. */
    private static final Pattern TRANSFER_KEY_PATTERN = Pattern.compile("[0-9a-f-]{36}");

    private SourcePaths() {}

    /**
     * Returns the real path of an entry of {@code fileList}. Follows only links that stay within the microservices'
     * data.
     *
     * @param dataFolder the folder {@code AION_HOME/Data}
     * @param trail identifies the instance whose folder is the base of a relative path
     */
    static Path resolve(Path dataFolder, Kanban kanban, Trail trail, String entry)
            throws IOException, UnsendableException {
        Path base = dataFolder.resolve(
                kanban.dataPath().isEmpty() ? trail.service() + "_" + trail.number() : kanban.dataPath());
        Path source = findSpellingOnDisk(base.resolve(entry).normalize());
        Path realPath = source.toRealPath();
        if (isInside(realPath, dataFolder)
                || (source.startsWith(dataFolder)
                        && isOnLinkedDisk(realPath, dataFolder, dataFolder.relativize(source)))) {
            return realPath;
        }
        throw new UnsendableException("the file " + source + " is not in " + dataFolder
                + "; only files in that folder can be sent to other devices, so write it there");
    }

    /**
     * Returns whether the file is outside {@code dataFolder} only because an instance's folder, or its subfolder
     * {@code received}, is a link to another disk.
     */
    private static boolean isOnLinkedDisk(Path realPath, Path dataFolder, Path relativePath) throws IOException {
        Path instanceFolder = dataFolder.resolve(relativePath.getName(0));
        if (relativePath.getNameCount() > 1 && isInside(realPath, instanceFolder)) {
            return true;
        }
        // The path must be INSTANCE/received/TRANSFER/..., so that a link named 'received' does not expose the rest of
        // its target.
        return relativePath.getNameCount() > 2
                && relativePath.getName(1).toString().equals(IncomingFileStore.RECEIVED_FOLDER)
                && TRANSFER_KEY_PATTERN
                        .matcher(relativePath.getName(2).toString())
                        .matches()
                && realPath.startsWith(instanceFolder
                        .resolve(IncomingFileStore.RECEIVED_FOLDER)
                        .toRealPath()
                        .resolve(relativePath.getName(2)));
    }

    private static boolean isInside(Path realPath, Path folder) throws IOException {
        Path realFolder = folder.toRealPath();
        return realPath.startsWith(realFolder) && !realPath.equals(realFolder);
    }

    /**
     * Returns the path in the Unicode spelling that exists on disk, or the given path if there is none. For example,
     * macOS writes "ü" as two characters, and keyboards as one.
     */
    private static Path findSpellingOnDisk(Path path) throws IOException {
        if (path.getParent() == null || Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return path;
        }
        Path folder = findSpellingOnDisk(path.getParent());
        Path exact = folder.resolve(path.getFileName());
        String name = normalizedName(exact);
        // An ASCII name has only one spelling.
        if (name.chars().allMatch(character -> character < 0x80)
                || Files.exists(exact, LinkOption.NOFOLLOW_LINKS)
                || !Files.isDirectory(folder)) {
            return exact;
        }
        try (Stream<Path> siblings = Files.list(folder)) {
            return siblings.filter(sibling -> normalizedName(sibling).equals(name))
                    .min(Comparator.naturalOrder())
                    .orElse(exact);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static String normalizedName(Path path) {
        return Normalizer.normalize(path.getFileName().toString(), Normalizer.Form.NFC);
    }
}
