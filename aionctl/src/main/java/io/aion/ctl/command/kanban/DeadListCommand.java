package io.aion.ctl.command.kanban;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists dead letters. */
@Command(
        name = "list",
        description = "Lists the oldest dead letters, without changing them. On a master, includes the workers.")
public final class DeadListCommand extends DeviceShowCommand {

    /** The terminal width from which all columns are shown. */
    private static final int WIDE_TERMINAL_WIDTH = 150;

    @Mixin
    private final DeadSelection selection = new DeadSelection();

    @Override
    protected Json fetch(AionApi api) {
        String path = selection.listPath(selection.service);
        fleetResponses = deviceOption.queryFleet(api, path);
        AionApi device = deviceOption.targetApi(api);
        List<Json> listed = (fleetResponses.isEmpty() ? device.get(path).items().stream() : fleetResponses.items())
                .filter(letter -> DeadSelection.belongsTo(letter, selection.service))
                .toList();
        Map<String, Long> counts = selection.count(device);
        if (counts.values().stream().mapToLong(Long::longValue).sum() > listed.size()) {
            env().printErr("aionctl: only the oldest are listed; select with --service. There are "
                    + DeadSelection.describe(counts));
        }
        return new Json.Arr(listed);
    }

    @Override
    public String note(Json response) {
        return env().outIsTerminal() && !response.items().isEmpty()
                ? "For the whole reason and the stack trace, run: aionctl dead show ID"
                : "";
    }

    @Override
    public List<String> formatLines(Json response, int width) {
        // In a header, ">" right-aligns the column, and "!" prevents truncation. HOST is RabbitMQ's virtual host, and
        // NO is the instance number.
        return new Table(response.items())
                .column("DEVICE", "device")
                .column("ID!", "id")
                .column("HOST", "virtualHost")
                .column("QUEUE", "queue")
                .column("SERVICE", "service")
                .column("NO>", "number")
                .column("AT", "at")
                .column("FLOW!", "trail", "flow")
                .column("REASON", "reason")
                // A narrow table omits some columns but keeps the id, so that the user can get the details with `dead
                // show`.
                .keepColumnsIf(width >= WIDE_TERMINAL_WIDTH, "HOST", "NO>", "AT", "FLOW!")
                .keepColumnsIf(!fleetResponses.isEmpty(), "DEVICE")
                .linesOr("none", width);
    }
}
