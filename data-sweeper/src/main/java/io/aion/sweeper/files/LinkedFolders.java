package io.aion.sweeper.files;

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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The links and mounts that the sweeper follows, so that users can move data to another disk. The folder of a
 * microservice instance, such as {@code Data/camera_1}, may be a link. Its subfolders {@code received} and
 * {@code payload} may be links or mounts. The sweeper follows no other link and enters no other mount.
 *
 * <p>Folders that overlap are skipped. A file in both would have two paths, and a sweep could delete it under one path
 * while a kanban needs it under the other.
 *
 * @param targets the real path of each swept folder, by its path relative to AION's home
 * @param refusals the reason for each skipped folder, for display
 */
public record LinkedFolders(Map<String, Path> targets, Map<String, String> refusals) {

    private static final Pattern INSTANCE = Pattern.compile(".+_[0-9]+");

    /** Reads the links and mounts as they are now. Finds none if {@code Data} can't be read. */
    public static LinkedFolders scan(Path home) {
        LinkedFolders result = new LinkedFolders(new TreeMap<>(), new TreeMap<>());
        List<String> instances = instances(home);
        Map<String, Path> found = new TreeMap<>();
        for (String instance : instances) {
            if (Files.isSymbolicLink(home.resolve(instance))) {
                folder(home.resolve(instance)).ifPresent(target -> found.put(instance, target));
            }
        }
        // Classify the instance folders before their subfolders. If a subfolder links into another instance's folder,
        // only that subfolder is then skipped, and the other instance is still swept.
        result.classify(home, found);
        for (String instance : instances) {
            if (!result.refusals.containsKey(instance)) {
                Path walked = result.root(home, result.rootOf(instance));
                for (String name : List.of(instance + "/" + RuleSet.RECEIVED, instance + "/" + RuleSet.PAYLOAD)) {
                    Path path = home.resolve(name);
                    if (Files.isSymbolicLink(path) || onOtherFileSystems(path, walked)) {
                        folder(path).ifPresent(target -> found.put(name, target));
                    }
                }
            }
        }
        result.classify(home, found);
        return result;
    }

    /** Lists the entries of {@code Data} that are named like an instance, relative to AION's home. */
    private static List<String> instances(Path home) {
        try (Stream<Path> entries = Files.list(home.resolve(RuleScope.DATA))) {
            return entries.filter(entry ->
                            INSTANCE.matcher(entry.getFileName().toString()).matches())
                    // U+FFFD marks a name that could not be decoded, and so can't be turned back into a path.
                    .filter(entry -> entry.getFileName().toString().indexOf('\uFFFD') < 0)
                    .map(entry -> RuleScope.DATA + "/" + entry.getFileName())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            // Return nothing, because a partial list could hide that two links share a folder.
            return List.of();
        }
    }

    private static boolean onOtherFileSystems(Path one, Path other) {
        try {
            return !Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
        } catch (IOException e) {
            return false;
        }
    }

    /** Adds each candidate that is not classified yet to either the swept or the skipped folders. */
    private void classify(Path home, Map<String, Path> found) {
        found.forEach((name, target) -> {
            if (!targets.containsKey(name) && !refusals.containsKey(name)) {
                refusal(home, name, target, found)
                        .ifPresentOrElse(reason -> refusals.put(name, reason), () -> targets.put(name, target));
            }
        });
    }

    /**
     * Returns the reason for skipping a folder, or empty if it can be swept. A folder is skipped if its target overlaps
     * with AION's own folders or with another linked folder.
     */
    private static Optional<String> refusal(Path home, String name, Path target, Map<String, Path> found) {
        boolean link = Files.isSymbolicLink(home.resolve(name));
        String overlaps = link ? "it is a link to " + target + ", which overlaps with " : "its mount overlaps with ";
        String advice = link ? "; link it to a folder of its own" : "; mount a folder of its own";
        // Compare only links with AION's own folders and with their instance's folder. A mount always overlaps with
        // these, because it lies inside them.
        if (link
                && Stream.of("", RuleScope.DATA, RuleSet.RUN, "config", "secrets")
                        .flatMap(own -> real(home.resolve(own)).stream())
                        .anyMatch(own -> overlap(own, target))) {
            return Optional.of(overlaps + "AION_HOME" + advice);
        }
        return found.entrySet().stream()
                .filter(other -> !other.getKey().equals(name) && (link || !name.startsWith(other.getKey() + "/")))
                .filter(other -> overlap(other.getValue(), target))
                .findFirst()
                .map(other -> overlaps + other.getKey() + advice);
    }

    private static boolean overlap(Path one, Path other) {
        try {
            // One disk that is mounted twice has two real paths.
            return one.startsWith(other) || other.startsWith(one) || Files.isSameFile(one, other);
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<Path> folder(Path path) {
        return real(path).filter(Files::isDirectory);
    }

    private static Optional<Path> real(Path path) {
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
        return !targets.isEmpty() && !rootOf(path).equals(RuleScope.DATA);
    }

    /** Returns the innermost linked folder that contains the path, or else {@code Data}. */
    public String rootOf(String path) {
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
    public Path root(Path home, String folder) {
        return targets.getOrDefault(folder, home.resolve(folder));
    }
}
