package io.aion.ctl.command.fleet;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the permissions of a joined device. */
@Command(
        name = "allow",
        description = "Allows a paired device to send to more microservices on this device, or to manage this device.")
public final class DeviceAllowCommand extends AionCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the device.")
    private String name = "";

    @Parameters(index = "1..*", paramLabel = "SERVICE", arity = "0..*", description = "Microservices, or all.")
    private List<String> services = new ArrayList<>();

    @Option(names = "--only", description = "Revokes the permission for every microservice not listed.")
    private boolean revokeOthers;

    @Option(
            names = "--manage",
            description =
                    "Makes this device a worker: the other device may then replace its services.yml and run any program on it.")
    private boolean manage;

    @Option(
            names = "--no-manage",
            description = "Revokes the permission to manage this device. Microservices keep running.")
    private boolean noManage;

    @Override
    protected ExitCode run(AionApi api) {
        if (manage && noManage) {
            throw CommandFailedException.usage("--manage and --no-manage can't be used together");
        }
        boolean changesSendPermissions = !services.isEmpty() || revokeOthers;
        if (!changesSendPermissions && !manage && !noManage) {
            throw CommandFailedException.usage(
                    "specify a microservice, 'all', or --manage. To revoke all permissions, use --only without a"
                            + " microservice");
        }
        Json body = AllowOption.requestBody(services).with("only", new Json.Bool(revokeOthers));
        if (manage || noManage) {
            body = body.with("manage", new Json.Bool(manage));
        }
        Json device = api.send("PUT", "/api/trust/" + AionApi.urlEncode(name), body);
        if (changesSendPermissions) {
            env().println(AllowOption.describeAllowed(device));
        }
        if (manage || noManage) {
            AllowOption.printManagePermission(env(), device);
        }
        return ExitCode.OK;
    }
}
