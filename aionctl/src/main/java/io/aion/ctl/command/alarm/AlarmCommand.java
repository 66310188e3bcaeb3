package io.aion.ctl.command.alarm;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What a person does about an alarm. */
@Command(
        name = "alarm",
        description = "Marks an alarm as seen, or shelves it for a time.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class AlarmCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: seen, shelve or unshelve");
    }
}
