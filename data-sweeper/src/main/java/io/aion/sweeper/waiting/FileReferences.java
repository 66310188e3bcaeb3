package io.aion.sweeper.waiting;

import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.sweeper.rules.RuleScope;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Extracts the paths that a kanban refers to, relative to AION's home. Containers may mount the data folder elsewhere,
 * so any path segment named {@code Data} counts as that folder.
 *
 * @param dataFolders the paths under which this process sees the data folder
 * @param linkTargets maps each folder that is linked to another disk, such as {@code Data/camera_1}, to its real path
 */
public record FileReferences(List<Path> dataFolders, Map<String, Path> linkTargets) {

    /**
     * The depth of {@code Data/<instance>}. A {@code dataPath} of this depth is only the sender's default folder, so it
     * does not refer to the files in that folder.
     */
    private static final int INSTANCE_DEPTH = 2;

    /** Creates an instance without linked folders. */
    public FileReferences(List<Path> dataFolders) {
        this(dataFolders, Map.of());
    }

    /**
     * Returns the files and folders in {@code Data} that the kanban may refer to.
     *
     * @param instanceFolder the sender's folder in {@code Data}, used as the base if {@code dataPath} is empty; empty
     *     if unknown
     */
    public Set<String> pathsOf(Kanban kanban, String instanceFolder) {
        Set<String> paths = new LinkedHashSet<>();
        String baseFolder = kanban.dataPath().isEmpty() ? instanceFolder : kanban.dataPath();
        for (String file : kanban.fileList()) {
            toDataPath(file).ifPresent(paths::add);
            if (!file.isEmpty() && !file.startsWith("/") && !baseFolder.isEmpty()) {
                candidatePaths(baseFolder + "/" + file).forEach(paths::add);
            }
        }
        if (kanban.fileList().isEmpty()) {
            candidatePaths(kanban.dataPath())
                    .filter(path -> Path.of(path).getNameCount() > INSTANCE_DEPTH)
                    .forEach(paths::add);
        }
        // Add the payload files, which hold binary attachments in the folder of the instance that wrote them.
        // handedOn() returns null if the kanban has no payloads. unused(kanban, List.of()) lists all its payloads.
        // payload.of() is the name of the instance's folder.
        if (Payloads.handedOn(kanban) != null) {
            for (PayloadReference payload : Payloads.unused(kanban, List.of())) {
                paths.add(RuleScope.DATA + "/" + payload.of() + "/payload/" + payload.key());
            }
        }
        return paths;
    }

    /**
     * Returns the possible meanings of a path, in the form {@code Data/...}. A relative path is also resolved against
     * {@code Data}, unless it starts with {@code Data/}.
     */
    private Stream<String> candidatePaths(String path) {
        Stream<String> asGiven = toDataPath(path).stream();
        return path.startsWith("/") || path.startsWith(RuleScope.DATA + "/")
                ? asGiven
                : Stream.concat(asGiven, toDataPath(RuleScope.DATA + "/" + path).stream());
    }

    /** Converts a path to the form {@code Data/...}. Returns empty for a path outside {@code Data}. */
    public Optional<String> toDataPath(String text) {
        try {
            Path path = Path.of(text).normalize();
            for (Map.Entry<String, Path> link : linkTargets.entrySet()) {
                if (path.startsWith(link.getValue())) {
                    return Optional.of(Path.of(link.getKey())
                            .resolve(link.getValue().relativize(path))
                            .toString());
                }
            }
            for (Path folder : dataFolders) {
                if (path.startsWith(folder)) {
                    return Optional.of(underData(folder.relativize(path).toString()));
                }
            }
            for (int i = 0; i < path.getNameCount(); i++) {
                if (path.getName(i).toString().equals(RuleScope.DATA)) {
                    boolean isLastSegment = i + 1 == path.getNameCount();
                    return Optional.of(underData(
                            isLastSegment
                                    ? ""
                                    : path.subpath(i + 1, path.getNameCount()).toString()));
                }
            }
        } catch (InvalidPathException e) {
            // An invalid path cannot refer to a file.
        }
        return Optional.empty();
    }

    private static String underData(String path) {
        return path.isEmpty() ? RuleScope.DATA : RuleScope.DATA + "/" + path;
    }
}
