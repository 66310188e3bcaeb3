package io.aion.ctl.command.fleet;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.command.file.FileChange;
import io.aion.ctl.command.file.FileResponse;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Joins another device with its invitation code. */
@Command(
        name = "join",
        description = "Pairs this device with another one, using the code that 'aionctl device invite' printed there.")
public final class DeviceJoinCommand extends AionCommand {

    @Parameters(
            paramLabel = "CODE",
            arity = "1..*",
            description = "The invitation code, in upper or lower case, with or without dashes and spaces.")
    private List<String> codeParts = new ArrayList<>();

    @Mixin
    private final AllowOption allowOption = new AllowOption();

    @Option(
            names = "--manage",
            description =
                    "Makes this device a worker: the other device may then replace its services.yml and run any program on it.")
    private boolean manage;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "Sets this device's deviceName before pairing. Only for a device that runs no microservice yet.")
    private String name = "";

    @Override
    protected ExitCode run(AionApi api) {
        if (!name.isEmpty()) {
            setDeviceName(api);
        }
        Json body = allowOption.requestBody().with("code", Json.of(String.join("", codeParts)));
        if (manage) {
            body = body.with("manage", new Json.Bool(true));
        }
        Json device = api.send("POST", "/api/trust", body);
        env().println("joined " + device.text("name"));
        if (manage) {
            AllowOption.printManagePermission(env(), device);
        } else {
            env().printErr(AllowOption.describeAllowed(device));
        }
        return ExitCode.OK;
    }

    private void setDeviceName(AionApi api) {
        if (!api.get("/api/services").items().isEmpty()) {
            throw CommandFailedException.refused(
                    "--name can't rename this device, because it already runs microservices. Set deviceName in"
                            + " its services.yml, and repeat this command without --name");
        }
        String yamlText = "deviceName: " + JsonWriter.compact(Json.of(name)) + "\nmicroservices: {}\n";
        FileResponse response = new FileChange(env(), new OutputOption(), "--name", yamlText, Optional.empty())
                .submit(api, "PUT", "/api/file");
        if (response.hasErrors()) {
            response.printFaults(env());
            throw CommandFailedException.usage("the value of --name is not a valid device name; nothing was changed");
        }
    }
}
