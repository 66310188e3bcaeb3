package io.aion.ctl.command.fleet;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Pauses sending to a device. */
@Command(
        name = "pause",
        description =
                "Pauses sending to a device, even across restarts. Its kanban stay queued, and file transfers resume"
                        + " later where they stopped.")
public final class TransferPauseCommand extends AionCommand {

    @Parameters(paramLabel = "DEVICE", description = "Name of the device.")
    private String device = "";

    @Override
    protected ExitCode run(AionApi api) {
        setPaused(api, device, true);
        env().println("paused " + device);
        env().printErr("'aionctl transfer resume " + device + "' resumes sending.");
        return ExitCode.OK;
    }

    static void setPaused(AionApi api, String device, boolean paused) {
        api.send("PUT", "/api/transfers/" + AionApi.urlEncode(device), Json.NULL.with("paused", new Json.Bool(paused)));
    }
}
