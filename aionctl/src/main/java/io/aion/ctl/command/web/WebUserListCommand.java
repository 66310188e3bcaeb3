package io.aion.ctl.command.web;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the users of the web page. */
@Command(name = "list", description = "Lists who may sign in with a password.")
public final class WebUserListCommand extends ShowCommand {

    @Override
    protected Json fetch(AionApi api) {
        return api.get("/api/users");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        return new Table(response.items())
                .column("NAME", "name")
                .column("ROLE", "role")
                .linesOr("none", width);
    }
}
