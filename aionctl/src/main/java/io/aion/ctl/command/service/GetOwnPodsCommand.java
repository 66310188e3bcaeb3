package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the pods of AION's own services. */
@Command(
        name = "own-pods",
        description = "On Kubernetes: lists the pods of AION's own services, each with its health and version.")
public final class GetOwnPodsCommand extends DeviceShowCommand {

    @Override
    protected Json fetch(AionApi api) {
        return deviceOption.targetApi(api).get("/api/pods");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // In a header, "!" keeps the column from being truncated.
        return new Table(response.items())
                .column("SERVICE", "service")
                .column("HEALTH!", pod -> pod.text("health") + (pod.isTrue("standby") ? ", standby" : ""))
                .column("POD!", "pod")
                .column("NODE", "node")
                .column("VERSION", "version")
                .column("COMMIT", "commit")
                .linesOr("none: this AION does not run on Kubernetes", width);
    }
}
