package io.aion.ctl.trial.cases;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.json.PlainValues;
import io.aion.ctl.trial.cases.TestCase.KanbanSpec;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.programs.ProgramManager;
import io.aion.ctl.trial.recording.Recording;
import io.aion.ctl.trial.recording.RecordingWriter;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Generates a regression test from a short recording. The test expects the pipeline's current output.
 *
 * @param ignoredFields the dot-separated paths of the metadata fields to omit from the expectations
 */
public record TestGenerator(Wiring wiring, ProgramManager programs, List<String> ignoredFields) {

    /**
     * Writes the recording next to the test file, and appends the test to that file.
     *
     * @param time the time that is used in the names of the recording and the test
     * @param receivers the microservices whose input the test checks
     * @return the writer of the recording
     */
    public RecordingWriter save(Recording excerpt, Instant time, Set<String> receivers, Path file) {
        Path recordingFile = file.resolveSibling("recording-" + time.toString().replaceAll("[-:]", "") + ".jsonl");
        RecordingWriter writer = new RecordingWriter(excerpt, recordingFile, true);
        writer.write();
        // Run a test with empty expectations to capture the actual kanban, which then become the expectations.
        Map<String, List<KanbanSpec>> expectations = new LinkedHashMap<>();
        receivers.forEach(name -> expectations.put(name, List.of()));
        TestCase test =
                new TestCase("", 0, time, List.of(new TestCase.Play(recordingFile)), Map.of(), expectations, Map.of());
        TestEvaluator evaluator = new TestRun(test, wiring, programs).run();
        String text = PlainValues.toCompactJson("what happened at " + time) + ":\n  given:\n    - {recording: "
                + recordingFile.getFileName() + "}\n" + formatSection("expect", evaluator.receivedKanban())
                + formatSection("dead", evaluator.deadLetteredKanban());
        try {
            String existingText = Files.exists(file)
                    ? TextEncoding.decode(Files.readAllBytes(file)).stripTrailing() + "\n\n"
                    : "";
            Files.writeString(file, existingText + text);
        } catch (IOException e) {
            throw CommandFailedException.usage("'" + file + "' can't be written: " + e);
        }
        return writer;
    }

    private String formatSection(String key, Map<String, List<KanbanSpec>> kanbanByService) {
        StringBuilder text = new StringBuilder(kanbanByService.isEmpty() ? "" : "  " + key + ":\n");
        kanbanByService.forEach((name, specs) -> {
            text.append("    " + name + ":" + (specs.isEmpty() ? " []" : "") + "\n");
            specs.forEach(spec -> text.append("      - "
                    + new KanbanSpec(spec.from(), spec.key(), withoutIgnored("", spec.metadata()), List.of()).toLine()
                    + "\n"));
        });
        return text.toString();
    }

    private Map<String, @Nullable Object> withoutIgnored(String prefix, Map<?, ?> fields) {
        Map<String, @Nullable Object> result = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            if (!ignoredFields.contains(prefix + name)) {
                result.put(
                        name.toString(),
                        value instanceof Map<?, ?> nested ? withoutIgnored(prefix + name + ".", nested) : value);
            }
        });
        return result;
    }
}
