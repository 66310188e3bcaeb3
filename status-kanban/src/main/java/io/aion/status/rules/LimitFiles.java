package io.aion.status.rules;

import io.aion.lists.LimitsFile;
import io.aion.lists.LimitsReader;
import io.aion.lists.LimitsSource;
import io.aion.rules.LimitTable;
import io.aion.rules.LimitTable.InvalidRow;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and reloads the {@code limits} files of alarm rules. If a file gets a new error, its previous limits stay in
 * effect. A row that was invalid before does not hold back changes of other rows. Confined to the thread of {@link RuleHost}, except for {@link #findTrouble}.
 */
final class LimitFiles {

    private static final Logger LOG = LoggerFactory.getLogger(LimitFiles.class);

    /**
     * The state of a loaded file.
     *
     * @param fingerprint identifies the file's version by its inode, modification time, size and readability
     * @param completeLines the number of complete lines in the last valid version, to detect a partly saved file
     * @param invalidRows the {@link InvalidRow#id} of each invalid row in the last complete version
     * @param error the error in this version, or empty if it is valid
     */
    private record LoadedLimits(
            String fingerprint, LimitTable limits, int completeLines, Set<String> invalidRows, String error) {
        static final LoadedLimits NONE = new LoadedLimits("", LimitTable.NONE, 0, Set.of(), "");
    }

    private final Path servicesDir;
    private final Map<LimitsSource, LoadedLimits> files = new ConcurrentHashMap<>();
    private final Map<LimitsSource, String> lastFingerprints = new HashMap<>();

    /**
     * Creates the loader.
     *
     * @param servicesDir the value of {@code AION_SERVICES_DIR}
     */
    LimitFiles(Path servicesDir) {
        this.servicesDir = servicesDir;
    }

    /** Returns a rule's current limits, or {@link LimitTable#NONE} until its file is loaded. */
    LimitTable limitsOf(Microservice rule) {
        return LimitsSource.of(rule).map(files::get).map(LoadedLimits::limits).orElse(LimitTable.NONE);
    }

    /** Returns whether the rule has a limits file that has not been loaded yet. */
    boolean isMissing(RuleDefinition rule) {
        return rule.readyMade().settings().containsKey("limits") && !files.containsKey(sourceOf(rule));
    }

    /** Loads the rule's limits file, unless it is already loaded. */
    void loadIfMissing(RuleDefinition rule) {
        files.computeIfAbsent(sourceOf(rule), source -> load(source, LoadedLimits.NONE));
    }

    /**
     * Reloads the changed files and forgets those that none of the given rules uses. Returns whether any file was
     * reloaded.
     */
    boolean reload(List<RuleDefinition> rules) {
        files.keySet().retainAll(rules.stream().map(LimitFiles::sourceOf).toList());
        boolean hasReloaded = false;
        for (Map.Entry<LimitsSource, LoadedLimits> file : files.entrySet()) {
            String fingerprint = fingerprint(file.getKey().name());
            // Wait until the file is unchanged between two checks. Loading a half-written file would clear the alarms
            // of its missing rows.
            boolean isStable = fingerprint.equals(lastFingerprints.put(file.getKey(), fingerprint));
            if (isStable && !fingerprint.equals(file.getValue().fingerprint())) {
                file.setValue(load(file.getKey(), file.getValue()));
                hasReloaded = true;
            }
        }
        return hasReloaded;
    }

    Optional<RuleTrouble> findTrouble(RuleDefinition rule) {
        return Optional.ofNullable(files.get(sourceOf(rule)))
                .filter(file -> !file.error().isEmpty())
                .map(file -> RuleTrouble.of(rule.instance(), RuleTrouble.Cause.FAILED, file.error()));
    }

    private static LimitsSource sourceOf(RuleDefinition rule) {
        return LimitsSource.of(rule.readyMade());
    }

    private LoadedLimits load(LimitsSource source, LoadedLimits previous) {
        String fileName = source.name();
        String fingerprint = fingerprint(fileName);
        LimitsFile file = LimitsReader.read(servicesDir, source);
        file.checkTruncation(previous.completeLines());
        LimitTable limits = file.limits();
        if (file.errors().isEmpty()) {
            LOG.info("{} is in effect", fileName);
            return new LoadedLimits(fingerprint, limits, file.completeLineCount(), Set.of(), "");
        }
        Set<String> invalidRows = limits.isComplete()
                ? limits.invalidRows().stream().map(InvalidRow::id).collect(Collectors.toSet())
                : previous.invalidRows();
        boolean hasNewError = !limits.isComplete() || !previous.invalidRows().containsAll(invalidRows);
        boolean keepsPrevious = hasNewError && previous.limits().isComplete();
        String error = file.errors().getFirst()
                + (keepsPrevious ? ". The previous limits stay in effect" : ". Only the valid rows are in effect");
        LOG.error("{}", error);
        return keepsPrevious || (!limits.isComplete() && limits.byMachine().isEmpty())
                ? new LoadedLimits(fingerprint, previous.limits(), previous.completeLines(), invalidRows, error)
                : new LoadedLimits(
                        fingerprint,
                        limits.withFallback(previous.limits()),
                        file.completeLineCount(),
                        invalidRows,
                        error);
    }

    /** Returns a string that changes whenever the file does, or an empty string if the file can't be accessed. */
    private String fingerprint(String fileName) {
        try {
            Path path = servicesDir.resolve(fileName);
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size() + " "
                    + Files.isReadable(path);
        } catch (IOException | InvalidPathException e) {
            return "";
        }
    }
}
