package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.HealthText;
import io.aion.ctl.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

/** Lists the health alerts of a device. */
@Command(
        name = "health",
        description = "Lists the health alerts of the device and its workers. Also shows the gigabytes written"
                + " to disk per day.")
public final class GetHealthCommand extends DeviceShowCommand {

    @Override
    protected Json fetch(AionApi api) {
        return deviceOption.targetApi(api).get("/api/health");
    }

    /** Formats plain lines instead of a table, because a table would truncate the suggested fix. */
    @Override
    protected List<String> formatLines(Json response, int width) {
        List<String> lines = new ArrayList<>();
        response.items("troubles").forEach(alert -> lines.addAll(HealthText.alertLines(alert)));
        if (lines.isEmpty()) {
            lines.add("no trouble");
        }
        lines.add("disk writes: " + formatDiskWrites(response.at("writes")));
        return lines.stream().map(Table::printable).toList();
    }

    @Override
    public String note(Json response) {
        // The reason why AION can't send an alert notification or call its heartbeat URL, or an empty string.
        return response.text("callFailure");
    }

    private static String formatDiskWrites(Json writes) {
        if (writes.isNull()) {
            return "unknown, because Linux reports no disk device for AION_HOME";
        }
        if (writes.at("bytesPerDay").isNull()) {
            return "available one minute after AION starts";
        }
        return String.format(
                Locale.ROOT,
                "%.1f GB a day to %s%s",
                writes.number("bytesPerDay") / 1e9,
                writes.text("disk"),
                writes.isTrue("card") ? " (SD card or eMMC)" : "");
    }
}
