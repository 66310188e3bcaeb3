package io.aion.ctl.command.service;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists or repairs the state that a program keeps with AION's client. */
@Command(name = "state", description = "Lists the state entries and timers of your own program, or removes one entry.")
public final class StateCommand extends AionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name of the microservice.")
    private String service = "";

    @Option(names = "--number", paramLabel = "N", description = "The instance. Default: 1.")
    private int number = 1;

    @Option(names = "--remove", paramLabel = "NAME", description = "Removes this entry. The microservice restarts.")
    private @Nullable String entry;

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Override
    protected ExitCode run(AionApi master) {
        String path = "/api/services/" + AionApi.urlEncode(service) + "/" + number + "/state";
        String query = entry == null ? "" : "?entry=" + AionApi.urlEncode(entry);
        Json items = deviceOption.targetApi(master).send(entry == null ? "POST" : "DELETE", path + query);
        Table table = new Table(items.items()).column("KIND", "kind").column("NAME", "name");
        output.show(env(), items, table.column(entry == null ? "VALUE" : "REMOVED VALUE", "value")::lines);
        return ExitCode.OK;
    }
}
