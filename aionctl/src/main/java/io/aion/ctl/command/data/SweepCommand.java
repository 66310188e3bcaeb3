package io.aion.ctl.command.data;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Deletes files by rules. */
@Command(
        name = "sweep",
        description = "Shows which files the data-sweeper would delete, or makes it sweep now.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class SweepCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: plan or now");
    }
}
