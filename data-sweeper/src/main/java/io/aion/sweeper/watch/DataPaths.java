package io.aion.sweeper.watch;

import io.aion.kanban.Kanban;
import io.aion.sweeper.files.HomePath;
import io.aion.sweeper.files.LinkedFolders;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.waiting.FileReferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves the paths in kanban to files in {@code Data}, allowing for links and Unicode spellings. */
public final class DataPaths {

    private static final Logger log = LoggerFactory.getLogger(DataPaths.class);

    /** The depth of {@code Data/<instance>}. A kanban that names this folder does not refer to all its files. */
    private static final int INSTANCE_DEPTH = 2;

    /** The timestamp for a missing file. It lies in the future, because the file could still be written. */
    private static final long MISSING_FILE_TIME = Long.MAX_VALUE / 2;

    private final Path home;
    private volatile FileReferences references;

    /** Creates a resolver for the given AION home. */
    public DataPaths(Path home) {
        this.home = home;
        this.references = new FileReferences(List.of(home.resolve(RuleScope.DATA)));
    }

    /** Returns whether a path lies below an instance's folder, rather than being that folder. */
    public static boolean isBelowInstance(String path) {
        return path.split("/").length > INSTANCE_DEPTH;
    }

    /** Refreshes the real locations of {@code Data} and the instance folders, which may be links to other disks. */
    public void refresh() {
        Path data = home.resolve(RuleScope.DATA);
        Set<Path> dataFolders = new LinkedHashSet<>(Set.of(data));
        try {
            dataFolders.add(home.toRealPath().resolve(RuleScope.DATA));
            dataFolders.add(data.toRealPath());
        } catch (IOException e) {
            log.trace("{} does not exist yet", data);
        }
        references = new FileReferences(
                List.copyOf(dataFolders), LinkedFolders.scan(home).targets());
    }

    /** Returns AION's home folder. */
    public Path home() {
        return home;
    }

    /** Returns the path mapping as of the last refresh. */
    public FileReferences references() {
        return references;
    }

    /**
     * Returns the paths that a kanban refers to, in each existing Unicode spelling. If a path contains a link, the
     * result also has the path to which it resolves.
     *
     * @param instanceFolder see {@link FileReferences#pathsOf}
     */
    public Set<String> pathsOf(Kanban kanban, String instanceFolder) {
        FileReferences currentReferences = references;
        Set<String> listedPaths = new LinkedHashSet<>();
        for (String path : currentReferences.pathsOf(kanban, instanceFolder)) {
            listedPaths.add(path);
            listedPaths.addAll(HomePath.spellings(home, path));
        }
        Set<String> result = new LinkedHashSet<>(listedPaths);
        for (String path : listedPaths) {
            try {
                currentReferences
                        .toDataPath(home.resolve(path).toRealPath().toString())
                        .ifPresent(result::add);
            } catch (IOException e) {
                // The file does not exist, so there is no link to resolve.
            }
        }
        return result;
    }

    /**
     * Returns a message if one of the files exists outside {@code Data}, where AION deletes nothing. Otherwise returns
     * an empty string.
     */
    public String noteIfOutsideData(String dataPath, List<String> files) {
        List<Path> dataFolders = new ArrayList<>(references.dataFolders());
        dataFolders.addAll(references.linkTargets().values());
        for (String file : files) {
            try {
                Path path = home.resolve(RuleScope.DATA)
                        .resolve(dataPath)
                        .resolve(file)
                        .normalize();
                if (!file.isEmpty() && dataFolders.stream().noneMatch(path::startsWith) && Files.exists(path)) {
                    return "a file listed in an erased kanban was not erased, because the file is outside "
                            + home.resolve(RuleScope.DATA)
                            + ". AION does not record the file's name. Find out which other folders your microservices write to, and delete the file there manually";
                }
            } catch (InvalidPathException e) {
                // An invalid path cannot refer to a file.
            }
        }
        return "";
    }

    /**
     * Returns the paths of {@link #pathsOf} with their write times in epoch milliseconds. The time is 0 for a folder or
     * an unreadable file, and far in the future for a missing file.
     */
    Map<String, Long> writeTimesOf(Kanban kanban, String instanceFolder) {
        Map<String, Long> writeTimes = new LinkedHashMap<>();
        pathsOf(kanban, instanceFolder).forEach(path -> writeTimes.put(path, writeTime(path)));
        return writeTimes;
    }

    private long writeTime(String path) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(home.resolve(path), BasicFileAttributes.class);
            return attributes.isRegularFile()
                    ? Math.max(
                            attributes.lastModifiedTime().toMillis(),
                            attributes.creationTime().toMillis())
                    : 0;
        } catch (NoSuchFileException e) {
            return MISSING_FILE_TIME;
        } catch (IOException e) {
            return 0;
        }
    }
}
