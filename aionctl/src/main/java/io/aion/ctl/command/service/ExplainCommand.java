package io.aion.ctl.command.service;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.DeviceAnswers;
import io.aion.ctl.command.DeviceOption;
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
                "Shows for each instance why it does not run or work, and what to do. On a master, includes the workers.")
public final class ExplainCommand extends ShowCommand {

    @Parameters(index = "0", paramLabel = "SERVICE", description = "Name of the microservice.")
    private String name = "";

    @Mixin
    private final DeviceOption device = new DeviceOption();

    /** The latest responses of a master and its workers. Empty if only one device was queried. */
    private DeviceAnswers devices = DeviceAnswers.NONE;

    @Override
    protected Json fetch(AionApi api) {
        Json answer = instances(api);
        try {
            // Select the health alerts (troubles) about this microservice, and the device-wide ones, which may be the
            // cause. A device-wide alert names no worker, and has either no subject or the code "unknown".
            List<Json> troubles = device.target(api).get("/api/health").items("troubles").stream()
                    .filter(one -> one.at("subject").equals(answer.at("name"))
                            || (one.text("worker").isEmpty()
                                    && (one.text("subject").isEmpty()
                                            || one.text("code").equals("unknown"))))
                    .toList();
            return answer.with("troubles", new Json.Arr(troubles));
        } catch (CommandFailedException e) {
            // Continue without the health alerts: this command is needed most when part of AION is down.
            return answer;
        }
    }

    /**
     * Fetches the explanation for each instance. In a fleet, merges all devices, and lists the instances with a problem
     * first.
     */
    private Json instances(AionApi api) {
        String path = "/api/services/" + AionApi.escaped(CommandAliases.service(name)) + "/explain";
        devices = device.askAll(api, path);
        if (devices.isEmpty()) {
            Json answer = device.target(api).get(path);
            return withUnreported(
                    device.target(api), InstanceCycles.fetch(device.target(api)).addTo(answer));
        }
        Json first = devices.found().findFirst().orElseThrow(devices::notFound);
        DeviceAnswers cycles = DeviceAnswers.ask(api, "/api/board/cycles");
        List<Json> instances = devices.found()
                .flatMap(answer ->
                        InstanceCycles.of(cycles, answer.at("device"))
                                .addTo(answer.at("body"))
                                .items("instances")
                                .stream()
                                .map(instance -> instance.with("device", answer.at("device"))))
                .sorted(Comparator.comparing(
                        instance -> instance.items("causes").isEmpty()))
                .toList();
        return first.at("body").with("instances", new Json.Arr(instances));
    }

    /**
     * Adds, as the field {@code board}, the live status of the instances that consume kanban but report none as
     * handled.
     */
    private static Json withUnreported(AionApi api, Json answer) {
        List<Json> lines = api.getOrNull("/api/board/glance").items("services").stream()
                .filter(line -> line.at("service").equals(answer.at("name"))
                        && line.at("unreported").number(0) > 0)
                .toList();
        return lines.isEmpty() ? answer : answer.with("board", new Json.Arr(lines));
    }

    @Override
    public String warning(AionApi api) {
        return devices.warning();
    }

    @Override
    protected List<String> lines(Json answer, int width) {
        List<String> lines = new ArrayList<>();
        if (answer.items("instances").isEmpty()) {
            lines.add(Table.printable(answer.text("name")) + ": AION has no answer yet; try again in a moment");
        }
        for (Json instance : answer.items("instances")) {
            List<Json> causes = instance.items("causes");
            String where = devices.isEmpty() ? "" : " on " + instance.text("device");
            lines.add(Table.printable(id(answer.text("name"), instance) + where) + "  "
                    + instance.text("state")
                    + (causes.isEmpty()
                            ? ""
                            : "  " + Table.printable(causes.getFirst().text("code"))));
            if (causes.isEmpty()) {
                lines.add("  It runs.");
            }
            for (Json cause : causes) {
                lines.add("  " + Table.printable(cause.text("what")));
                lines.add("  To do" + Table.printable(where) + ": " + Table.printable(cause.text("todo")));
            }
            CycleText.details(instance.at("cycle")).forEach(line -> lines.add("  " + line));
            answer.items("board").stream()
                    .filter(line -> line.at("number").equals(instance.at("number")))
                    .flatMap(line -> UnreportedText.lines(line).stream())
                    .forEach(line -> lines.add("  " + line));
        }
        for (Json trouble : answer.items("troubles")) {
            List<String> alertLines = HealthText.lines(trouble);
            // An alert with a cause is about an instance. Its cause and fix were printed above, so print only its
            // headline.
            lines.addAll(trouble.text("cause").isEmpty() ? alertLines : alertLines.subList(0, 1));
        }
        return lines;
    }

    /** Formats an instance's name as {@code reader-001}, or as {@code reader-001.2} for its second concurrent copy. */
    static String id(String name, Json instance) {
        int copy = (int) instance.at("copy").number(1);
        return String.format(Locale.ROOT, "%s-%03d", name, (int)
                        instance.at("number").number(1))
                + (copy > 1 ? "." + copy : "");
    }
}
