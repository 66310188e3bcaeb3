package io.aion.sweeper.files;

import io.aion.services.InstanceFolders;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The links and mounts that the sweeper follows, so that users can move data to another disk. The folder of a
 * microservice instance, such as {@code Data/camera_1}, may be a link. Its subfolders {@code received} and
 * {@code payload} may be links or mounts. Below {@code Data}, a sweep follows no other link and enters no other mount.
 *
 * <p>Folders that overlap are skipped. A file in both would have two paths, and a sweep could delete it under one path
 * while a kanban needs it under the other.
 *
 * @param targets the real path of each swept folder, by its path relative to AION's home
 * @param skipReasons the reason for each skipped folder, for display
 * @param mounts all mount points at the time of the scan
 */
public record LinkedFolders(Map<String, Path> targets, Map<String, String> skipReasons, MountTable mounts) {

    /** Reads the links and mounts as they are now. Finds none if {@code Data} can't be read. */
    public static LinkedFolders scan(Path home) {
        LinkedFolders result = new LinkedFolders(new TreeMap<>(), new TreeMap<>(), MountTable.read());
        List<String> instances = listInstances(home);
        Map<String, Path> candidates = new TreeMap<>();
        for (String instance : instances) {
            if (Files.isSymbolicLink(home.resolve(instance))) {
                realDirectory(home.resolve(instance)).ifPresent(target -> candidates.put(instance, target));
            }
        }
        // Classify the instance folders before their subfolders. If a subfolder links into another instance's folder,
        // this order skips only the subfolder, and still sweeps the other instance.
        result.classify(home, candidates);
        for (String instance : instances) {
            if (!result.skipReasons.containsKey(instance)) {
                Path walkRoot = result.startPath(home, result.enclosingRoot(instance));
                for (String name :
                        List.of(instance + "/" + RuleSet.RECEIVED_DIR, instance + "/" + RuleSet.PAYLOAD_DIR)) {
                    Path path = home.resolve(name);
                    if (Files.isSymbolicLink(path) || result.isBehindMount(path, walkRoot)) {
                        realDirectory(path).ifPresent(target -> candidates.put(name, target));
                    }
                }
            }
        }
        result.classify(home, candidates);
        return result;
    }

    /** Lists the entries of {@code Data} that are named like an instance, relative to AION's home. */
    private static List<String> listInstances(Path home) {
        try (Stream<Path> entries = Files.list(home.resolve(RuleScope.DATA))) {
            return entries.filter(entry ->
                            InstanceFolders.isInstanceFolder(entry.getFileName().toString()))
                    // U+FFFD marks a name that could not be decoded, and so can't be turned back into a path.
                    .filter(entry -> entry.getFileName().toString().indexOf('\uFFFD') < 0)
                    .map(entry -> RuleScope.DATA + "/" + entry.getFileName())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            // Return nothing, because a partial list could hide that two links share a folder.
            return List.of();
        }
    }

    /** Returns whether a walk from the root stops at a mount before it enters the folder. */
    private boolean isBehindMount(Path folder, Path root) {
        try {
            Path realRoot = root.toRealPath();
            return !Files.getAttribute(folder, "unix:dev").equals(Files.getAttribute(root, "unix:dev"))
                    || Stream.iterate(
                                    folder.toRealPath(),
                                    path -> path != null && !path.equals(realRoot),
                                    Path::getParent)
                            .anyMatch(path -> mounts.isMountPoint(path.toString()));
        } catch (IOException e) {
            return false;
        }
    }

    /** Adds each candidate that is not classified yet to either the swept or the skipped folders. */
    private void classify(Path home, Map<String, Path> candidates) {
        candidates.forEach((name, target) -> {
            if (!targets.containsKey(name) && !skipReasons.containsKey(name)) {
                skipReason(home, name, target, candidates)
                        .ifPresentOrElse(reason -> skipReasons.put(name, reason), () -> targets.put(name, target));
            }
        });
    }

    /**
     * Returns the reason for skipping a folder, or empty if it can be swept. A folder is skipped if its target overlaps
     * with AION's own folders or with another linked folder.
     */
    private static Optional<String> skipReason(Path home, String name, Path target, Map<String, Path> candidates) {
        boolean isLink = Files.isSymbolicLink(home.resolve(name));
        String messagePrefix =
                isLink ? "it is a link to " + target + ", which overlaps with " : "its mount overlaps with ";
        String advice = isLink ? "; point the link to a separate folder" : "; mount a separate folder instead";
        // A mount lies inside AION's home and inside its instance's folder, so it always overlaps with both. Check
        // those two overlaps only for a link.
        if (isLink
                && Stream.of("", RuleScope.DATA, RuleSet.RUN_DIR, "config", "secrets")
                        .flatMap(aionFolder -> realPath(home.resolve(aionFolder)).stream())
                        .anyMatch(aionFolder -> overlaps(aionFolder, target))) {
            return Optional.of(messagePrefix + "AION_HOME" + advice);
        }
        return candidates.entrySet().stream()
                .filter(other -> !other.getKey().equals(name) && (isLink || !name.startsWith(other.getKey() + "/")))
                .filter(other -> overlaps(other.getValue(), target))
                .findFirst()
                .map(other -> messagePrefix + other.getKey() + advice);
    }

    private static boolean overlaps(Path first, Path second) {
        try {
            // One disk that is mounted twice has two real paths.
            return first.startsWith(second) || second.startsWith(first) || Files.isSameFile(first, second);
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<Path> realDirectory(Path path) {
        return realPath(path).filter(Files::isDirectory);
    }

    private static Optional<Path> realPath(Path path) {
        try {
            return Optional.of(path.toRealPath());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the swept folders, relative to AION's home. */
    public List<String> names() {
        return List.copyOf(targets.keySet());
    }

    /** Returns whether a path, relative to AION's home, is one of these folders or lies inside one. */
    public boolean covers(String path) {
        return !targets.isEmpty() && !enclosingRoot(path).equals(RuleScope.DATA);
    }

    /** Returns the innermost linked folder that contains the path, or else {@code Data}. */
    public String enclosingRoot(String path) {
        for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
            if (targets.containsKey(path.substring(0, end))) {
                return path.substring(0, end);
            }
        }
        return RuleScope.DATA;
    }

    /**
     * Returns the path at which a walk of the folder starts. For a link, this is the target that {@link #scan} checked,
     * even if the link has changed since.
     */
    public Path startPath(Path home, String folder) {
        return targets.getOrDefault(folder, home.resolve(folder));
    }
}
