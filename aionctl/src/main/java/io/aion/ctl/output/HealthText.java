package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Health for a person. A worker is an object with {@code health} and {@code ageMs}. */
public final class HealthText {

    private HealthText() {}

    /** A trouble of {@code GET /api/health}, with its reason and its cure. */
    public static List<String> lines(Json trouble) {
        String worker = trouble.at("worker").text();
        String since = trouble.at("since").text().replaceFirst("\\.\\d+", "");
        String cure = trouble.at("cure").text();
        return Stream.of(
                        (worker.isEmpty() ? "this device" : worker) + ": "
                                + trouble.at("text").text() + (since.isEmpty() ? "" : " (since " + since + ")"),
                        "  " + trouble.at("reason").text(),
                        cure.isEmpty() ? "" : "  To do: " + cure)
                .filter(line -> !line.isBlank())
                .map(Table::printable)
                .toList();
    }

    /** Of what is known; empty if nothing is. */
    public static String age(Json worker) {
        return worker.at("ageMs").isNull() ? "" : span(worker.at("ageMs"));
    }

    /** For a worker that does not answer now. */
    public static String lastKnown(Json worker) {
        Json health = worker.at("health");
        return health.isNull()
                ? "nothing is known of it since the master started"
                : age(worker) + " ago: " + health.at("headline").text() + ", "
                        + health.at("waiting").text() + " waiting, "
                        + health.at("dead").text() + " parked";
    }

    /** A few words on an entry of {@code GET /api/workers}. */
    public static String headline(Json worker) {
        String headline = worker.at("health", "headline").text();
        return !isAway(worker) ? headline : headline.isEmpty() ? "away" : "away; was: " + headline;
    }

    /** Its trouble with the reason; empty if it is well. */
    public static String trouble(Json worker) {
        Json health = worker.at("health");
        if (health.at("trouble").text().isEmpty()) {
            return "";
        }
        String reason = health.at("reason").text();
        return health.at("headline").text()
                + (isAway(worker) ? " (" + age(worker) + " ago)" : " (for " + span(health.at("troubleMs")) + ")")
                + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** Of an entry of {@code GET /api/workers}; the worst has the lowest. */
    public static int rank(Json worker) {
        String severity =
                isAway(worker) ? "away" : worker.at("health", "severity").text();
        int rank = List.of("bad", "warn", "away").indexOf(severity);
        boolean lacksPart = List.of("refused", "held", "removed")
                .contains(worker.at("state").text());
        return rank >= 0 ? rank : lacksPart ? 3 : 4;
    }

    /** A part with an error hides {@code away} in the state. A connected worker reports at least every 10 s. */
    private static boolean isAway(Json worker) {
        return worker.at("state").text().equals("away") || worker.at("ageMs").number(0) > 30_000;
    }

    private static String span(Json millis) {
        return Ages.of(Duration.ofMillis((long) millis.number(0)));
    }
}
