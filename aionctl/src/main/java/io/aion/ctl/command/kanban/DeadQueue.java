package io.aion.ctl.command.kanban;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiResponse;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The queues for kanban that could not be processed or delivered. */
enum DeadQueue {
    /** Kanban whose processing failed. */
    dead,
    /** Kanban whose connection key matches no entry of {@code nextService}. */
    unrouted;

    /**
     * Lists the oldest kanban in one queue, or in both if {@code filter} is null. Each result has the field
     * {@code queue}.
     */
    static List<Json> list(AionApi api, @Nullable DeadQueue filter, @Nullable String service) {
        List<Json> deadLetters = new ArrayList<>();
        for (String queue : names(filter).split(",", -1)) {
            for (Json deadLetter : api.get(listPath(queue, service)).items()) {
                deadLetters.add(deadLetter.with("queue", Json.of(queue)));
            }
        }
        deadLetters.removeIf(deadLetter -> !belongsTo(deadLetter, service));
        return deadLetters;
    }

    static String names(@Nullable DeadQueue filter) {
        return filter == null ? "dead,unrouted" : filter.name();
    }

    static String listPath(String queues, @Nullable String service) {
        return "/api/dead?queue=" + queues + (service == null ? "" : "&service=" + AionApi.urlEncode(service));
    }

    /** Repeats the filter by microservice, because a device with release 0.2.0 ignores it. */
    static boolean belongsTo(Json deadLetter, @Nullable String service) {
        String failed = deadLetter.text("service");
        return service == null || service.equals(failed.isEmpty() ? deadLetter.text("trail", "service") : failed);
    }

    /** Returns the number of dead letters of each microservice, or nothing if the device does not tell. */
    static Map<String, Long> count(AionApi api, @Nullable DeadQueue filter, @Nullable String service) {
        Map<String, Long> counts = new TreeMap<>();
        ApiResponse response = api.getResponse("/api/dead/by/service?queue=" + names(filter));
        if (response.status() == HttpURLConnection.HTTP_OK) {
            api.parseJson(response).fields().forEach((name, json) -> counts.put(name, (long) json.at("count").number(0)));
        }
        counts.keySet().removeIf(name -> service != null && !name.equals(service));
        return counts;
    }

    /** Formats counts, such as {@code 426 of checker, 3 of audit}. */
    static String describe(Map<String, Long> counts) {
        return Table.printable(counts.entrySet().stream()
                .map(count -> count.getValue() + " of " + (count.getKey().isEmpty() ? "an unknown sender" : count.getKey()))
                .collect(Collectors.joining(", ")));
    }
}
