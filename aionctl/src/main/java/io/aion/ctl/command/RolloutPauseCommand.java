package io.aion.ctl.command;

import io.aion.ctl.Env;
import picocli.CommandLine.Command;

/** Pauses a roll-out. */
@Command(name = "pause", description = "Begins no further step. AION still judges the current one.")
final class RolloutPauseCommand extends RolloutSteerCommand {

    RolloutPauseCommand(Env env) {
        super(env, "pause");
    }
}
