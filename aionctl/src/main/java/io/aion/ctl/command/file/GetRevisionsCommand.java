package io.aion.ctl.command.file;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the revisions of services.yml. */
@Command(
        name = "revisions",
        description = "Lists the revisions of services.yml, newest first. The first one is current.")
public final class GetRevisionsCommand extends ShowCommand {

    @Override
    protected Json fetch(AionApi api) {
        return api.get("/api/file/revisions");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // In a header, ">" right-aligns the column.
        return new Table(response.items())
                .column("REVISION", "id")
                .column("SINCE", "at")
                .column("BYTES>", "bytes")
                .column("VIA", "author", "via")
                .column("BY", "author", "name")
                .lines(width);
    }
}
