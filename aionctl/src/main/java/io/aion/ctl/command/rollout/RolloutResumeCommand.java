package io.aion.ctl.command.rollout;

import io.aion.ctl.Env;
import picocli.CommandLine.Command;

/** Resumes a roll-out. */
@Command(name = "resume", description = "Goes on after a pause. After a stop, begins again with one device.")
public final class RolloutResumeCommand extends RolloutSteerCommand {

    public RolloutResumeCommand(Env env) {
        super(env, "resume");
    }
}
