package io.aion.ctl.command.rollout;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import picocli.CommandLine.Command;

/** Tells the master how a roll-out is to go on, and prints how it then stands. */
@Command
abstract class RolloutSteerCommand extends AionCommand {

    private final String call;

    RolloutSteerCommand(Env env, String call) {
        super(env);
        this.call = call;
    }

    @Override
    protected final ExitCode run(AionApi api) {
        Json rollout = api.send("POST", "/api/rollout/" + call, "application/json", "");
        env().out().println(Table.printable(rollout.at("summary").text()));
        return ExitCode.OK;
    }
}
