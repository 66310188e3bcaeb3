package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Formats health reports. Each {@code worker} parameter is a JSON object with a worker device's last report
 * ({@code health}) and that report's age ({@code ageMs}). The API calls a health alert a "trouble", and an unreachable
 * worker "away".
 */
public final class HealthText {

    private HealthText() {}

    /** Formats a health alert from {@code GET /api/health}, with its reason and suggested fix. */
    public static List<String> alertLines(Json alert) {
        String worker = alert.text("worker");
        String since = alert.text("since").replaceFirst("\\.\\d+", "");
        String fix = alert.text("cure");
        return Stream.of(
                        (worker.isEmpty() ? "this device" : worker) + ": " + alert.text("text")
                                + (since.isEmpty() ? "" : " (since " + since + ")"),
                        "  " + alert.text("reason"),
                        fix.isEmpty() ? "" : "  To do: " + fix)
                .filter(line -> !line.isBlank())
                .map(Table::printable)
                .toList();
    }

    /** Formats the age of a worker's last report. Returns an empty string if there is none. */
    public static String reportAge(Json worker) {
        return worker.at("ageMs").isNull() ? "" : formatDuration(worker.at("ageMs"));
    }

    /** Summarizes the last report of an unreachable worker. */
    public static String lastKnownStatus(Json worker) {
        Json health = worker.at("health");
        return health.isNull()
                ? "no status report since the master started"
                : reportAge(worker) + " ago: " + summary(health) + ", "
                        + health.text("waiting") + " waiting, "
                        + health.text("dead") + " dead";
    }

    /** Returns a short status for an entry of {@code GET /api/workers}. */
    public static String headline(Json worker) {
        String headline = summary(worker.at("health"));
        return !isUnreachable(worker) ? headline : headline.isEmpty() ? "unreachable" : "unreachable; was: " + headline;
    }

    private static String summary(Json health) {
        return health.text("severity").equals("ok") ? "healthy" : health.text("headline");
    }

    /** Describes a worker's health alert and its reason. Returns an empty string if the worker is healthy. */
    public static String describeAlert(Json worker) {
        Json health = worker.at("health");
        if (health.text("trouble").isEmpty()) {
            return "";
        }
        String reason = health.text("reason");
        return health.text("headline")
                + (isUnreachable(worker)
                        ? " (" + reportAge(worker) + " ago)"
                        : " (for " + formatDuration(health.at("troubleMs")) + ")")
                + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** Returns a sort key that puts the least healthy entries of {@code GET /api/workers} first. */
    public static int sortRank(Json worker) {
        String severity = isUnreachable(worker) ? "away" : worker.text("health", "severity");
        int severityRank = List.of("bad", "warn", "away").indexOf(severity);
        // The three severities have the ranks 0 to 2. Workers that lack their current configuration follow with 3, and
        // healthy workers with 4.
        boolean lacksConfiguration = List.of("refused", "held", "removed").contains(worker.text("state"));
        return severityRank >= 0 ? severityRank : lacksConfiguration ? 3 : 4;
    }

    /**
     * Returns whether a worker is unreachable. The state {@code away} is not sufficient, because a configuration error
     * replaces it. A worker therefore also counts as unreachable if its report is older than 30 s. Connected workers
     * report at least every 10 s.
     */
    private static boolean isUnreachable(Json worker) {
        return worker.text("state").equals("away") || worker.number("ageMs") > 30_000;
    }

    private static String formatDuration(Json millis) {
        return TimeText.duration(Duration.ofMillis((long) millis.number(0)));
    }
}
