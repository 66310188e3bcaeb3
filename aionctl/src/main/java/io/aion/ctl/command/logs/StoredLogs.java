package io.aion.ctl.command.logs;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import io.aion.text.TimeSpans;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the log lines that AION's avis-backend service has stored. Unlike the lines in an instance's output files,
 * these lines have timestamps.
 */
final class StoredLogs {

    /** The maximum number of lines in one response. */
    static final int PAGE_SIZE = 1_000;

    /**
     * A rough check of {@code --since}. The server validates the value exactly, but its error message names a URL
     * parameter instead of the option.
     */
    private static final Pattern TIME_PATTERN =
            Pattern.compile(TimeSpans.FORMAT.pattern() + "|[0-9-]+T[0-9:.]+(Z|[+-][0-9:]+)");

    private StoredLogs() {}

    /**
     * Returns the newest lines since a time, at most {@code limit}, oldest first.
     *
     * @param instanceNumber the instance number, or 0 for all instances
     * @param from the time, in a format that {@code GET /api/logs} accepts
     */
    static List<Json> fetchSince(AionApi api, String service, int instanceNumber, String from, int limit) {
        return fetch(
                api, requestPath(service, instanceNumber) + "&from=" + AionApi.urlEncode(validateTime(from)), limit);
    }

    /** Returns the newest lines that a search finds, at most {@code limit}, oldest first. */
    static List<Json> fetch(AionApi api, String path, int limit) {
        List<Json> lines = new ArrayList<>();
        String pageParameter = "";
        while (lines.size() < limit) {
            Json response = api.get(path + "&limit=" + Math.min(PAGE_SIZE, limit - lines.size()) + pageParameter);
            lines.addAll(response.items("lines"));
            if (response.at("next").isNull()) {
                break;
            }
            pageParameter = "&page=" + AionApi.urlEncode(response.text("next"));
        }
        return lines.reversed();
    }

    /** Returns the request path for an instance's lines. The number 0 selects all instances. */
    static String requestPath(String service, int instanceNumber) {
        return "/api/logs?service=" + AionApi.urlEncode(service)
                + (instanceNumber == 0 ? "" : "&number=" + instanceNumber);
    }

    /** Validates and returns the value of {@code --since}. */
    static String validateTime(String from) {
        if (!TIME_PATTERN.matcher(from).matches()) {
            throw CommandFailedException.usage(
                    "--since must be an age (90s, 15m, 2h, 7d) or a time (2026-01-31T10:20:30Z), not '" + from + "'");
        }
        return from;
    }
}
