package io.aion.ctl.command.kanban;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What was given up or found no next service. */
@Command(
        name = "dead",
        description = "Manages parked kanban: given up ('dead'), or without a next service ('unrouted').",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class DeadCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: list, show, resend or drop");
    }
}
