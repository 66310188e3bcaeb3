package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Formats the response of {@code GET /api/rollout}. A roll-out gives a change to the workers in steps. It compares the
 * changed workers' metrics ("now") with their own earlier values ("before") and with unchanged workers ("others").
 */
public final class RolloutText {

    private static final int MAX_NAMES = 10;

    private RolloutText() {}

    /** Formats the summary, the steps and the compared metrics. */
    public static List<String> lines(Json rollout, int width) {
        if (rollout.items("steps").isEmpty()) {
            return List.of("There is no roll-out. 'aionctl get services' shows how the microservices stand.");
        }
        List<String> lines = new ArrayList<>(List.of(Table.printable(rollout.text("summary")), ""));
        // In a header, ">" right-aligns the column.
        Table steps = new Table("STEP", "STATE", "SIZE>", "DEVICES");
        for (Json step : rollout.items("steps")) {
            String note = step.text("note");
            steps.row(
                    step.text("name"),
                    step.text("state"),
                    step.text("size"),
                    names(step.at("devices")) + (note.isEmpty() ? "" : " (" + note + ")"));
        }
        lines.addAll(steps.lines(width));
        Table figures = new Table("SERVICE", "FIGURE", "NOW>", "BEFORE>", "OTHERS>", "VERDICT");
        // "evidence" lists the compared metrics, and "figure" is a metric's name.
        for (Json row : rollout.items("evidence")) {
            String reason = row.text("reason");
            figures.row(
                    row.text("microservice"),
                    row.text("figure").replace("givenUp", "given up"),
                    value(row, "now"),
                    value(row, "before"),
                    value(row, "others"),
                    row.at("worse").isTrue() ? "worse" + (reason.isEmpty() ? "" : ": " + reason) : "ok");
        }
        if (!rollout.items("evidence").isEmpty()) {
            lines.add("");
            lines.addAll(figures.lines(width));
        }
        if (!rollout.items("away").isEmpty()) {
            lines.addAll(List.of("", Table.printable("Away, and not compared: " + names(rollout.at("away")))));
        }
        if (!rollout.items("held").isEmpty()) {
            lines.addAll(
                    List.of("", Table.printable("Held, so each keeps what it runs: " + names(rollout.at("held")))));
        }
        return lines;
    }

    /** Returns advice for a roll-out that was reverted. */
    public static List<String> advice(Json rollout) {
        List<String> lines = new ArrayList<>();
        if (rollout.at("givenUp") instanceof Json.Obj devices) {
            devices.fields().keySet().stream()
                    .limit(MAX_NAMES)
                    .map(device -> "Failed kanban are in the dead-letter queue on " + device
                            + ". To send them again: aionctl dead resend --all --device " + device)
                    .map(Table::printable)
                    .forEach(lines::add);
        }
        lines.add("Correct the change and apply it again. If it is meant as it is: aionctl rollout promote");
        return lines;
    }

    /** Formats a metric with its unit. {@code givenUp} is the fraction of kanban that went to the dead-letter queue. */
    private static String value(Json row, String column) {
        if (row.at(column).isNull()) {
            return "";
        }
        double value = Double.parseDouble(row.text(column));
        return switch (row.text("figure")) {
            case "givenUp" -> String.format(Locale.ROOT, "%.1f %%", 100 * value);
            case "rate" -> String.format(Locale.ROOT, "%.1f/s", value);
            case "time" -> String.format(Locale.ROOT, "%.0f ms", value);
            default -> String.format(Locale.ROOT, "%.1f/min", value);
        };
    }

    private static String names(Json devices) {
        int more = devices.items().size() - MAX_NAMES;
        return devices.items().stream().limit(MAX_NAMES).map(Json::text).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
