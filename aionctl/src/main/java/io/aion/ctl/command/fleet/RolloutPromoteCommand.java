package io.aion.ctl.command.fleet;

import io.aion.ctl.Env;
import picocli.CommandLine.Command;

/** Promotes a roll-out. */
@Command(name = "promote", description = "Gives all workers the change now, without a verdict. Also after a stop.")
public final class RolloutPromoteCommand extends RolloutSteerCommand {

    public RolloutPromoteCommand(Env env) {
        super(env, "promote");
    }
}
