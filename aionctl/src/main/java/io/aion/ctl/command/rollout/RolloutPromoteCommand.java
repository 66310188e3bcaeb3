package io.aion.ctl.command.rollout;

import io.aion.ctl.Env;
import picocli.CommandLine.Command;

/** Promotes a roll-out. */
@Command(
        name = "promote",
        description =
                "Gives all workers the change now, also after a stop. If no kanban has tried it, AION still takes it back when they fail.")
public final class RolloutPromoteCommand extends RolloutSteerCommand {

    public RolloutPromoteCommand(Env env) {
        super(env, "promote");
    }
}
