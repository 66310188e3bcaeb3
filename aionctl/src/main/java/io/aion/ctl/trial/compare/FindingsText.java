package io.aion.ctl.trial.compare;

import static io.aion.ctl.trial.compare.FindingsCollector.formatCount;

import io.aion.ctl.output.TimeText;
import io.aion.ctl.trial.compare.Findings.Difference;
import io.aion.ctl.trial.compare.Findings.DifferenceKind;
import io.aion.ctl.trial.compare.Findings.ExecutedService;
import io.aion.ctl.trial.compare.Findings.ObservedService;
import io.aion.ctl.trial.compare.Findings.OutputSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats the {@link Findings} of a dry run as readable text. A dry run feeds recorded kanban through a changed
 * pipeline, and compares the outputs with the recorded ones. In the text, to "finish" a kanban means to output it, and
 * to "give up" means to move it to the dead-letter queue.
 */
public final class FindingsText {

    private FindingsText() {}

    /** Returns two columns: each microservice's name, and the change's effect on it. */
    public static List<String> lines(Findings findings) {
        Map<String, List<String>> byService = new LinkedHashMap<>();
        findings.executed().forEach(service -> byService.put(service.name(), lines(service)));
        findings.observed().forEach(service -> byService.put(service.name(), lines(service)));
        findings.untried()
                .forEach(service -> byService
                        .computeIfAbsent(service.name(), _ -> new ArrayList<>())
                        .addFirst("not tried: " + service.reason().text()));
        // Three spaces separate the columns.
        int nameWidth =
                byService.keySet().stream().mapToInt(String::length).max().orElse(0) + 3;
        List<String> lines = new ArrayList<>();
        byService.forEach((name, details) -> {
            for (int i = 0; i < details.size(); i++) {
                lines.add(("%-" + nameWidth + "s%s").formatted(i == 0 ? name : "", details.get(i)));
            }
        });
        return lines;
    }

    /** Summarizes the change in a microservice's outputs on one line. */
    static String summary(OutputSummary outputs) {
        if (outputs.recordedCount() + outputs.simulatedCount() == 0 && outputs.skippedCount() > 0) {
            return "no output was compared";
        }
        String recordedText = "finished " + formatCount(outputs.recordedCount());
        if (outputs.differences().isEmpty()) {
            return recordedText + ", and would produce the same outputs";
        }
        String changes = outputs.countChangeByKey().entrySet().stream()
                .map(change -> formatCount(Math.abs(change.getValue()))
                        + (change.getValue() > 0 ? " more " : " fewer ")
                        + change.getKey())
                .collect(Collectors.joining(", "));
        return recordedText + ", would finish " + formatCount(outputs.simulatedCount())
                + (changes.isEmpty() ? "" : ": " + changes);
    }

    private static List<String> lines(ExecutedService service) {
        OutputSummary outputs = service.outputs();
        List<String> lines = new ArrayList<>(
                List.of(service.inputCount() == 0 && !service.hasResult() ? "got no kanban" : summary(outputs)));
        for (Difference difference : outputs.differences()) {
            lines.add("  " + formatCount(difference.count()) + " " + describe(difference.kind()) + ", "
                    + formatExample(difference));
        }
        lines.addAll(deadLetterLines(outputs.deadLetters(), service.deadLetteredBefore()));
        if (!outputs.recordedMeanTime().isZero() && !outputs.simulatedMeanTime().isZero()) {
            lines.add("took " + formatMillis(outputs.recordedMeanTime()) + " for each kanban, would take "
                    + formatMillis(outputs.simulatedMeanTime()));
        }
        if (outputs.skippedCount() > 0) {
            lines.add("  " + formatCount(outputs.skippedCount())
                    + " outputs at the start and end of the time range were not compared"
                    + (service.lookback().isZero()
                            ? ""
                            : ", because they may be incomplete: each output is computed from the input of the preceding "
                                    + TimeText.duration(service.lookback())));
        }
        return lines;
    }

    /** Describes a microservice that did not run, but has changed or may receive different kanban. */
    private static List<String> lines(ObservedService service) {
        List<String> lines = deadLetterLines(service.deadLetters(), service.deadLetteredBefore());
        lines.addFirst("would get " + formatCount(service.simulatedInputs()) + " kanban"
                + (service.recordedInputs() == service.simulatedInputs()
                        ? ", as many as before"
                        : " instead of " + formatCount(service.recordedInputs()))
                + " (did not run)");
        return lines;
    }

    private static List<String> deadLetterLines(List<Difference> groups, long deadLetteredBefore) {
        List<String> lines = new ArrayList<>();
        for (Difference difference : groups) {
            lines.add("would reject " + formatCount(difference.count()) + ": " + describe(difference.kind()));
            lines.add("  " + formatExample(difference));
        }
        if (deadLetteredBefore > 0) {
            lines.add("rejects " + formatCount(deadLetteredBefore) + " without the change");
        }
        return lines;
    }

    private static String describe(DifferenceKind kind) {
        String key = kind.subject().isEmpty() ? "" : " with the key " + kind.subject();
        return switch (kind.type()) {
            case NEW -> "new" + key;
            case MISSING -> "missing" + key;
            case KEY -> "with the key " + kind.subject() + " instead of " + kind.previousKey();
            case FIELD -> "with another " + kind.subject();
            case GIVEN_UP -> kind.subject();
            case OTHER -> "of further kinds";
        };
    }

    private static String formatExample(Difference difference) {
        return "first at " + difference.firstTime() + ": " + difference.example();
    }

    private static String formatMillis(Duration time) {
        return TimeText.millis(time.toNanos() / 1e6) + " ms";
    }
}
