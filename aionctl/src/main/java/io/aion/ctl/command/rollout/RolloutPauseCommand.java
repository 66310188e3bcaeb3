package io.aion.ctl.command.rollout;

import io.aion.ctl.Env;
import picocli.CommandLine.Command;

/** Pauses a roll-out. */
@Command(name = "pause", description = "Begins no further step. AION still judges the current one.")
public final class RolloutPauseCommand extends RolloutSteerCommand {

    public RolloutPauseCommand(Env env) {
        super(env, "pause");
    }
}
