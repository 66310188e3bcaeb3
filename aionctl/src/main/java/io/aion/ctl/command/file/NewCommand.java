package io.aion.ctl.command.file;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Makes something to begin with. */
@Command(
        name = "new",
        description = "Creates a new microservice.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class NewCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: service");
    }
}
