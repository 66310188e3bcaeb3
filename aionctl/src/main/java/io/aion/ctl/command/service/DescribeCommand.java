package io.aion.ctl.command.service;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.output.Ages;
import io.aion.ctl.output.CycleText;
import io.aion.ctl.output.NamedQueueText;
import io.aion.ctl.output.RouteText;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.UnreportedText;
import io.aion.ctl.top.BoardView;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the details of one microservice. */
@Command(
        name = "describe",
        description = "Shows everything about one microservice: instances, next services, queues and kanban.")
public final class DescribeCommand extends ShowCommand {

    /** The terminal width from which the last flow id fits into the table. */
    private static final int WIDE = 125;

    private static final int MAX_KEPT_LINES = 50;

    @Parameters(
            arity = "1..2",
            paramLabel = "[service] NAME",
            hideParamSyntax = true,
            description = "Name of the microservice.")
    private List<String> words = new ArrayList<>();

    @Override
    protected Json fetch(AionApi api) {
        String name = name();
        Json service = api.get("/api/services/" + AionApi.escaped(name));
        return InstanceCycles.fetch(api)
                .addTo(service)
                .with("queues", queues(api, name))
                .with("board", board(api, name))
                .with("removedServices", removed(api, name))
                .with("kept", api.getOrNull("/api/board/kept/" + AionApi.escaped(name)));
    }

    private String name() {
        String name = words.getLast();
        if (words.size() == 1 && name.matches("services?|svc|po|pods?")) {
            throw CommandFailedException.usage("the name is missing; use: aionctl describe service NAME");
        }
        if (words.size() == 2 && !CommandAliases.isService(words.getFirst())) {
            throw CommandFailedException.usage(
                    "'" + words.getFirst() + "' can't be described; use: aionctl describe service " + name);
        }
        return CommandAliases.service(name);
    }

    private Json queues(AionApi api, String name) {
        try {
            return new Json.Arr(NamedQueueText.select(api.get("/api/queues"), name));
        } catch (CommandFailedException e) {
            env().say("aionctl: the queues named in env are missing: " + e.getMessage());
            return Json.NULL;
        }
    }

    /**
     * Returns the removed microservices that still have queued kanban. The described microservice may have sent those
     * kanban.
     */
    private static Json removed(AionApi api, String name) {
        try {
            return new Json.Arr(api.get("/api/services").items().stream()
                    .filter(other -> isRemoved(other) && !other.text("name").equals(name))
                    .toList());
        } catch (CommandFailedException e) {
            return Json.NULL;
        }
    }

    private static boolean isRemoved(Json service) {
        return service.at("removed").isTrue();
    }

    /** Returns the microservice's rows of the live status (the board). A failure only causes a warning. */
    private Json board(AionApi api, String name) {
        try {
            return new Json.Arr(api.get("/api/board").items("services").stream()
                    .filter(line -> line.text("service").equals(name))
                    .toList());
        } catch (CommandFailedException e) {
            env().say("aionctl: the live status is missing: " + e.getMessage());
            return Json.NULL;
        }
    }

    @Override
    public List<String> lines(Json answer, int width) {
        List<String> lines = new ArrayList<>();
        lines.add("Service  " + Table.printable(answer.text("name")));
        answer.fields().forEach((key, value) -> {
            boolean isScalar = !(value instanceof Json.Obj) && !(value instanceof Json.Arr) && !value.isNull();
            if (isScalar && !key.equals("name") && !key.equals("removed")) {
                lines.add("  " + key + ": " + Table.printable(value.text()));
            }
        });
        lines.add("");
        lines.add("Next services");
        if (isRemoved(answer)) {
            lines.add("  not known: services.yml no longer has this microservice");
        } else if (answer.at("nextService").fields().isEmpty()) {
            lines.add(answer.items("queues").isEmpty() ? "  none: its kanban end here" : "  none");
        }
        answer.at("nextService")
                .fields()
                .forEach((key, targets) ->
                        lines.add("  " + Table.printable(key) + " -> " + Table.printable(targets(targets))));
        for (Json other : answer.items("removedServices")) {
            long waiting = other.items("instances").stream()
                    .mapToLong(one -> (long) one.at("waiting").number(0))
                    .sum();
            if (waiting > 0) {
                lines.add("  " + waiting + " earlier kanban, of this or another microservice, still wait for "
                        + Table.printable(other.text("name")) + ", which services.yml no longer has");
            }
        }
        if (!answer.items("queues").isEmpty()) {
            lines.add("");
            lines.add("Queues named in env");
            answer.items("queues").forEach(queue -> lines.add("  " + Table.printable(NamedQueueText.line(queue))));
        }
        lines.add("");
        lines.add("Instances");
        for (Json instance : answer.items("instances")) {
            addInstance(instance, lines);
        }
        if (!answer.items("board").isEmpty()) {
            lines.add("");
            lines.add("What flows");
            addTraffic(answer.items("board"), width, lines);
        }
        addKeptFields(answer.items("kept"), lines);
        return lines;
    }

    /**
     * Adds the "kept fields": the values that a rule remembers between kanban. A rule may group kanban by a field, such
     * as the machine. Each group then gets one line.
     */
    private void addKeptFields(List<Json> kept, List<String> lines) {
        if (!kept.isEmpty()) {
            lines.add("");
            lines.add("Kept fields");
        }
        for (Json one : kept.subList(0, Math.min(kept.size(), MAX_KEPT_LINES))) {
            String by = one.at("by").fields().values().stream()
                    .map(value -> value.text() + "  ")
                    .findFirst()
                    .orElse("");
            lines.add("  " + Table.printable(by + JsonWriter.line(one.at("fields"))) + "  changed "
                    + Ages.since(one.text("changed"), env().clock().instant()) + " ago");
        }
        if (kept.size() > MAX_KEPT_LINES) {
            lines.add("  and " + (kept.size() - MAX_KEPT_LINES) + " more, which -o json shows");
        }
    }

    /** Formats the receivers of one connection key, such as {@code recorder, uploader on edge-2}. */
    private static String targets(Json targets) {
        return targets.items().isEmpty()
                ? "nothing: its kanban end here"
                : String.join(
                        ", ",
                        targets.items().stream().map(DescribeCommand::target).toList());
    }

    private static String target(Json target) {
        return target instanceof Json.Obj
                ? target.text("name") + (target.text("device").isEmpty() ? "" : " on " + target.text("device"))
                : target.text();
    }

    private void addInstance(Json instance, List<String> lines) {
        String since = Ages.since(instance.text("since"), env().clock().instant());
        String pid = instance.text("pid");
        lines.add("  " + instance.text("number") + "  "
                + instance.text("state")
                + (since.isEmpty() ? "" : " since " + since)
                + (pid.isEmpty() ? "" : ", pid " + pid)
                + ", " + instance.text("mode")
                + ", restarts " + instance.text("restarts")
                + (instance.at("waiting").isNull() ? "" : ", waiting " + instance.text("waiting")));
        addDetail("", instance.text("reason"), lines);
        String ended = Ages.since(instance.text("lastExit", "at"), env().clock().instant());
        addDetail(
                "last run: ", instance.text("lastExit", "how") + (ended.isEmpty() ? "" : ", " + ended + " ago"), lines);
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
     * Adds the traffic table. In a narrow terminal the last flow id gets its own line, because {@code trace} needs it
     * in full.
     */
    private static void addTraffic(List<Json> board, int width, List<String> lines) {
        boolean wide = width >= WIDE;
        // In a header, ">" right-aligns the column.
        Table table = new Table(
                "NO>", "IN>", "OUT>", "IN/S>", "OUT/S>", "HOP P50 MS>", "P99>", "WAITING>", "LAST KEY", "LAST FLOW");
        for (Json line : board) {
            table.row(
                    line.text("number"),
                    line.text("in"),
                    line.text("out"),
                    line.text("inRate"),
                    line.text("outRate"),
                    Ages.millis(line.at("hopP50Ms").number(Double.NaN)),
                    Ages.millis(line.at("hopP99Ms").number(Double.NaN)),
                    line.text("waiting"),
                    RouteText.format(line.at("lastOut")),
                    line.text("lastOut", "flow"));
        }
        table.keepIf(wide, "LAST FLOW").lines(width - 2).forEach(line -> lines.add("  " + line));
        for (Json line : board) {
            if (!line.at("growingSince").isNull()) {
                lines.add("  " + line.text("number") + " " + BoardView.fallsBehind(line));
            }
            String number = "  " + line.text("number") + " ";
            // Notes on kanban that the instance took without reporting a result.
            List<String> unreported = UnreportedText.lines(line);
            for (int i = 0; i < unreported.size(); i++) {
                lines.add((i == 0 ? number : " ".repeat(number.length())) + unreported.get(i));
            }
            String flow = line.text("lastOut", "flow");
            if (!wide && !flow.isEmpty()) {
                lines.add("  last flow of " + line.text("number") + ": " + Table.printable(flow));
            }
        }
    }
}
