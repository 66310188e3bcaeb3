package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceAnswers;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.NamedEntries;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.command.file.FileFaultsNote;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Ages;
import io.aion.ctl.output.CycleText;
import io.aion.ctl.output.HealthText;
import io.aion.ctl.output.Table;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Lists the microservices and their instances. For an instance with a cycle (a period within which it must send or
 * handle each kanban), also shows the percentage that was on time.
 */
@Command(
        name = "services",
        description =
                "Lists the instances of all microservices with state and reason. On a master, includes the workers.")
public final class GetServicesCommand extends ShowCommand {

    @Mixin
    private final NamedEntries named = new NamedEntries();

    @Mixin
    private final DeviceOption device = new DeviceOption();

    /** The latest responses of a master and its workers. Empty if only one device was queried. */
    private DeviceAnswers devices = DeviceAnswers.NONE;

    @Override
    protected Json fetch(AionApi api) {
        devices = device.askAll(api, "/api/services");
        if (!devices.isEmpty()) {
            DeviceAnswers cycles = DeviceAnswers.ask(api, "/api/board/cycles");
            return named.filter(
                    new Json.Arr(devices.all().stream()
                            .flatMap(answer -> services(answer, InstanceCycles.of(cycles, answer.at("device"))))
                            .toList()),
                    "name",
                    "get services");
        }
        Json services = device.target(api).get("/api/services");
        InstanceCycles cycles = InstanceCycles.fetch(device.target(api));
        return named.filter(
                new Json.Arr(services.items().stream().map(cycles::addTo).toList()), "name", "get services");
    }

    /**
     * Returns one device's microservices. The device's entry has either a {@code body} or, if the device did not
     * respond, its last {@code health} report.
     */
    private static Stream<Json> services(Json answer, InstanceCycles cycles) {
        return Stream.concat(
                        answer.items("body").stream().map(cycles::addTo),
                        answer.items("health", "services").stream().map(GetServicesCommand::lastKnown))
                .map(service -> service.with("device", answer.at("device")).with("ageMs", answer.at("ageMs")));
    }

    /** Describes a microservice of an unreachable device as one instance, with its last known state as the reason. */
    private static Json lastKnown(Json service) {
        String reason = service.text("reason");
        Json instance = Json.NULL
                .with("state", Json.of("unknown"))
                .with("reason", Json.of("was " + service.text("state") + (reason.isEmpty() ? "" : ": " + reason)))
                .with("waiting", service.at("waiting"));
        return Json.NULL.with("name", service.at("name")).with("instances", new Json.Arr(List.of(instance)));
    }

    @Override
    public String warning(AionApi api) {
        return devices.warning(FileFaultsNote.fetch(device.target(api)));
    }

    @Override
    protected List<String> lines(Json answer, int width) {
        boolean cycles = answer.items().stream()
                .flatMap(service -> service.items("instances").stream())
                .anyMatch(instance -> !instance.at("cycle").isNull());
        // In a header, ">" right-aligns the column.
        Table table = new Table(
                "DEVICE",
                "AGE>",
                "SERVICE",
                "NO>",
                "MODE",
                "STATE",
                "SINCE>",
                "RESTARTS>",
                "WAITING>",
                "ON TIME>",
                "REASON");
        for (Json service : answer.items()) {
            for (Json instance : service.items("instances")) {
                Json cycle = instance.at("cycle");
                String reason = instance.text("reason");
                table.row(
                        service.text("device"),
                        HealthText.age(service),
                        service.text("name"),
                        instanceNumber(instance),
                        instance.text("mode"),
                        instance.text("state"),
                        Ages.since(instance.text("since"), env().clock().instant()),
                        instance.text("restarts"),
                        instance.text("waiting"),
                        CycleText.onTimePercent(cycle),
                        reason.isEmpty() && !cycle.isNull() ? CycleText.verdict(cycle) : reason);
            }
        }
        return table.keepIf(!devices.isEmpty(), "DEVICE", "AGE>")
                .keepIf(cycles, "ON TIME>")
                .lines(width);
    }

    /** Formats an instance number as {@code 1}, or as {@code 1.2} for its second concurrent copy. */
    private static String instanceNumber(Json instance) {
        String copy = instance.text("copy");
        return instance.text("number") + (copy.isEmpty() || copy.equals("1") ? "" : "." + copy);
    }
}
