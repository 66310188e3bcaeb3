package io.aion.ctl.command.kanban;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select dead letters by queue and microservice. */
final class DeadSelection {

    /** {@code dead} holds the kanban whose processing failed, and {@code unrouted} those without a next service. */
    enum DeadQueue {
        dead,
        unrouted
    }

    @Option(names = "--queue", paramLabel = "QUEUE", description = "Selects only this queue, 'dead' or 'unrouted'.")
    private @Nullable DeadQueue queue;

    @Option(names = "--service", paramLabel = "NAME", description = "Selects only this microservice's dead letters.")
    @Nullable
    String service;

    /** Returns the path that lists the oldest dead letters of a microservice, or of all if it is null. */
    String listPath(@Nullable String name) {
        return "/api/dead" + query() + (name == null ? "" : "&service=" + AionApi.urlEncode(name));
    }

    /** Repeats the filter of {@link #listPath}, because a device with release 0.2.0 ignores it. */
    static boolean belongsTo(Json deadLetter, @Nullable String name) {
        String failed = deadLetter.text("service");
        return name == null || name.equals(failed.isEmpty() ? deadLetter.text("trail", "service") : failed);
    }

    /** Returns the number of dead letters of each selected microservice, or nothing if the device refuses. */
    Map<String, Long> count(AionApi api) {
        Map<String, Long> counts = new TreeMap<>();
        var response = api.getResponse("/api/dead/by/service" + query());
        Map<String, Json> fields =
                response.status() == 200 ? api.parseJson(response).fields() : Map.of();
        fields.forEach((name, json) -> counts.put(name, (long) json.number("count")));
        counts.keySet().removeIf(name -> service != null && !name.equals(service));
        return counts;
    }

    /** Formats counts, such as {@code 426 of 'checker', 3 of 'audit'}. */
    static String describe(Map<String, Long> counts) {
        return Table.printable(counts.entrySet().stream()
                .map(count -> count.getValue() + " of '" + count.getKey() + "'")
                .collect(Collectors.joining(", ")));
    }

    private String query() {
        return "?queue=" + (queue == null ? "dead,unrouted" : queue);
    }
}
