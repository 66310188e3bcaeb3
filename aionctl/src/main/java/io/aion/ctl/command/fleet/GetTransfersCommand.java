package io.aion.ctl.command.fleet;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.NameFilter;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Sizes;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the queued kanban and file transfers for each other device. */
@Command(
        name = "transfers",
        description = "Shows how many kanban are queued for each remote device. Lists each file transfer with"
                + " its progress, rate, time left and reason for waiting.")
public final class GetTransfersCommand extends ShowCommand {

    @Mixin
    private final NameFilter nameFilter = new NameFilter();

    @Override
    protected Json fetch(AionApi api) {
        return nameFilter.filter(api.get("/api/transfers"), "device", "get transfers");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        List<Json> rows = new ArrayList<>();
        for (Json device : response.items()) {
            rows.add(device.at("queued").isNull() ? device.with("queued", Json.of("-")) : device);
            for (Json transfer : device.items("transfers")) {
                rows.add(transfer.with("service", Json.of(directionAndInstance(transfer)))
                        .with("size", Json.of(Sizes.format(transfer.at("bytes").number(0))))
                        .with("done", Json.of(progress(transfer)))
                        // Do not repeat the reason from the device's row.
                        .with("why", transfer.text("why").equals(device.text("why")) ? Json.NULL : transfer.at("why")));
            }
        }
        // In a header, ">" right-aligns the column, and "!" prevents truncation.
        return new Table(rows)
                .column("DEVICE", "device")
                .column("STATE", "state")
                .column("WAITING>", "queued")
                .column("KANBAN!", "kanban")
                .column("SERVICE", "service")
                .column("FILES>", "files")
                .column("SIZE>", "size")
                .column("DONE>", "done")
                .column("RATE>", GetTransfersCommand::rate)
                .column("LEFT>", GetTransfersCommand::timeLeft)
                .column("WHY", "why")
                .linesOr("none", width);
    }

    @Override
    public List<String> watchLines(Json response) {
        List<String> lines = new ArrayList<>();
        for (Json device : response.items()) {
            String name = device.text("device");
            lines.add(Table.printable(name + " " + device.text("state")
                    + (device.at("queued").isNull() ? "" : ", waiting " + device.text("queued"))
                    + reasonSuffix(device)));
            for (Json transfer : device.items("transfers")) {
                lines.add(Table.printable(
                        name + " kanban " + transfer.text("kanban") + " " + directionAndInstance(transfer) + ", "
                                + progress(transfer) + " of "
                                + Sizes.format(transfer.at("bytes").number(0)) + ", " + rate(transfer)
                                + (timeLeft(transfer).isEmpty() ? "" : ", " + timeLeft(transfer) + " left")
                                + reasonSuffix(transfer)));
            }
        }
        return lines;
    }

    private static String reasonSuffix(Json entry) {
        String reason = entry.text("why");
        return reason.isEmpty() ? "" : ": " + reason;
    }

    private static String directionAndInstance(Json transfer) {
        return (transfer.text("direction").equals("in") ? "in for " : "out for ") + transfer.text("service") + "-"
                + transfer.text("number");
    }

    /** Formats the progress, rounded down so that only a complete transfer shows 100 %. */
    private static String progress(Json transfer) {
        double bytes = transfer.at("bytes").number(0);
        // "done" is the number of bytes transferred so far.
        return bytes == 0 ? "-" : (long) (100 * transfer.at("done").number(0) / bytes) + " %";
    }

    private static String rate(Json entry) {
        return Sizes.format(entry.at("rate").number(0)) + "/s";
    }

    private static String timeLeft(Json transfer) {
        // "left" is the remaining time in seconds.
        return transfer.at("left").isNull()
                ? ""
                : TimeText.duration(
                        Duration.ofSeconds((long) transfer.at("left").number(0)));
    }
}
