package io.aion.ctl.command.data;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Sizes;
import io.aion.ctl.output.Table;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the data-sweeper's recent runs. */
@Command(name = "sweeps", description = "Lists the data-sweeper's recent cleanup runs (sweeps), newest first.")
public final class GetSweepsCommand extends ShowCommand {

    @Override
    protected Json fetch(AionApi api) {
        return api.get("/api/sweeps");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // In a header, ">" right-aligns the column.
        return new Table(response.items())
                .column("AT", "at")
                .column("CAUSE", "cause")
                .column("FILES>", "files")
                .column("SIZE>", sweep -> Sizes.format(sweep.number("bytes")))
                .column("TOOK>", sweep -> sweep.text("millis") + " ms")
                .column("FAILED>", "failed")
                .linesOr("none", width);
    }
}
