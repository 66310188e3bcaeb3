package io.aion.status.rules;

import io.aion.lists.LimitsFile;
import io.aion.lists.LimitsReader;
import io.aion.rules.LimitTable;
import io.aion.services.Microservice;
import io.aion.status.rules.group.RuleTrouble;
import io.aion.status.rules.plan.RuleDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and reloads the {@code limits} files of alarm rules. If a file becomes invalid, its previous limits stay in
 * effect. Confined to the thread of {@link RuleHost}, except for {@link #trouble}.
 */
final class LimitFiles {

    private static final Logger LOG = LoggerFactory.getLogger(LimitFiles.class);

    /**
     * The state of a loaded file.
     *
     * @param stamp identifies the file's version by its inode, modification time, size and readability
     * @param wholeLines the number of complete lines in the last valid version, to detect a partly saved file
     * @param trouble the error in this version, or empty if it is valid
     */
    private record LoadedLimits(String stamp, LimitTable limits, int wholeLines, String trouble) {}

    private final Path folder;
    private final Map<String, LoadedLimits> files = new ConcurrentHashMap<>();
    private final Map<String, String> lastStamps = new HashMap<>();

    /**
     * Creates the loader.
     *
     * @param folder the value of {@code AION_SERVICES_DIR}
     */
    LimitFiles(Path folder) {
        this.folder = folder;
    }

    /** Returns a rule's current limits, loading its file on first use. */
    LimitTable of(Microservice rule) {
        return LimitsFile.configuredPath(rule)
                .map(name -> files.computeIfAbsent(name, _ -> read(name, LimitTable.NONE, 0))
                        .limits())
                .orElse(LimitTable.NONE);
    }

    /**
     * Reloads the changed files and forgets those that none of the given rules uses. Returns whether any file was
     * reloaded.
     */
    boolean reload(List<RuleDefinition> rules) {
        files.keySet().retainAll(rules.stream().map(LimitFiles::name).toList());
        boolean changed = false;
        for (Map.Entry<String, LoadedLimits> file : files.entrySet()) {
            String stamp = stamp(file.getKey());
            // Wait until the file is unchanged between two checks. Loading a half-written file would clear the alarms
            // of its missing rows.
            boolean settled = stamp.equals(lastStamps.put(file.getKey(), stamp));
            if (settled && !stamp.equals(file.getValue().stamp())) {
                file.setValue(read(
                        file.getKey(), file.getValue().limits(), file.getValue().wholeLines()));
                changed = true;
            }
        }
        return changed;
    }

    Optional<RuleTrouble> trouble(RuleDefinition rule) {
        return Optional.ofNullable(files.get(name(rule)))
                .filter(file -> !file.trouble().isEmpty())
                .map(file -> RuleTrouble.of(rule.instance(), RuleTrouble.Cause.FAILED, file.trouble()));
    }

    private static String name(RuleDefinition rule) {
        return rule.readyMade().settings().getOrDefault("limits", "").toString();
    }

    private LoadedLimits read(String name, LimitTable before, int wholeLines) {
        String stamp = stamp(name);
        LimitsFile file = LimitsReader.read(folder, name);
        file.checkTruncation(wholeLines);
        if (file.errors().isEmpty()) {
            LOG.info("{} is in effect", name);
            return new LoadedLimits(stamp, file.limits(), file.completeLineCount(), "");
        }
        // Use the valid rows of a faulty file only if there is no earlier version without errors.
        boolean keepOld = before.isComplete() || file.limits().byMachine().isEmpty();
        String trouble = file.errors().getFirst() + "; "
                + (before.isComplete() ? "the limits from before stay in effect" : "only rows that are right count");
        LOG.error("{}", trouble);
        return new LoadedLimits(stamp, keepOld ? before : file.limits(), wholeLines, trouble);
    }

    private String stamp(String name) {
        try {
            Path path = folder.resolve(name);
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return file.fileKey() + " " + file.lastModifiedTime() + " " + file.size() + " " + Files.isReadable(path);
        } catch (IOException | InvalidPathException e) {
            return "";
        }
    }
}
