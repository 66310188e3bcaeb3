package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.HealthText;
import io.aion.ctl.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the health alerts of a device. */
@Command(
        name = "health",
        description = "Lists the health alerts (troubles) of the device and its workers, and the daily disk writes.")
public final class GetHealthCommand extends ShowCommand {

    @Mixin
    private final DeviceOption device = new DeviceOption();

    @Override
    protected Json fetch(AionApi api) {
        return device.target(api).get("/api/health");
    }

    /** Formats plain lines instead of a table, because a table would truncate the suggested fix. */
    @Override
    protected List<String> lines(Json answer, int width) {
        List<String> lines = new ArrayList<>();
        answer.items("troubles").forEach(trouble -> lines.addAll(HealthText.lines(trouble)));
        if (lines.isEmpty()) {
            lines.add("no trouble");
        }
        lines.add("disk writes: " + writes(answer.at("writes")));
        return lines.stream().map(Table::printable).toList();
    }

    @Override
    public String note(Json answer) {
        // The reason why a notification or the heartbeat can't be sent, or an empty string.
        return answer.text("callFailure");
    }

    private static String writes(Json writes) {
        if (writes.isNull()) {
            return "not known, because Linux names no disk for AION_HOME";
        }
        if (writes.at("bytesPerDay").isNull()) {
            return "known a minute after the start";
        }
        return String.format(
                Locale.ROOT,
                "%.1f GB a day to %s%s",
                writes.at("bytesPerDay").number(0) / 1e9,
                writes.text("disk"),
                writes.at("card").isTrue() ? " (SD card or eMMC)" : "");
    }
}
