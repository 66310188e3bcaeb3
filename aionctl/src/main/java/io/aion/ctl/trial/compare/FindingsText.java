package io.aion.ctl.trial.compare;

import static io.aion.ctl.trial.compare.Report.number;

import io.aion.ctl.output.Ages;
import io.aion.ctl.trial.compare.Findings.Difference;
import io.aion.ctl.trial.compare.Findings.ExecutedService;
import io.aion.ctl.trial.compare.Findings.Kind;
import io.aion.ctl.trial.compare.Findings.ObservedService;
import io.aion.ctl.trial.compare.Findings.Outputs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats the {@link Findings} of a dry run as readable text. A dry run feeds recorded kanban (messages) through a
 * changed pipeline, and compares the outputs with the recorded ones. In the text, to "finish" a kanban means to output
 * it, and to "give up" means to move it to the dead-letter queue.
 */
public final class FindingsText {

    private FindingsText() {}

    /** Returns two columns: each microservice's name, and the change's effect on it. */
    public static List<String> lines(Findings findings) {
        Map<String, List<String>> byService = new LinkedHashMap<>();
        findings.ran().forEach(item -> byService.put(item.name(), lines(item)));
        findings.watched().forEach(item -> byService.put(item.name(), lines(item)));
        findings.untried()
                .forEach(item -> byService
                        .computeIfAbsent(item.name(), _ -> new ArrayList<>())
                        .addFirst("not tried: " + item.reason().text()));
        // Three spaces separate the columns.
        int width = byService.keySet().stream().mapToInt(String::length).max().orElse(0) + 3;
        List<String> lines = new ArrayList<>();
        byService.forEach((name, details) -> {
            for (int i = 0; i < details.size(); i++) {
                lines.add(("%-" + width + "s%s").formatted(i == 0 ? name : "", details.get(i)));
            }
        });
        return lines;
    }

    /** Summarizes the change in a microservice's outputs on one line. */
    static String summary(Outputs outputs) {
        if (outputs.finished() + outputs.wouldFinish() == 0 && outputs.notCompared() > 0) {
            return "no output was compared";
        }
        String finished = "finished " + number(outputs.finished());
        if (outputs.differences().isEmpty()) {
            return finished + ", would finish the same";
        }
        String changes = outputs.moreByKey().entrySet().stream()
                .map(change -> number(Math.abs(change.getValue()))
                        + (change.getValue() > 0 ? " more " : " fewer ")
                        + change.getKey())
                .collect(Collectors.joining(", "));
        return finished + ", would finish " + number(outputs.wouldFinish()) + (changes.isEmpty() ? "" : ": " + changes);
    }

    private static List<String> lines(ExecutedService ran) {
        Outputs outputs = ran.outputs();
        List<String> lines =
                new ArrayList<>(List.of(ran.received() == 0 && !ran.hasResult() ? "got no kanban" : summary(outputs)));
        for (Difference item : outputs.differences()) {
            lines.add("  " + number(item.count()) + " " + describe(item.kind()) + ", " + example(item));
        }
        lines.addAll(deadLetterLines(outputs.givenUp(), ran.gaveUpBefore()));
        if (!outputs.took().isZero() && !outputs.wouldTake().isZero()) {
            lines.add("took " + millis(outputs.took()) + " for each kanban, would take " + millis(outputs.wouldTake()));
        }
        if (outputs.notCompared() > 0) {
            lines.add("  " + number(outputs.notCompared()) + " at the ends of the span not compared"
                    + (ran.memory().isZero() ? "" : ": it needs the " + Ages.of(ran.memory()) + " before"));
        }
        return lines;
    }

    /** Describes a microservice that did not run, but has changed or may receive different kanban. */
    private static List<String> lines(ObservedService item) {
        List<String> lines = deadLetterLines(item.givenUp(), item.gaveUpBefore());
        lines.addFirst("would get " + number(item.wouldGet()) + " kanban"
                + (item.got() == item.wouldGet() ? ", as many as before" : " instead of " + number(item.got()))
                + " (did not run)");
        return lines;
    }

    private static List<String> deadLetterLines(List<Difference> groups, long before) {
        List<String> lines = new ArrayList<>();
        for (Difference item : groups) {
            lines.add("would give up " + number(item.count()) + ": " + describe(item.kind()));
            lines.add("  " + example(item));
        }
        if (before > 0) {
            lines.add("gives up " + number(before) + " without the change");
        }
        return lines;
    }

    private static String describe(Kind kind) {
        String key = kind.subject().isEmpty() ? "" : " with the key " + kind.subject();
        return switch (kind.type()) {
            case NEW -> "new" + key;
            case MISSING -> "missing" + key;
            case KEY -> "with the key " + kind.subject() + " instead of " + kind.earlier();
            case FIELD -> "with another " + kind.subject();
            case GIVEN_UP -> kind.subject();
            case OTHER -> "of further kinds";
        };
    }

    private static String example(Difference item) {
        return "first at " + item.first() + ": " + item.example();
    }

    private static String millis(Duration time) {
        return Ages.millis(time.toNanos() / 1e6) + " ms";
    }
}
