package io.aion.ctl.command.service;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.FleetResponses;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.CycleText;
import io.aion.ctl.output.HealthText;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.UnreportedText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Explains why the instances of a microservice do not run, and what to do. */
@Command(
        name = "explain",
        description =
                "Explains why an instance is not running or not working, and how to fix it. On a master, includes the workers.")
public final class ExplainCommand extends ShowCommand {

    @Parameters(index = "0", paramLabel = "SERVICE", description = "Name of the microservice.")
    private String name = "";

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    /** The latest responses of a master and its workers. Empty if only one device was queried. */
    private FleetResponses fleetResponses = FleetResponses.NONE;

    @Override
    protected Json fetch(AionApi api) {
        Json response = fetchExplanations(api);
        try {
            // Select the health alerts (troubles) about this microservice. Also select the device-wide alerts, which
            // may be the cause. A device-wide alert names no worker, and has either no subject or the code "unknown" (a
            // part of AION does not answer).
            List<Json> alerts = deviceOption.targetApi(api).get("/api/health").items("troubles").stream()
                    .filter(alert -> alert.at("subject").equals(response.at("name"))
                            || (alert.text("worker").isEmpty()
                                    && (alert.text("subject").isEmpty()
                                            || alert.text("code").equals("unknown"))))
                    .toList();
            return response.with("troubles", new Json.Arr(alerts));
        } catch (CommandFailedException e) {
            // Continue without the health alerts: this command is needed most when part of AION is down.
            return response;
        }
    }

    /**
     * Fetches the explanation for each instance. On a master with workers (a fleet), merges the responses of all
     * devices, and lists the instances with a problem first.
     */
    private Json fetchExplanations(AionApi api) {
        String path = "/api/services/" + AionApi.urlEncode(CommandAliases.serviceName(name)) + "/explain";
        fleetResponses = deviceOption.queryFleet(api, path);
        if (fleetResponses.isEmpty()) {
            Json response = deviceOption.targetApi(api).get(path);
            return withUnreportedInstances(
                    deviceOption.targetApi(api),
                    InstanceCycles.fetch(deviceOption.targetApi(api)).addTo(response));
        }
        Json firstResponse = fleetResponses.successful().findFirst().orElseThrow(fleetResponses::notFoundFailure);
        FleetResponses cycles = FleetResponses.query(api, "/api/board/cycles");
        List<Json> instances = fleetResponses
                .successful()
                .flatMap(response ->
                        InstanceCycles.of(cycles, response.at("device"))
                                .addTo(response.at("body"))
                                .items("instances")
                                .stream()
                                .map(instance -> instance.with("device", response.at("device"))))
                .sorted(Comparator.comparing(
                        instance -> instance.items("causes").isEmpty()))
                .toList();
        return firstResponse.at("body").with("instances", new Json.Arr(instances));
    }

    /**
     * Adds, as the field {@code board}, the live status of the instances that consume kanban but report none as
     * handled.
     */
    private static Json withUnreportedInstances(AionApi api, Json response) {
        List<Json> rows = api.getOrNull("/api/board/glance").items("services").stream()
                .filter(row -> row.at("service").equals(response.at("name")) && row.number("unreported") > 0)
                .toList();
        return rows.isEmpty() ? response : response.with("board", new Json.Arr(rows));
    }

    @Override
    public String warning(AionApi api) {
        return fleetResponses.warning();
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        List<String> lines = new ArrayList<>();
        if (response.items("instances").isEmpty()) {
            lines.add(Table.printable(response.text("name")) + ": AION has no diagnosis yet; try again in a moment");
        }
        for (Json instance : response.items("instances")) {
            List<Json> causes = instance.items("causes");
            String deviceSuffix = fleetResponses.isEmpty() ? "" : " on " + instance.text("device");
            lines.add(Table.printable(instanceName(response.text("name"), instance) + deviceSuffix) + "  "
                    + instance.text("state")
                    + (causes.isEmpty()
                            ? ""
                            : "  " + Table.printable(causes.getFirst().text("code"))));
            if (causes.isEmpty()) {
                lines.add("  It runs.");
            }
            for (Json cause : causes) {
                lines.add("  " + Table.printable(cause.text("what")));
                lines.add("  To do" + Table.printable(deviceSuffix) + ": " + Table.printable(cause.text("todo")));
            }
            // A cycle is the period within which the instance must send or handle each kanban.
            CycleText.details(instance.at("cycle")).forEach(line -> lines.add("  " + line));
            response.items("board").stream()
                    .filter(row -> row.at("number").equals(instance.at("number")))
                    .flatMap(row -> UnreportedText.lines(row).stream())
                    .forEach(line -> lines.add("  " + line));
        }
        for (Json alert : response.items("troubles")) {
            List<String> alertLines = HealthText.alertLines(alert);
            // An alert with a cause is about an instance. The cause and the fix were printed above, so print only the
            // alert's headline.
            lines.addAll(alert.text("cause").isEmpty() ? alertLines : alertLines.subList(0, 1));
        }
        return lines;
    }

    /** Formats an instance's name as {@code reader-001}, or as {@code reader-001.2} for its second concurrent copy. */
    static String instanceName(String name, Json instance) {
        int copy = (int) instance.at("copy").number(1);
        return String.format(Locale.ROOT, "%s-%03d", name, (int)
                        instance.at("number").number(1))
                + (copy > 1 ? "." + copy : "");
    }
}
