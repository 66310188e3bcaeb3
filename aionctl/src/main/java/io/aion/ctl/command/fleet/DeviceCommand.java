package io.aion.ctl.command.fleet;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Trust between devices, and holds on workers. */
@Command(
        name = "device",
        description =
                "Joins this device with others, so that kanban can cross, says what the others may send, and holds workers.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "WHAT")
public final class DeviceCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "a command is missing: invite, join, allow, hold, release or remove");
    }
}
