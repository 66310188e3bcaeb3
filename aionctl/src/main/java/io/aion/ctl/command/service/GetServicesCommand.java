package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.command.FleetResponses;
import io.aion.ctl.command.NameFilter;
import io.aion.ctl.command.file.FileFaultsNote;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.CycleText;
import io.aion.ctl.output.HealthText;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Lists the microservices and their instances.
 *
 * <p>An instance may have a cycle: a period within which it must send or handle each kanban. The list then also shows
 * the percentage of kanban that were on time.
 */
@Command(
        name = "services",
        description = "Lists each microservice instance, its state, and the reason for that state. On a"
                + " master, includes the workers.")
public final class GetServicesCommand extends DeviceShowCommand {

    @Mixin
    private final NameFilter nameFilter = new NameFilter();

    @Override
    protected Json fetch(AionApi api) {
        fleetResponses = deviceOption.queryFleet(api, "/api/services");
        if (!fleetResponses.isEmpty()) {
            FleetResponses cycles = FleetResponses.query(api, "/api/board/cycles");
            return nameFilter.filter(
                    new Json.Arr(fleetResponses.responses().stream()
                            .flatMap(response -> servicesOf(response, InstanceCycles.of(cycles, response.at("device"))))
                            .toList()),
                    "name",
                    "get services");
        }
        Json services = deviceOption.targetApi(api).get("/api/services");
        InstanceCycles cycles = InstanceCycles.fetch(deviceOption.targetApi(api));
        return nameFilter.filter(
                new Json.Arr(services.items().stream().map(cycles::addTo).toList()), "name", "get services");
    }

    /**
     * Returns one device's microservices. The device's entry has either a {@code body} or, if the device did not
     * respond, its last {@code health} report.
     */
    private static Stream<Json> servicesOf(Json response, InstanceCycles cycles) {
        return Stream.concat(
                        response.items("body").stream().map(cycles::addTo),
                        response.items("health", "services").stream().map(GetServicesCommand::fromHealthReport))
                .map(service -> service.with("device", response.at("device")).with("ageMs", response.at("ageMs")));
    }

    /** Describes a microservice of an unreachable device as one instance, with its last known state as the reason. */
    private static Json fromHealthReport(Json service) {
        String reason = service.text("reason");
        Json instance = Json.NULL
                .with("state", "unknown")
                .with("reason", "was " + service.text("state") + (reason.isEmpty() ? "" : ": " + reason))
                .with("waiting", service.at("waiting"));
        return Json.NULL.with("name", service.at("name")).with("instances", new Json.Arr(List.of(instance)));
    }

    @Override
    public String warning(AionApi api) {
        return fleetResponses.warning(FileFaultsNote.fetch(deviceOption.targetApi(api)));
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        List<Json> instances = response.items().stream()
                .flatMap(service ->
                        service.items("instances").stream().map(instance -> instance.with("service", service)))
                .toList();
        boolean hasCycles = instances.stream().anyMatch(instance -> instance.has("cycle"));
        // In a header, ">" right-aligns the column.
        return new Table(instances)
                .column("DEVICE", "service", "device")
                .column("AGE>", instance -> HealthText.reportAge(instance.at("service")))
                .column("SERVICE", "service", "name")
                .column("NO>", GetServicesCommand::instanceNumber)
                .column("MODE", "mode")
                .column("STATE", "state")
                .column("SINCE>", instance -> TimeText.age(instance.text("since"), env().now()))
                .column("RESTARTS>", "restarts")
                .column("WAITING>", "waiting")
                .column("ON TIME>", instance -> CycleText.onTimePercent(instance.at("cycle")))
                .column("REASON", GetServicesCommand::reason)
                .keepColumnsIf(!fleetResponses.isEmpty(), "DEVICE", "AGE>")
                .keepColumnsIf(hasCycles, "ON TIME>")
                .lines(width);
    }

    /** Formats an instance number as {@code 1}, or as {@code 1.2} for its second concurrent copy. */
    private static String instanceNumber(Json instance) {
        String copy = instance.text("copy");
        return instance.text("number") + (copy.isEmpty() || copy.equals("1") ? "" : "." + copy);
    }

    private static String reason(Json instance) {
        String reason = instance.text("reason");
        return reason.isEmpty() && instance.has("cycle") ? CycleText.goalStatus(instance.at("cycle")) : reason;
    }
}
