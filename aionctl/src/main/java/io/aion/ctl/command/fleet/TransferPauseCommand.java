package io.aion.ctl.command.fleet;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Pauses or resumes sending to a device. */
@Command
public abstract class TransferPauseCommand extends AionCommand {

    @Parameters(paramLabel = "DEVICE", description = "Name of the device.")
    private String device = "";

    @Override
    protected ExitCode run(AionApi api) {
        boolean paused = this instanceof Pause;
        api.send("PUT", "/api/transfers/" + AionApi.urlEncode(device), Json.NULL.with("paused", new Json.Bool(paused)));
        env().println((paused ? "paused " : "resumed ") + device);
        if (paused) {
            env().printErr("'aionctl transfer resume " + device + "' resumes sending.");
        }
        return ExitCode.OK;
    }

    /** Pauses sending. */
    @Command(
            name = "pause",
            description =
                    "Pauses sending to a device, even across restarts. Its kanban stay queued, and file transfers resume"
                            + " later where they stopped.")
    public static final class Pause extends TransferPauseCommand {}

    /** Resumes sending. */
    @Command(name = "resume", description = "Resumes sending to a device after 'aionctl transfer pause'.")
    public static final class Resume extends TransferPauseCommand {}
}
