package io.aion.ctl.command.rollout;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Chooses the worker that receives each roll-out first. */
@Command(
        name = "first",
        description = "Chooses the worker that gets each change first, starting with the next roll-out.")
public final class RolloutFirstCommand extends AionCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description = "Name of the worker. If omitted, AION chooses the first worker automatically.")
    private String name = "";

    @Override
    protected ExitCode run(AionApi api) {
        api.send("POST", "/api/rollout/first?worker=" + AionApi.urlEncode(name), "application/json", "");
        env().println(
                        name.isEmpty()
                                ? "AION chooses the first worker of each roll-out"
                                : Table.printable(name) + " gets each change first");
        return ExitCode.OK;
    }
}
