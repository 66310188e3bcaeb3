package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the pods of AION's own services. */
@Command(
        name = "own-pods",
        description = "On Kubernetes: lists the pods of AION's own services, each with its health and version.")
public final class GetOwnPodsCommand extends ShowCommand {

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    @Override
    protected Json fetch(AionApi api) {
        return deviceOption.targetApi(api).get("/api/pods");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // In a header, "!" keeps the column from being truncated.
        Table table = new Table("SERVICE", "HEALTH!", "POD!", "NODE", "VERSION", "COMMIT");
        for (Json pod : response.items()) {
            table.addRow(
                    pod.text("service"),
                    pod.text("health") + (pod.at("standby").isTrue() ? ", standby" : ""),
                    pod.text("pod"),
                    pod.text("node"),
                    pod.text("version"),
                    pod.text("commit"));
        }
        return table.linesOr("none: this AION does not run on Kubernetes", width);
    }
}
