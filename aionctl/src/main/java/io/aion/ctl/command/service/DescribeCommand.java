package io.aion.ctl.command.service;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.output.CycleText;
import io.aion.ctl.output.NamedQueueText;
import io.aion.ctl.output.RouteText;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import io.aion.ctl.output.UnreportedText;
import io.aion.ctl.top.BoardView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the details of one microservice. */
@Command(
        name = "describe",
        description =
                "Shows everything about one microservice: instances, downstream microservices, queues and kanban.")
public final class DescribeCommand extends ShowCommand {

    /** The minimum terminal width at which the traffic table has room for the last flow id. */
    private static final int WIDE_TERMINAL_WIDTH = 125;

    /** The maximum number of lines for "kept fields", the values that a rule remembers between kanban. */
    private static final int MAX_KEPT_FIELD_LINES = 50;

    @Parameters(
            arity = "1..2",
            paramLabel = "[service] NAME",
            hideParamSyntax = true,
            description = "Name of the microservice.")
    private List<String> arguments = new ArrayList<>();

    @Override
    protected Json fetch(AionApi api) {
        String name = serviceName();
        Json service = api.get("/api/services/" + AionApi.urlEncode(name));
        return InstanceCycles.fetch(api)
                .addTo(service)
                .with("queues", fetchNamedQueues(api, name))
                .with("board", fetchTraffic(api, name))
                .with("removedServices", fetchRemovedServices(api, name))
                .with("kept", api.getOrNull("/api/board/kept/" + AionApi.urlEncode(name)));
    }

    private String serviceName() {
        String name = arguments.getLast();
        if (arguments.size() == 1 && name.matches("services?|svc|po|pods?")) {
            throw CommandFailedException.usage("the name is missing; use: aionctl describe service NAME");
        }
        if (arguments.size() == 2 && !CommandAliases.isServiceKind(arguments.getFirst())) {
            throw CommandFailedException.usage("'describe' does not support the resource type '" + arguments.getFirst()
                    + "'; use: aionctl describe service " + name);
        }
        return CommandAliases.serviceName(name);
    }

    /**
     * Returns the queues that the microservice names in its {@code env} in services.yml. A failure only causes a
     * warning.
     */
    private Json fetchNamedQueues(AionApi api, String name) {
        try {
            return new Json.Arr(NamedQueueText.filter(api.get("/api/queues"), name));
        } catch (CommandFailedException e) {
            env().printErr(
                            "aionctl: could not read the status of the queues that the microservice references under 'env': "
                                    + e.getMessage());
            return Json.NULL;
        }
    }

    /**
     * Returns the removed microservices that still have queued kanban. The described microservice may have sent those
     * kanban.
     */
    private static Json fetchRemovedServices(AionApi api, String name) {
        try {
            return new Json.Arr(api.get("/api/services").items().stream()
                    .filter(other -> isRemoved(other) && !other.text("name").equals(name))
                    .toList());
        } catch (CommandFailedException e) {
            return Json.NULL;
        }
    }

    private static boolean isRemoved(Json service) {
        return service.isTrue("removed");
    }

    /** Returns the microservice's rows of the live status (the board). A failure only causes a warning. */
    private Json fetchTraffic(AionApi api, String name) {
        try {
            return new Json.Arr(api.get("/api/board").items("services").stream()
                    .filter(row -> row.text("service").equals(name))
                    .toList());
        } catch (CommandFailedException e) {
            env().printErr("aionctl: could not read the live status: " + e.getMessage());
            return Json.NULL;
        }
    }

    @Override
    public List<String> formatLines(Json service, int width) {
        List<String> lines = new ArrayList<>();
        lines.add("Service  " + Table.printable(service.text("name")));
        service.fields().forEach((key, value) -> {
            boolean isScalar = !(value instanceof Json.Obj) && !(value instanceof Json.Arr) && !value.isNull();
            if (isScalar && !key.equals("name") && !key.equals("removed")) {
                lines.add("  " + key + ": " + Table.printable(value.text()));
            }
        });
        lines.add("");
        lines.add("Next services");
        if (isRemoved(service)) {
            lines.add("  not known: services.yml no longer has this microservice");
        } else if (service.at("nextService").fields().isEmpty()) {
            lines.add(service.items("queues").isEmpty() ? "  none: its kanban end here" : "  none");
        }
        service.at("nextService")
                .fields()
                .forEach((key, targets) ->
                        lines.add("  " + Table.printable(key) + " -> " + Table.printable(formatTargets(targets))));
        for (Json other : service.items("removedServices")) {
            long waitingCount = other.items("instances").stream()
                    .mapToLong(instance -> (long) instance.number("waiting"))
                    .sum();
            if (waitingCount > 0) {
                lines.add("  " + waitingCount
                        + " earlier kanban, from this or another microservice, are still queued for "
                        + Table.printable(other.text("name")) + ", which was removed from services.yml");
            }
        }
        if (!service.items("queues").isEmpty()) {
            lines.add("");
            lines.add("Queues named in env");
            service.items("queues").forEach(queue -> lines.add("  " + Table.printable(NamedQueueText.line(queue))));
        }
        lines.add("");
        lines.add("Instances");
        for (Json instance : service.items("instances")) {
            addInstance(instance, lines);
        }
        if (!service.items("board").isEmpty()) {
            lines.add("");
            lines.add("What flows");
            addTraffic(service.items("board"), width, lines);
        }
        addKeptFields(service.items("kept"), lines);
        return lines;
    }

    /**
     * Adds the "kept fields": the values that a rule (a built-in microservice such as {@code alarm}) remembers between
     * kanban. A rule may group kanban by the field in {@code by}, such as a machine's name. Each group gets one line.
     */
    private void addKeptFields(List<Json> groups, List<String> lines) {
        if (!groups.isEmpty()) {
            lines.add("");
            lines.add("Kept fields");
        }
        for (Json group : groups.subList(0, Math.min(groups.size(), MAX_KEPT_FIELD_LINES))) {
            String groupLabel = group.at("by").fields().values().stream()
                    .map(value -> value.text() + "  ")
                    .findFirst()
                    .orElse("");
            lines.add("  " + Table.printable(groupLabel + JsonWriter.compact(group.at("fields"))) + "  changed "
                    + TimeText.age(group.text("changed"), env().now()) + " ago");
        }
        if (groups.size() > MAX_KEPT_FIELD_LINES) {
            lines.add("  and " + (groups.size() - MAX_KEPT_FIELD_LINES) + " more, which -o json shows");
        }
    }

    /** Formats the receivers of one key under {@code nextService}, such as {@code recorder, uploader on edge-2}. */
    private static String formatTargets(Json targets) {
        return targets.items().isEmpty()
                ? "nothing: its kanban end here"
                : targets.items().stream().map(DescribeCommand::formatTarget).collect(Collectors.joining(", "));
    }

    private static String formatTarget(Json target) {
        return target instanceof Json.Obj
                ? target.text("name") + (target.text("device").isEmpty() ? "" : " on " + target.text("device"))
                : target.text();
    }

    private void addInstance(Json instance, List<String> lines) {
        String age = TimeText.age(instance.text("since"), env().now());
        String pid = instance.text("pid");
        lines.add("  " + instance.text("number") + "  "
                + instance.text("state")
                + (age.isEmpty() ? "" : " since " + age)
                + (pid.isEmpty() ? "" : ", pid " + pid)
                + ", " + instance.text("mode")
                + ", restarts " + instance.text("restarts")
                + (instance.at("waiting").isNull() ? "" : ", waiting " + instance.text("waiting")));
        addDetail("", instance.text("reason"), lines);
        String lastExitAge = TimeText.age(instance.text("lastExit", "at"), env().now());
        addDetail(
                "last run: ",
                instance.text("lastExit", "how") + (lastExitAge.isEmpty() ? "" : ", " + lastExitAge + " ago"),
                lines);
        addDetail("its flow: ", instance.text("stuck", "flow"), lines);
        addDetail("next try: ", instance.text("nextTry"), lines);
        CycleText.details(instance.at("cycle")).forEach(line -> addDetail("", line, lines));
    }

    private static void addDetail(String label, String text, List<String> lines) {
        if (!text.isEmpty()) {
            lines.add("     " + label + Table.printable(text));
        }
    }

    /**
     * Adds the traffic table. In a narrow terminal, the last flow id gets its own line, because {@code aionctl trace}
     * needs the whole id.
     */
    private static void addTraffic(List<Json> rows, int width, List<String> lines) {
        boolean isWide = width >= WIDE_TERMINAL_WIDTH;
        // In a header, ">" right-aligns the column.
        Table table = new Table(rows)
                .column("NO>", "number")
                .column("IN>", "in")
                .column("OUT>", "out")
                .column("IN/S>", "inRate")
                .column("OUT/S>", "outRate")
                .column("HOP P50 MS>", row -> TimeText.millis(row.at("hopP50Ms").number(Double.NaN)))
                .column("P99>", row -> TimeText.millis(row.at("hopP99Ms").number(Double.NaN)))
                .column("WAITING>", "waiting")
                .column("LAST KEY", row -> RouteText.format(row.at("lastOut")))
                .column("LAST FLOW", "lastOut", "flow");
        table.keepColumnsIf(isWide, "LAST FLOW").lines(width - 2).forEach(line -> lines.add("  " + line));
        for (Json row : rows) {
            if (row.has("growingSince")) {
                lines.add("  " + row.text("number") + " " + BoardView.backlogWarning(row));
            }
            String numberPrefix = "  " + row.text("number") + " ";
            // Add notes on kanban that the instance consumed without reporting a result.
            List<String> unreported = UnreportedText.lines(row);
            for (int i = 0; i < unreported.size(); i++) {
                lines.add((i == 0 ? numberPrefix : " ".repeat(numberPrefix.length())) + unreported.get(i));
            }
            String flow = row.text("lastOut", "flow");
            if (!isWide && !flow.isEmpty()) {
                lines.add("  last flow of " + row.text("number") + ": " + Table.printable(flow));
            }
        }
    }
}
