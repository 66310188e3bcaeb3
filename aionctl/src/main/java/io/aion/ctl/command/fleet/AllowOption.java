package io.aion.ctl.command.fleet;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * The option {@code --allow}, which lists the local microservices that another device may send to. Also formats a
 * device's permissions for the commands that change them.
 */
final class AllowOption {

    @Option(
            names = "--allow",
            paramLabel = "SERVICE",
            split = ",",
            description =
                    "Microservices on this device that the other device may send kanban to, or 'all'. Default: none.")
    private List<String> services = List.of();

    /** Returns a request body with the field {@code allow}. */
    Json requestBody() {
        return requestBody(services);
    }

    static Json requestBody(List<String> services) {
        List<Json> names =
                services.stream().map(CommandAliases::serviceName).map(Json::of).toList();
        return Json.NULL.with("allow", new Json.Arr(names));
    }

    boolean isEmpty() {
        return services.isEmpty();
    }

    /** Prints whether the other device manages this one, after {@code --manage} or {@code --no-manage}. */
    static void printManagePermission(Env env, Json device) {
        String name = device.text("name");
        if (device.at("manages").isNull()) {
            throw CommandFailedException.refused(
                    "this device's AION version is too old to be a worker. Update AION on this device");
        }
        env.println(Table.printable(
                device.at("manages").isTrue()
                        ? name + " manages this device. Once the services.yml on " + name
                                + " lists this device as a targetNode, " + name + " will replace the services.yml here"
                        : name + " does not manage this device; services.yml here stays as it is"));
        // "masterFault" is the reason why this worker is not connected to its master.
        if (device.at("manages").isTrue() && !device.text("masterFault").isEmpty()) {
            env.printErr(Table.printable("Not connected to " + name + " yet: " + device.text("masterFault")));
        }
    }

    /** Describes which local microservices a device may send to. */
    static String describeAllowed(Json device) {
        String services = String.join(", ", device.at("allowed").texts());
        String name = device.text("name");
        return services.isEmpty()
                ? name + " may not send to any microservice on this device. To allow one: aionctl device allow " + name
                        + " SERVICE"
                : name + " may send to these microservices on this device: " + services;
    }
}
