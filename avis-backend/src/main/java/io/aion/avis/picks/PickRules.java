package io.aion.avis.picks;

import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.rules.PickRulesFile;
import io.aion.programs.ContentHash;
import io.aion.services.Fault;
import io.aion.spring.AionHome;
import io.aion.spring.AtomicFile;
import io.aion.spring.ReloadableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** Loads, reloads and replaces {@code avis-rules.yml}, the user's rules for picking important log lines. */
public final class PickRules {

    private final Path configFolder;
    private final AtomicFile file;
    private final ReloadableFile<List<PickRule>> reloadableFile;
    private final Picker picker;
    private List<PickRule> activeRules = List.of();

    /** The text of the rules file, with its errors and warnings. */
    record Content(String text, List<Line> faults) {}

    /** An error or warning, with its line number. */
    record Line(int line, String message) {
        static Line of(Fault fault) {
            return new Line(fault.line(), fault.message() + (fault.hint().isEmpty() ? "" : " (" + fault.hint() + ")"));
        }

        static List<Line> of(List<Fault> faults) {
            return faults.stream().map(Line::of).toList();
        }
    }

    public PickRules(AionHome home, Picker picker) {
        this.configFolder = home.config();
        this.file = new AtomicFile(configFolder.resolve(PickRulesFile.FILE_NAME));
        this.picker = picker;
        this.reloadableFile = new ReloadableFile<>(
                home.config().resolve(PickRulesFile.FILE_NAME),
                // The copy of the last valid file.
                new AtomicFile(home.root().resolve("avis").resolve("rules.yml")),
                PickRules::parse,
                List.of());
    }

    private static ReloadableFile.ParseResult<List<PickRule>> parse(byte[] content) {
        PickRulesFile.ParseResult parsed = PickRulesFile.parse(content);
        return new ReloadableFile.ParseResult<>(parsed.rules(), parsed.faults());
    }

    /**
     * Reloads the file if it has changed, and activates its rules. Saves a copy of the last valid file, which stays in
     * effect while the file has errors.
     */
    synchronized void reload() {
        reloadableFile.reload();
        reloadableFile.save();
        if (!reloadableFile.value().equals(activeRules)) {
            activeRules = reloadableFile.value();
            picker.setRules(activeRules);
        }
    }

    /**
     * Returns the file's current content.
     *
     * @throws IOException if the file can't be read
     */
    synchronized Content content() throws IOException {
        reload();
        List<Line> faults = new ArrayList<>(Line.of(reloadableFile.faults()));
        // The picker skips log lines when the rules exceed their CPU budget. Report that at the file's first line.
        if (picker.skippedLineCount() > 0) {
            faults.add(
                    new Line(
                            1,
                            "the log rules take too long to evaluate, so " + picker.skippedLineCount()
                                    + " log lines were not checked (add 'from: MICROSERVICE' to a rule to check only that microservice's lines)"));
        }
        return new Content(new String(reloadableFile.readContent(), StandardCharsets.UTF_8), faults);
    }

    /**
     * The result of replacing the rules file.
     *
     * @param replaced false if the new content has an error, in which case the old file stays in effect
     */
    record ReplaceResult(boolean replaced, Content content) {}

    /** Returns whether the file is on a read-only mount, as on Kubernetes. */
    boolean isReadOnly() {
        try {
            return Files.getFileStore(configFolder).isReadOnly();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Replaces the file, unless the new content has an error.
     *
     * @param ifMatch the ETag that the stored file must still have, or {@code *} for any
     * @throws IOException if the file can't be written
     */
    synchronized ReplaceResult replace(byte[] content, String ifMatch) throws IOException {
        if (!ifMatch.equals("*") && !ifMatch.contains(ContentHash.of(content().text()))) {
            throw new ResponseStatusException(
                    HttpStatus.PRECONDITION_FAILED, "somebody else has changed the log rules; read them again");
        }
        PickRulesFile.ParseResult parsed = PickRulesFile.parse(content);
        String text = new String(content, StandardCharsets.UTF_8);
        if (parsed.rules().isPresent()) {
            file.write(text);
            reload();
        }
        return new ReplaceResult(parsed.rules().isPresent(), new Content(text, Line.of(parsed.faults())));
    }
}
