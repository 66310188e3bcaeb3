package io.aion.ctl.command.data;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Erases personal data. */
@Command(
        name = "erase",
        description = "Erases personal data for good: of a person, or of a microservice for a span of time.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class EraseCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: person, service or again");
    }
}
