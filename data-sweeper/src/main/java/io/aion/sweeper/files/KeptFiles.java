package io.aion.sweeper.files;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.UnicodeNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The files and folders that users have protected from all deletion rules. The list is stored with one path per line,
 * relative to AION's home.
 */
public final class KeptFiles {

    private static final int MAX_PATHS = 10_000;

    private final Path home;
    private final AtomicFile file;
    private volatile Snapshot snapshot;

    /**
     * A snapshot of the list.
     *
     * @param modifiedAt modification time of the list file; empty if it does not exist
     * @param composedPaths the paths in Unicode NFC, for comparisons
     */
    private record Snapshot(Optional<Instant> modifiedAt, Set<String> paths, Set<String> composedPaths) {

        Snapshot(Optional<Instant> modifiedAt, Set<String> paths) {
            this(modifiedAt, paths, paths.stream().map(UnicodeNames::composed).collect(Collectors.toSet()));
        }
    }

    /** Loads the list from the file. */
    public KeptFiles(Path home, AtomicFile file) throws IOException {
        this.home = home;
        this.file = file;
        this.snapshot = read();
    }

    private Snapshot read() throws IOException {
        // Read the modification time first, so that a concurrent change causes another reload.
        Optional<Instant> modifiedAt = file.lastModified();
        return new Snapshot(
                modifiedAt,
                file.read().lines().filter(line -> !line.isEmpty()).collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Reloads the list if the file has changed, because its disk may be mounted after AION starts. */
    private synchronized Snapshot reload() {
        try {
            if (!file.lastModified().equals(snapshot.modifiedAt())) {
                snapshot = read();
            }
            return snapshot;
        } catch (IOException e) {
            // Abort the caller, which must not delete anything without the list.
            throw new UncheckedIOException("could not read the list of files protected by 'aionctl keep'", e);
        }
    }

    /** Thrown if a path cannot be protected or released. */
    public static final class KeptPathException extends Exception {
        KeptPathException(String message) {
            super(message);
        }
    }

    /** Returns all protected paths, sorted. */
    public Collection<String> all() {
        return reload().paths().stream().sorted().toList();
    }

    /**
     * Returns whether a folder or one of its ancestors is protected. If the folder is at the top level, such as
     * {@code Data}, this method first reloads the list. A walk that starts at the top level therefore uses the current
     * list.
     */
    public boolean protectsFolder(String path) {
        String folder = UnicodeNames.composed(path);
        Set<String> protectedPaths = (folder.indexOf('/') < 0 ? reload() : snapshot).composedPaths();
        if (protectedPaths.isEmpty()) {
            return false;
        }
        for (int end = folder.length(); end > 0; end = folder.lastIndexOf('/', end - 1)) {
            if (protectedPaths.contains(folder.substring(0, end))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the names of the protected entries directly in a folder, in Unicode's composed form (NFC). */
    public Set<String> protectedNamesIn(String folder) {
        Set<String> protectedPaths = snapshot.composedPaths();
        String prefix = UnicodeNames.composed(folder) + "/";
        return protectedPaths.isEmpty()
                ? Set.of()
                : protectedPaths.stream()
                        .filter(path -> path.startsWith(prefix) && path.indexOf('/', prefix.length()) < 0)
                        .map(path -> path.substring(prefix.length()))
                        .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Protects a file, or a folder with all its content.
     *
     * @param path absolute, or relative to AION's home
     * @return the path as it is stored
     */
    public synchronized String protect(String path) throws KeptPathException, IOException {
        String relative = normalize(path);
        if (!Files.exists(home.resolve(relative), LinkOption.NOFOLLOW_LINKS)) {
            throw new KeptPathException(relative + " does not exist in " + home);
        }
        Set<String> updated = new TreeSet<>(reload().paths());
        updated.add(relative);
        if (updated.size() > MAX_PATHS) {
            throw new KeptPathException(
                    MAX_PATHS
                            + " paths are already protected, which is the maximum. Unprotect some with 'aionctl keep --release', or protect a whole folder instead.");
        }
        write(updated);
        return relative;
    }

    /** Removes the protection of a path, and returns the normalized path. */
    public synchronized String unprotect(String path) throws KeptPathException, IOException {
        String relative = normalize(path);
        Set<String> updated = new TreeSet<>(reload().paths());
        // Try the path as given, and then with links resolved.
        if (!remove(updated, HomePath.normalize(home, path)) && !remove(updated, relative)) {
            throw new KeptPathException(
                    relative + " is not protected from deletion; 'aionctl keep' lists the protected paths");
        }
        write(updated);
        return relative;
    }

    private static boolean remove(Set<String> paths, String path) {
        return paths.removeIf(stored -> UnicodeNames.composed(stored).equals(UnicodeNames.composed(path)));
    }

    private void write(Set<String> updated) throws IOException {
        file.write(String.join("\n", updated) + "\n");
        snapshot = new Snapshot(file.lastModified(), updated);
    }

    /**
     * Resolves the links in a path. Sweeps follow no links below their roots, so they see a file only at its real
     * location.
     */
    private String resolveLinks(String relative) {
        List<String> roots = new ArrayList<>(List.of(RuleScope.DATA, RuleSet.RUN_DIR));
        roots.addAll(LinkedFolders.scan(home).names());
        for (String root : roots) {
            try {
                Path folder = home.resolve(root).toRealPath();
                Path file = home.resolve(relative).toRealPath();
                if (file.startsWith(folder)) {
                    return Path.of(root).resolve(folder.relativize(file)).toString();
                }
            } catch (IOException e) {
                // The root or the file does not exist, so there is no link to resolve.
            }
        }
        return relative;
    }

    private String normalize(String path) throws KeptPathException, IOException {
        try {
            String relative = resolveLinks(
                    HomePath.spellings(home, HomePath.normalize(home, path)).getFirst());
            boolean isInSweptFolder =
                    relative.startsWith(RuleScope.DATA + "/") || relative.startsWith(RuleSet.RUN_DIR + "/");
            // The list file can't store a line break. U+FFFD marks a name that could not be decoded.
            if (!isInSweptFolder || relative.indexOf('\n') >= 0 || relative.indexOf('\uFFFD') >= 0) {
                throw new KeptPathException(
                        "'" + path + "' is not a path that AION cleans up. AION deletes files only in "
                                + home.resolve(RuleScope.DATA) + ". Use a path such as Data/camera_1/a.jpg");
            }
            return relative;
        } catch (InvalidPathException e) {
            throw new KeptPathException("'" + path + "' is not a path: " + e.getReason());
        }
    }
}
