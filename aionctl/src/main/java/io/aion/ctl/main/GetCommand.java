package io.aion.ctl.main;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Shows lists. */
@Command(
        name = "get",
        description =
                "Shows services, queues, kanban, alarms, devices, transfers, the file, its revisions, sweeps, picks or erasures.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
final class GetCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "a command is missing: services, queues, kanban, alarms, devices, transfers, file, revisions, sweeps, picks or erasures");
    }
}
