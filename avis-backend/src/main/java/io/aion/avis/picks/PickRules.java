package io.aion.avis.picks;

import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.rules.PickRulesFile;
import io.aion.services.Fault;
import io.aion.spring.AionHome;
import io.aion.spring.AtomicFile;
import io.aion.spring.FollowedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Loads, reloads and replaces {@code avis-rules.yml}, the user's rules for picking important log lines. */
public final class PickRules {

    private final Path folder;
    private final AtomicFile file;
    private final FollowedFile<List<PickRule>> followed;
    private final Picker picker;
    private List<PickRule> active = List.of();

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
        this.folder = home.config();
        this.file = new AtomicFile(folder.resolve(PickRulesFile.NAME));
        this.picker = picker;
        this.followed = new FollowedFile<>(
                home.config().resolve(PickRulesFile.NAME),
                new AtomicFile(home.root().resolve("avis").resolve("rules.yml")),
                PickRules::parse,
                List.of());
    }

    private static FollowedFile.Answer<List<PickRule>> parse(byte[] content) {
        PickRulesFile.Parsed parsed = PickRulesFile.parse(content);
        return new FollowedFile.Answer<>(parsed.rules(), parsed.faults());
    }

    /**
     * Reloads the file if it has changed, and activates its rules. Saves a copy of the last valid file, which stays in
     * effect while the file has errors.
     */
    synchronized void reload() {
        followed.reload();
        followed.save();
        if (!followed.value().equals(active)) {
            active = followed.value();
            picker.setRules(active);
        }
    }

    /**
     * Returns the file's current content.
     *
     * @throws IOException if the file can't be read
     */
    synchronized Content content() throws IOException {
        reload();
        List<Line> faults = new ArrayList<>(Line.of(followed.faults()));
        // The picker skips log lines when the rules exceed their CPU budget. Report that at the file's first line.
        if (picker.skipped() > 0) {
            faults.add(new Line(
                    1,
                    "the rules need too much time: " + picker.skipped()
                            + " lines were not compared (say with 'from' whose lines a rule is for)"));
        }
        return new Content(new String(followed.content(), StandardCharsets.UTF_8), faults);
    }

    /**
     * The result of replacing the rules file.
     *
     * @param replaced false if the new content has an error, in which case the old file stays in effect
     */
    record Answer(boolean replaced, Content content) {}

    /** Returns whether the file is on a read-only mount, as on Kubernetes. */
    boolean isReadOnly() {
        try {
            return Files.getFileStore(folder).isReadOnly();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Replaces the file, unless the new content has an error.
     *
     * @throws IOException if the file can't be written
     */
    synchronized Answer replace(byte[] content) throws IOException {
        PickRulesFile.Parsed parsed = PickRulesFile.parse(content);
        String text = new String(content, StandardCharsets.UTF_8);
        if (parsed.rules().isPresent()) {
            file.write(text);
            reload();
        }
        return new Answer(parsed.rules().isPresent(), new Content(text, Line.of(parsed.faults())));
    }
}
