package io.aion.ctl.command.rollout;

import io.aion.ctl.command.CommandAliases;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A change on its way through the workers. {@link CommandAliases} has kubectl's other words for it. */
@Command(
        name = "rollout",
        description = "Follows and steers a change on its way through the workers. 'rollout undo' takes it back.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class RolloutCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "a command is missing: status, pause, resume, promote, first, undo, history or restart");
    }
}
