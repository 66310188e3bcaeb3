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

    /** Matches the folder names that {@link IncomingFileStore#key} creates. */
    private static final Pattern TRANSFER = Pattern.compile("[0-9a-f-]{36}");

    private SourcePaths() {}

    /**
     * Returns the real path of an entry of {@code fileList}. Follows only links that stay within the microservices'
     * data.
     *
     * @param data the folder {@code AION_HOME/Data}
     * @param trail identifies the instance whose folder is the base of a relative path
     */
    static Path find(Path data, Kanban kanban, Trail trail, String entry) throws IOException, UnsendableException {
        Path base =
                data.resolve(kanban.dataPath().isEmpty() ? trail.service() + "_" + trail.number() : kanban.dataPath());
        Path source = spelledAsOnDisk(base.resolve(entry).normalize());
        Path real = source.toRealPath();
        if (inside(real, data) || (source.startsWith(data) && isOnLinkedDisk(real, data, data.relativize(source)))) {
            return real;
        }
        throw new UnsendableException("its file " + source + " is not in " + data
                + "; only files from there cross to other devices: have it written there");
    }

    /**
     * Returns whether the file is outside {@code data} only because an instance's folder, or its subfolder
     * {@code received}, is a link to another disk.
     */
    private static boolean isOnLinkedDisk(Path real, Path data, Path relative) throws IOException {
        Path owner = data.resolve(relative.getName(0));
        if (relative.getNameCount() > 1 && inside(real, owner)) {
            return true;
        }
        // The path must be INSTANCE/received/TRANSFER/..., so that a link named 'received' does not expose the rest of
        // its target.
        return relative.getNameCount() > 2
                && relative.getName(1).toString().equals(IncomingFileStore.RECEIVED)
                && TRANSFER.matcher(relative.getName(2).toString()).matches()
                && real.startsWith(
                        owner.resolve(IncomingFileStore.RECEIVED).toRealPath().resolve(relative.getName(2)));
    }

    private static boolean inside(Path real, Path folder) throws IOException {
        Path realFolder = folder.toRealPath();
        return real.startsWith(realFolder) && !real.equals(realFolder);
    }

    /**
     * Returns the path in the Unicode spelling that exists on disk, or the given path if there is none. For example,
     * macOS writes "ü" as two characters, and keyboards as one.
     */
    private static Path spelledAsOnDisk(Path path) throws IOException {
        if (path.getParent() == null || Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return path;
        }
        Path folder = spelledAsOnDisk(path.getParent());
        Path exact = folder.resolve(path.getFileName());
        String name = normalizedName(exact);
        // An ASCII name has only one spelling.
        if (name.chars().allMatch(each -> each < 0x80)
                || Files.exists(exact, LinkOption.NOFOLLOW_LINKS)
                || !Files.isDirectory(folder)) {
            return exact;
        }
        try (Stream<Path> siblings = Files.list(folder)) {
            return siblings.filter(each -> normalizedName(each).equals(name))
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
