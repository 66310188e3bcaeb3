package io.aion.ctl.top;

import io.aion.ctl.json.Json;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Builds the JSON summary that {@code aionctl top} prints on exit. The totals cover the time since status-kanban began
 * to read the log. Unknown values are null.
 */
public final class TopSummary {

    private TopSummary() {}

    /** Summarizes the live status from status-kanban. */
    public static Json of(Json board) {
        Json totals = board.at("totals");
        Map<String, Json> summary = new LinkedHashMap<>();
        summary.put("kanban", totals.at("kanban"));
        summary.put("lost", totals.at("lossUnknownSince").isNull() ? totals.at("lost") : Json.NULL);
        summary.put("hop_p50_ms", roundToThreeDecimals(totals.at("hopP50Ms")));
        summary.put("hop_p99_ms", roundToThreeDecimals(totals.at("hopP99Ms")));
        for (String key : new String[] {"waiting", "dead", "unrouted", "reordered", "repeated"}) {
            summary.put(key, totals.at(key));
        }
        Map<String, Json> services = new LinkedHashMap<>();
        for (Json row : board.items("services")) {
            services.merge(row.text("service"), instanceSummary(row), TopSummary::merge);
        }
        summary.put("services", new Json.Obj(services));
        return new Json.Obj(summary);
    }

    private static Json instanceSummary(Json row) {
        return Json.NULL
                .with("in", row.at("in"))
                .with("out", row.at("out"))
                .with("waiting", row.at("waiting"))
                .with("hop_p50_ms", roundToThreeDecimals(row.at("hopP50Ms")))
                .with("hop_p99_ms", roundToThreeDecimals(row.at("hopP99Ms")));
    }

    /** Merges two instances. Adds the counts, and takes the maximum of percentiles, which can't be added. */
    private static Json merge(Json first, Json second) {
        Map<String, Json> merged = new LinkedHashMap<>();
        first.fields().forEach((key, value) -> {
            Json other = second.at(key);
            boolean isPercentile = key.startsWith("hop_");
            // If only one instance has a number, keep that number.
            merged.put(
                    key,
                    value instanceof Json.Num x && other instanceof Json.Num y
                            ? new Json.Num(
                                    isPercentile
                                            ? x.value().max(y.value())
                                            : x.value().add(y.value()))
                            : value.isNull() ? other : value);
        });
        return new Json.Obj(merged);
    }

    private static Json roundToThreeDecimals(Json number) {
        return number instanceof Json.Num num
                ? new Json.Num(new BigDecimal(num.value()
                        .setScale(3, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()))
                : Json.NULL;
    }
}
