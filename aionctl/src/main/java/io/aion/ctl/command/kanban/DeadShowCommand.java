package io.aion.ctl.command.kanban;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.FleetResponses;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.YamlWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the details of one dead letter. */
@Command(name = "show", description = "Shows everything about one dead letter.")
public final class DeadShowCommand extends ShowCommand {

    @Parameters(paramLabel = "ID", description = "Id of the kanban.")
    private String id = "";

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    @Override
    protected Json fetch(AionApi api) {
        String path = "/api/dead/" + AionApi.urlEncode(id);
        return FleetResponses.callOnOwner(api, deviceOption, path, owner -> owner.get(path));
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        return YamlWriter.write(response).lines().toList();
    }
}
