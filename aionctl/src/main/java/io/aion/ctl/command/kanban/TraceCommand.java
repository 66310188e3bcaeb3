package io.aion.ctl.command.kanban;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiResponse;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.command.FleetResponses;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.RouteText;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Shows every hop of one flow. A flow is a kanban and all kanban that result from it. Each of those kanban is a hop.
 */
@Command(
        name = "trace",
        description =
                "Traces a flow (a kanban and all kanban derived from it): shows each hop with its times, and any dead letters."
                        + " On a master, includes the workers.")
public final class TraceCommand extends DeviceShowCommand {

    /** The terminal width from which the full time and the id are shown. */
    private static final int WIDE_TERMINAL_WIDTH = 130;

    private static final int OK = 200;

    @Parameters(
            paramLabel = "FLOW",
            description = "Flow id (trace id), as shown by 'aionctl get kanban' or 'aionctl describe'.")
    private String flow = "";

    @Override
    protected Json fetch(AionApi master) {
        // A trace keeps only the failures: the devices that did not respond, or why no worker could be queried.
        fleetResponses = FleetResponses.NONE;
        if (deviceOption.name().isEmpty() && FleetResponses.hasWorkers(master)) {
            ApiResponse response = master.getResponse("/api/workers/trace/" + AionApi.urlEncode(flow));
            if (response.status() == OK) {
                Json fleetTrace = master.parseJson(response);
                fleetResponses = new FleetResponses(fleetTrace.items("missing"), "");
                if (fleetTrace.items("hops").isEmpty()) {
                    throw fleetResponses.notFoundFailure();
                }
                return fleetTrace;
            }
            // The workers can't be queried. Keep the reason for the warning, and trace only the master.
            fleetResponses = new FleetResponses(List.of(), response.errorMessage());
        }
        AionApi api = deviceOption.targetApi(master);
        Json trace = LogLagNote.queryLog(api, "/api/trace/" + AionApi.urlEncode(flow));
        return trace.with("parked", fetchDeadLetters(api));
    }

    /**
     * Returns the flow's dead and unrouted kanban, which the API calls "parked". Reads them from the queues, because
     * the log does not record which kanban are parked. Returns {@code Json.NULL} if a request fails.
     */
    private Json fetchDeadLetters(AionApi api) {
        try {
            return api.get("/api/dead?queue=dead,unrouted&flow=" + AionApi.urlEncode(flow));
        } catch (CommandFailedException e) {
            env().printErr("aionctl: could not check the dead-letter queue for kanban of this flow: " + e.getMessage());
            return Json.NULL;
        }
    }

    @Override
    public String warning(AionApi api) {
        return fleetResponses.warning(LogLagNote.fetch(deviceOption.targetApi(api)));
    }

    @Override
    public String note(Json response) {
        return response.at("complete") instanceof Json.Bool(boolean complete) && !complete
                ? "this trace is incomplete, because it has too many kanban to show"
                : "";
    }

    @Override
    public List<String> formatLines(Json response, int width) {
        boolean isWide = width >= WIDE_TERMINAL_WIDTH;
        Map<String, Integer> depths = new HashMap<>();

        // In a header, ">" right-aligns the column, and "!" prevents truncation. NO is the instance number, and KEY is
        // the connection key.
        Table table = new Table(response.items("hops"))
                .column("DEVICE", "device")
                .column("SERVICE", hop -> indent(hop, depths) + hop.text("service"))
                .column("NO>", "number")
                .column("KEY", RouteText::format)
                .column("SENT", hop -> isWide ? hop.text("sent") : TimeText.timeOfDay(hop.text("sent")))
                .column("HOP MS>", hop -> TimeText.millis(hop.at("hopMs").number(Double.NaN)))
                .column("WORK MS>", hop -> TimeText.millis(hop.at("workMs").number(Double.NaN)))
                .column("ID!", "id")
                .column("METADATA", "metadata");
        boolean hasDevices = response.items("hops").stream()
                .anyMatch(hop -> !hop.text("device").isEmpty());
        List<String> lines = new ArrayList<>(table.keepColumnsIf(hasDevices, "DEVICE")
                .keepColumnsIf(isWide, "ID!")
                .lines(width));
        for (Json deadLetter : response.items("parked")) {
            boolean isDead = deadLetter.text("queue").equals("dead");
            String service = deadLetter.text(deadLetter.text("service").isEmpty() ? "from" : "service");
            String time = deadLetter.text("at");
            String deviceName = deviceOption.name().orElse(deadLetter.text("device"));
            lines.add("");
            lines.add(Table.printable((isDead ? "Failed in " : "No next service after ") + service
                    + (deviceName.isEmpty() ? "" : " on " + deviceName)
                    + (time.isEmpty() ? "" : " at " + TimeText.timeOfDay(time)) + ": "
                    + deadLetter.text("reason")));
            lines.add(Table.printable("  To send it again: aionctl dead resend " + deadLetter.text("id")
                    + (deviceName.isEmpty() ? "" : " --device " + deviceName)));
        }
        return lines;
    }

    /** Returns the indentation of a hop, and records its depth for the hops that follow. */
    private static String indent(Json hop, Map<String, Integer> depths) {
        // Indent a hop one level more than its deepest parent. Without a parent in the trace, the depth is 0.
        int depth = hop.items("parents").stream()
                .mapToInt(parent -> depths.getOrDefault(parent.text(), -1) + 1)
                .max()
                .orElse(0);
        depths.put(hop.text("id"), depth);
        // Limit the indentation to 20 levels.
        return "  ".repeat(Math.min(depth, 20));
    }
}
