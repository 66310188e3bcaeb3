package io.aion.ctl.command.fleet;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What a person does about kanban on their way to other devices. */
@Command(
        name = "transfer",
        description = "Pauses the sending to a device, lets it go on, or gives up a kanban with its files.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class TransferCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: pause, resume or cancel");
    }
}
