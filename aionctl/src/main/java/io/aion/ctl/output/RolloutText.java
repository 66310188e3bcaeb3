package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Formats the response of {@code GET /api/rollout}.
 *
 * <p>A roll-out deploys a change to the workers in steps. Each compared metric has three values. "now" is the current
 * value on the changed workers, and "before" is their value before the change. "others" is the value on the unchanged
 * workers.
 */
public final class RolloutText {

    private static final int MAX_NAMES_SHOWN = 10;

    private RolloutText() {}

    /** Formats the summary, the steps and the compared metrics. */
    public static List<String> lines(Json rollout, int width) {
        if (rollout.items("steps").isEmpty()) {
            return List.of("There is no roll-out. 'aionctl get services' shows the state of the microservices.");
        }
        List<String> lines = new ArrayList<>(List.of(Table.printable(rollout.text("summary")), ""));
        // In a header, ">" right-aligns the column.
        Table stepTable = new Table(rollout.items("steps"))
                .column("STEP", "name")
                .column("STATE", "state")
                .column("SIZE>", "size")
                .column(
                        "DEVICES",
                        step -> joinNames(step.at("devices"))
                                + (step.text("note").isEmpty() ? "" : " (" + step.text("note") + ")"));
        lines.addAll(stepTable.lines(width));
        // "evidence" lists the compared metrics, and "figure" is a metric's name.
        Table metricTable = new Table(rollout.items("evidence"))
                .column("SERVICE", "microservice")
                .column("FIGURE", metric -> metric.text("figure").replace("givenUp", "failed"))
                .column("NOW>", metric -> formatMetric(metric, "now"))
                .column("BEFORE>", metric -> formatMetric(metric, "before"))
                .column("OTHERS>", metric -> formatMetric(metric, "others"))
                .column(
                        "VERDICT",
                        metric -> metric.at("worse").isTrue()
                                ? "worse" + (metric.text("reason").isEmpty() ? "" : ": " + metric.text("reason"))
                                : metric.at("undecided").isTrue() ? "too few to judge" : "ok");
        if (!rollout.items("evidence").isEmpty()) {
            lines.add("");
            lines.addAll(metricTable.lines(width));
        }
        // "away" lists the unreachable workers, and "held" the workers that are pinned to their revision.
        if (!rollout.items("away").isEmpty()) {
            lines.addAll(
                    List.of("", Table.printable("Unreachable, and not compared: " + joinNames(rollout.at("away")))));
        }
        if (!rollout.items("held").isEmpty()) {
            lines.addAll(List.of(
                    "", Table.printable("Workers pinned to their current revision: " + joinNames(rollout.at("held")))));
        }
        return lines;
    }

    /** Returns advice for a roll-out that was reverted. */
    public static List<String> advice(Json rollout) {
        List<String> lines = new ArrayList<>();
        // "givenUp" is keyed by the names of the devices that have dead-lettered kanban.
        if (rollout.at("givenUp") instanceof Json.Obj devices) {
            devices.fields().keySet().stream()
                    .limit(MAX_NAMES_SHOWN)
                    .map(device -> "Failed kanban are in the dead-letter queue on " + device
                            + ". To send them again: aionctl dead resend --all --device " + device)
                    .map(Table::printable)
                    .forEach(lines::add);
        }
        lines.add("Fix the change and apply it again. To roll it out anyway: aionctl rollout promote");
        return lines;
    }

    /** Formats a metric with its unit. {@code givenUp} is the fraction of kanban that went to the dead-letter queue. */
    private static String formatMetric(Json metric, String column) {
        if (metric.at(column).isNull()) {
            return "";
        }
        double value = Double.parseDouble(metric.text(column));
        return switch (metric.text("figure")) {
            case "givenUp" -> String.format(Locale.ROOT, "%.1f %%", 100 * value);
            case "rate" -> String.format(Locale.ROOT, "%.1f/s", value);
            case "time" -> String.format(Locale.ROOT, "%.0f ms", value);
            default -> String.format(Locale.ROOT, "%.1f/min", value);
        };
    }

    private static String joinNames(Json devices) {
        int hiddenCount = devices.items().size() - MAX_NAMES_SHOWN;
        return devices.items().stream().limit(MAX_NAMES_SHOWN).map(Json::text).collect(Collectors.joining(", "))
                + (hiddenCount > 0 ? " and " + hiddenCount + " more" : "");
    }
}
