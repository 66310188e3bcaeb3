package io.aion.ctl.command.data;

import io.aion.ctl.json.Json;
import io.aion.ctl.output.Sizes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the amounts of data that an erasure has deleted or, in a dry run, would delete. */
final class ErasureSummary {

    private ErasureSummary() {}

    /** Lists the counts that are not zero. */
    static String format(Json counts) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("files", "files (" + Sizes.format(counts.number("bytes")) + ")");
        labels.put("kanban", "log entries");
        // Parked kanban are those in the dead-letter and unrouted queues.
        labels.put("parked", "dead or unrouted kanban");
        labels.put("statics", "static kanban");
        labels.put("states", "entries in the state of rules");
        labels.put("lines", "log lines");
        String text = labels.entrySet().stream()
                .filter(label -> counts.at(label.getKey()).number(0) > 0)
                .map(label -> counts.text(label.getKey()) + " " + label.getValue())
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "nothing" : text;
    }
}
