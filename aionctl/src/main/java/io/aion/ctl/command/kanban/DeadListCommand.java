package io.aion.ctl.command.kanban;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceAnswers;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists dead letters. */
@Command(name = "list", description = "Lists dead letters, without changing them. On a master, includes the workers.")
public final class DeadListCommand extends ShowCommand {

    /** The terminal width from which all columns are shown. */
    private static final int WIDE = 150;

    @Option(names = "--queue", paramLabel = "QUEUE", description = "Only those in 'dead' or 'unrouted'.")
    private @Nullable DeadQueue queue;

    @Mixin
    private final DeviceOption device = new DeviceOption();

    private DeviceAnswers devices = DeviceAnswers.NONE;

    @Override
    protected Json fetch(AionApi api) {
        devices = device.askAll(api, "/api/dead?queue=" + (queue == null ? "dead,unrouted" : queue));
        return new Json.Arr(
                devices.isEmpty()
                        ? DeadQueue.list(device.target(api), queue)
                        : devices.items().toList());
    }

    @Override
    public String warning(AionApi api) {
        return devices.warning();
    }

    @Override
    public List<String> lines(Json answer, int width) {
        // In a header, ">" right-aligns the column, and "!" prevents truncation.
        Table table = new Table("DEVICE", "ID!", "HOST", "QUEUE", "SERVICE", "NO>", "AT", "FLOW!", "REASON");
        for (Json letter : answer.items()) {
            table.row(
                    letter.text("device"),
                    letter.text("id"),
                    letter.text("virtualHost"),
                    letter.text("queue"),
                    letter.text("service"),
                    letter.text("number"),
                    letter.text("at"),
                    letter.text("trail", "flow"),
                    letter.text("reason"));
        }
        // A narrow table omits details but keeps the id, which `dead show` needs to display them.
        return table.keepIf(width >= WIDE, "HOST", "NO>", "AT", "FLOW!")
                .keepIf(!devices.isEmpty(), "DEVICE")
                .linesOr("none", width);
    }
}
