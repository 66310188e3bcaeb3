package io.aion.ctl.command.logs;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.messaging.handling.HandlerFailures;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds the stack trace of a dead letter in the stored logs. A trace has no other copy, so the masking of secrets and
 * the erasure of log lines cover it.
 */
public final class StackTraces {

    /** A client logs the trace just before it publishes the dead letter. An older trace is from an earlier failure. */
    private static final int MAX_LEAD_SECONDS = 10;

    private static final int MAX_LINES = 500;

    private StackTraces() {}

    /** Returns the log record with the stack trace, or an empty string if the logs have none. */
    public static String find(AionApi api, Json deadLetter) {
        String id = deadLetter.text("trail", "id");
        if (id.isEmpty()
                || deadLetter.text("service").isEmpty()
                || deadLetter.at("at").isNull()) {
            return "";
        }
        String path = StoredLogs.requestPath(deadLetter.text("service"), (int) deadLetter.number("number"))
                + "&from="
                + AionApi.urlEncode(Instant.parse(deadLetter.text("at"))
                        .minusSeconds(MAX_LEAD_SECONDS)
                        .toString())
                + "&text=" + AionApi.urlEncode(HandlerFailures.STACK_TRACE_PREFIX + id + " ");
        return StoredLogs.fetch(api, path, 1).stream()
                .map(hit -> hit.text("text").startsWith("{") ? fromJson(hit.text("text")) : fromLines(api, hit, id))
                .collect(Collectors.joining());
    }

    private static String fromJson(String line) {
        try {
            Json record = JsonReader.read(line);
            // The last field is that of Spring Boot's format "ecs".
            return record.text("message") + "\n" + record.text("stack_trace") + record.text("error", "stack_trace");
        } catch (IllegalArgumentException e) {
            // The store has truncated the line.
            return line.replace("\\n", "\n").replace("\\t", "\t");
        }
    }

    /** Reads a plain-text trace. It ends before the next line that names the kanban, which announces the dead letter. */
    private static String fromLines(AionApi api, Json hit, String id) {
        List<Json> context = api.get("/api/logs/" + AionApi.urlEncode(hit.text("id")) + "?lines=" + MAX_LINES)
                .items("lines");
        return context.stream()
                .dropWhile(line -> !line.text("id").equals(hit.text("id")))
                .filter(line -> line.text("number").equals(hit.text("number")))
                .takeWhile(line -> line.text("id").equals(hit.text("id"))
                        || !line.text("text").contains("kanban " + id + " "))
                .map(line -> line.text("text"))
                .collect(Collectors.joining("\n"));
    }
}
