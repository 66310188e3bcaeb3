package io.aion.ctl.command.kanban;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.HttpAnswer;
import io.aion.ctl.command.DeviceAnswers;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Ages;
import io.aion.ctl.output.RouteText;
import io.aion.ctl.output.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows every hop of one flow. A flow is a kanban (message) and all kanban that result from it. */
@Command(
        name = "trace",
        description = "Shows every hop of a flow with its times, and which of its kanban went to the dead-letter queue."
                + " On a master, includes the workers.")
public final class TraceCommand extends ShowCommand {

    /** The terminal width from which the full time and the id are shown. */
    private static final int WIDE = 130;

    private static final int OK = 200;

    @Parameters(paramLabel = "FLOW", description = "Id of the flow, from 'get kanban' or 'describe'.")
    private String flow = "";

    @Mixin
    private final DeviceOption device = new DeviceOption();

    /**
     * The devices that did not respond to the latest trace of a fleet, or the reason why no worker could be queried.
     * Used for warnings and errors.
     */
    private DeviceAnswers devices = DeviceAnswers.NONE;

    @Override
    protected Json fetch(AionApi master) {
        devices = DeviceAnswers.NONE;
        if (device.name().isEmpty() && DeviceAnswers.hasWorkers(master)) {
            HttpAnswer answer = master.getResponse("/api/workers/trace/" + AionApi.escaped(flow));
            if (answer.status() == OK) {
                Json fleetTrace = master.json(answer);
                devices = new DeviceAnswers(fleetTrace.items("missing"), "");
                if (fleetTrace.items("hops").isEmpty()) {
                    throw devices.notFound();
                }
                return fleetTrace;
            }
            // The workers can't be queried. Keep the reason for the warning, and trace only the master.
            devices = new DeviceAnswers(List.of(), answer.problem());
        }
        AionApi api = device.target(master);
        Json trace = LogLagNote.get(api, "/api/trace/" + AionApi.escaped(flow));
        return trace.with("parked", parked(api, trace));
    }

    /**
     * Returns the flow's dead and unrouted kanban, which the API calls "parked". They come from the queues, because the
     * log does not record that status.
     */
    private Json parked(AionApi api, Json trace) {
        Set<String> ids =
                trace.items("hops").stream().map(hop -> hop.text("id")).collect(Collectors.toSet());
        try {
            return new Json.Arr(Stream.of("dead", "unrouted")
                    .flatMap(queue -> api.get("/api/dead?queue=" + queue).items().stream())
                    .filter(letter ->
                            letter.text("trail", "flow").equals(flow) || ids.contains(letter.text("trail", "id")))
                    .toList());
        } catch (CommandFailedException e) {
            env().say("aionctl: whether a kanban of this flow was given up is not known: " + e.getMessage());
            return Json.NULL;
        }
    }

    @Override
    public String warning(AionApi api) {
        return devices.warning(LogLagNote.fetch(device.target(api)));
    }

    @Override
    public String note(Json answer) {
        return answer.at("complete") instanceof Json.Bool(boolean complete) && !complete
                ? "the flow has more kanban than a trace can show"
                : "";
    }

    @Override
    public List<String> lines(Json answer, int width) {
        boolean wide = width >= WIDE;
        // In a header, ">" right-aligns the column, and "!" prevents truncation.
        Table table = new Table("DEVICE", "SERVICE", "NO>", "KEY", "SENT", "HOP MS>", "WORK MS>", "ID!", "METADATA");
        Map<String, Integer> depths = new HashMap<>();
        for (Json hop : answer.items("hops")) {
            // Indent a hop one level more than its deepest parent. Without a parent in the trace, the depth is 0.
            int depth = hop.items("parents").stream()
                    .mapToInt(parent -> depths.getOrDefault(parent.text(), -1) + 1)
                    .max()
                    .orElse(0);
            depths.put(hop.text("id"), depth);
            String sent = hop.text("sent");
            // Limit the indentation to 20 levels.
            table.row(
                    hop.text("device"),
                    "  ".repeat(Math.min(depth, 20)) + hop.text("service"),
                    hop.text("number"),
                    RouteText.format(hop),
                    wide ? sent : Ages.timeOfDay(sent),
                    Ages.millis(hop.at("hopMs").number(Double.NaN)),
                    Ages.millis(hop.at("workMs").number(Double.NaN)),
                    hop.text("id"),
                    hop.text("metadata"));
        }
        boolean hasDevices = answer.items("hops").stream()
                .anyMatch(hop -> !hop.text("device").isEmpty());
        List<String> lines = new ArrayList<>(
                table.keepIf(hasDevices, "DEVICE").keepIf(wide, "ID!").lines(width));
        for (Json parked : answer.items("parked")) {
            boolean dead = parked.text("queue").equals("dead");
            String service = parked.text(parked.at("service").text().isEmpty() ? "from" : "service");
            String at = parked.text("at");
            String deviceName = device.name().orElse(parked.text("device"));
            lines.add("");
            lines.add(Table.printable((dead ? "Given up by " : "No next service after ") + service
                    + (deviceName.isEmpty() ? "" : " on " + deviceName)
                    + (at.isEmpty() ? "" : " at " + Ages.timeOfDay(at)) + ": "
                    + parked.text("reason")));
            lines.add(Table.printable("  To send it again: aionctl dead resend " + parked.text("id")
                    + (deviceName.isEmpty() ? "" : " --device " + deviceName)));
        }
        return lines;
    }
}
