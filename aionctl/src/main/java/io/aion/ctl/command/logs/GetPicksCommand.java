package io.aion.ctl.command.logs;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.CycleText;
import io.aion.ctl.output.Table;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists picks: the log lines that AION has selected as important. */
@Command(
        name = "picks",
        description = "Lists the important log lines of the last day, and why AION considers each important.")
public final class GetPicksCommand extends ShowCommand {

    @Override
    protected Json fetch(AionApi api) {
        return api.get("/api/picks");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // In a header, ">" right-aligns the column.
        return new Table(response.items("picks"))
                .column("LAST", "last")
                .column("TIMES>", "count")
                .column("SEVERITY", "severity")
                .column("SERVICE", "service")
                .column("REASON", pick -> reasonLabel(pick.at("reason")))
                .column("TEXT", GetPicksCommand::describe)
                .linesOr("none", width);
    }

    /**
     * Returns the log line or, for a pick that reports an event such as a health alert (trouble), a description of the
     * event.
     */
    private static String describe(Json pick) {
        Json values = pick.at("reason", "values");
        return switch (pick.text("reason", "code")) {
            case "rollout", "outage" -> values.text("text");
            case "stuck" -> "the microservice is running, but does not process the kanban in its queue";
            case "cycle" ->
                CycleText.onTimePercent(values) + " on time, goal "
                        + CycleText.formatNumber(values.number("goal")) + "% ("
                        + CycleText.causeName(values.text("cause")) + ")";
            default -> (values.at("trouble").isNull() ? pick : values).text("text");
        };
    }

    /**
     * Returns the code of the health alert, or else the code of the pick's reason. For the code {@code rule}, returns
     * the text of the rule that picked the line.
     */
    private static String reasonLabel(Json reason) {
        Json trouble = reason.at("values", "trouble");
        String code = (trouble.isNull() ? reason.at("code") : trouble).text();
        return code.equals("rule") ? reason.at("values").text("text") : code;
    }
}
