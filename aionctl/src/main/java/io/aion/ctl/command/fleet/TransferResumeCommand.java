package io.aion.ctl.command.fleet;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Resumes sending to a device. */
@Command(name = "resume", description = "Resumes sending to a device after 'aionctl transfer pause'.")
public final class TransferResumeCommand extends AionCommand {

    @Parameters(paramLabel = "DEVICE", description = "Name of the device.")
    private String device = "";

    @Override
    protected ExitCode run(AionApi api) {
        TransferPauseCommand.setPaused(api, device, false);
        env().println("resumed " + device);
        return ExitCode.OK;
    }
}
