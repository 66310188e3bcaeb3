package io.aion.ctl.command;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Base class for commands that call AION's HTTP API. */
@Command(mixinStandardHelpOptions = true, versionProvider = RootCommand.Version.class)
public abstract class AionCommand extends Subcommand {

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    public final Integer call() {
        return run(connectionOptions.createApi(env())).code();
    }

    /** Runs the command, and returns its exit code. */
    protected abstract ExitCode run(AionApi api);
}
