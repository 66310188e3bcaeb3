package io.aion.ctl.command.fleet;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stops trusting a device. */
@Command(
        name = "remove",
        description =
                "Stops trusting a device, and closes its connections. Kanban for that device stay queued until it is paired again.")
public final class DeviceRemoveCommand extends AionCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the device.")
    private String name = "";

    @Override
    protected ExitCode run(AionApi api) {
        Json unconfirmed =
                api.send("DELETE", "/api/trust/" + AionApi.urlEncode(name)).at("unconfirmed");
        env().println("removed " + name);
        if (unconfirmed.isNull()) {
            env().printErr("AION could not check whether workers of this device still trust " + name + ".");
        } else if (!unconfirmed.items().isEmpty()) {
            env().printErr("These workers may still trust " + name + ": " + String.join(", ", unconfirmed.texts())
                    + ". An unreachable worker stops trusting " + name
                    + " as soon as the worker reconnects. If a worker was paired directly with "
                    + name
                    + ", run this command on that worker too. A worker that runs an older AION version or is set to --no-manage trusts "
                    + name + " until the worker gets its new services.yml.");
        }
        env().printErr("If " + name + " is still running, also run 'aionctl device remove' on " + name
                + ", so that it stops trusting this device.");
        env().printErr(
                        "Kanban for the removed device stay queued here. To move them to the dead-letter queue, remove the routes to that device"
                                + " from services.yml, then run 'aionctl drain SERVICE' with the name of their target microservice.");
        return ExitCode.OK;
    }
}
