package io.aion.ctl.command.web;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Who may sign in to the web page. */
@Command(
        name = "user",
        description = "Says who may open the web page from other machines.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class WebUserCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: add, list or remove");
    }
}
