package io.aion.ctl.command.data;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Sizes;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the data-sweeper immediately. */
@Command(
        name = "now",
        description = "Runs the deletion rules now instead of on their schedule. 'aionctl sweep plan' shows a preview.")
public final class SweepNowCommand extends AionCommand {

    @Mixin
    private final OutputOption output = new OutputOption();

    @Override
    protected ExitCode run(AionApi api) {
        Json sweep = api.send("POST", "/api/sweeps");
        output.show(
                env(),
                sweep,
                width -> List.of("deleted " + sweep.text("files") + " files with "
                        + Sizes.format(sweep.number("bytes")) + " in "
                        + sweep.text("millis") + " ms"));
        // "troubles" has the messages of the first few failures.
        sweep.items("troubles").forEach(trouble -> env().printErr(trouble.text()));
        return sweep.number("failed") > 0 ? ExitCode.REFUSED : ExitCode.OK;
    }
}
