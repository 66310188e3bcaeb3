package io.aion.ctl.command.fleet;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stops trusting a device. */
@Command(
        name = "remove",
        description = "Stops trusting a device, and closes its connections. Kanban for it wait until it joins again.")
public final class DeviceRemoveCommand extends AionCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the device.")
    private String name = "";

    @Override
    protected ExitCode run(AionApi api) {
        api.send("DELETE", "/api/trust/" + AionApi.urlEncode(name));
        env().println("removed " + name);
        env().printErr("If " + name + " still runs, remove this device there too.");
        env().printErr(
                        "Kanban that wait for it stay here. Once services.yml no longer sends to it, 'aionctl drain SERVICE'"
                                + " with the name of their next service moves them to dead.");
        return ExitCode.OK;
    }
}
