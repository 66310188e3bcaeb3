package io.aion.sweeper.files;

import io.aion.services.Fault;
import io.aion.spring.AtomicFile;
import io.aion.spring.ReloadableFile;
import io.aion.sweeper.rules.DatabaseSettings;
import io.aion.sweeper.rules.RulesFile;
import io.aion.sweeper.rules.SweepRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Provides the current rules of {@code data-sweeper.yml}. A missing file means no rules. While the file has an error,
 * the last valid rules stay in effect.
 */
public final class RulesSource {

    private record Content(List<SweepRule> rules, Optional<DatabaseSettings> database) {}

    private final ReloadableFile<Content> file;

    /**
     * Starts with the rules that were last in effect.
     *
     * @param lastValidCopy stores a copy of the last valid file
     * @param minAge age below which no file is deleted
     */
    public RulesSource(Path file, AtomicFile lastValidCopy, Duration minAge) {
        this.file = new ReloadableFile<>(
                file, lastValidCopy, content -> parse(content, minAge), new Content(List.of(), Optional.empty()));
    }

    private static ReloadableFile.ParseResult<Content> parse(byte[] content, Duration minAge) {
        RulesFile.ParseResult parsed = RulesFile.parse(content, minAge);
        return new ReloadableFile.ParseResult<>(
                parsed.rules().map(rules -> new Content(rules, parsed.database())), parsed.faults());
    }

    /** Returns the rules in effect. */
    public List<SweepRule> rules() {
        return file.value().rules();
    }

    /** Returns the database whose tables list files to keep. */
    public Optional<DatabaseSettings> database() {
        return file.value().database();
    }

    /** Returns the errors and warnings for the file's current content. */
    public List<Fault> faults() {
        return file.faults();
    }

    /** Reads the file again if it has changed. */
    public void reload() {
        file.reload();
    }

    /** Saves the last valid file for the next start. */
    public void save() {
        file.save();
    }
}
