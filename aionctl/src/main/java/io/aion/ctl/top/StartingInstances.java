package io.aion.ctl.top;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.output.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports instances that have not handled a kanban yet. A first start may take minutes, and only the instance's output
 * shows why.
 */
public final class StartingInstances {

    /** The maximum number of instances to show. Each costs one request per refresh. */
    private static final int MAX_SHOWN = 4;

    /** Reads the output of instances. */
    public interface LastLineReader {
        /** Returns the last line that an instance has printed, or an empty string. */
        String read(String service, String number);
    }

    private StartingInstances() {}

    /**
     * Returns the last output line of each running instance that has queued kanban, but has neither handled nor sent
     * any. If the pipeline has had no kanban yet, all running instances qualify. Returns at most {@link #MAX_SHOWN}
     * lines.
     *
     * @param board the live status from status-kanban
     * @param services the instances from the service broker, or {@link Json#NULL} if unavailable
     */
    public static List<String> lastOutputLines(Json board, Json services, LastLineReader reader) {
        List<String> lines = new ArrayList<>();
        for (Json service : services.items()) {
            String name = service.text("name");
            for (Json instance : service.items("instances")) {
                String number = instance.text("number");
                if (lines.size() < MAX_SHOWN
                        && instance.text("state").equals("running")
                        && isStillStarting(board, name, number)) {
                    String lastMessage =
                            extractMessage(reader.read(name, number).strip());
                    if (!lastMessage.isEmpty()) {
                        lines.add(Table.printable(name + "-" + number + " last printed: " + lastMessage));
                    }
                }
            }
        }
        return lines;
    }

    /** Returns a line with the cause for each instance that is failing and has neither handled nor sent a kanban. */
    public static List<String> startFailures(Json board, Json services) {
        return services.items().stream()
                .flatMap(service -> service.items("instances").stream())
                .filter(instance -> switch (instance.text("state")) {
                    case "failed" -> true;
                    case "running" -> instance.number("failures") > 1; // a single failure is not a crash loop
                    default -> instance.number("failures") > 0;
                })
                .filter(instance -> board.items("services").stream()
                        .noneMatch(row -> row.at("service").equals(instance.at("name"))
                                && row.at("number").equals(instance.at("number"))
                                && row.number("in") + row.number("out") > 0))
                .map(instance -> Table.printable(instance.text("name") + "-" + instance.text("number")
                        + " could not start: " + instance.text("reason")))
                .toList();
    }

    private static boolean isStillStarting(Json board, String service, String number) {
        return board.at("totals").number("kanban") == 0
                || board.items("services").stream()
                        .anyMatch(row -> row.text("service").equals(service)
                                && row.text("number").equals(number)
                                && row.number("waiting") > 0
                                && row.number("in") + row.number("out") == 0);
    }

    /**
     * Extracts the message from a JSON log line, because the whole line would be cut off at the terminal's edge.
     * Returns other lines unchanged.
     */
    private static String extractMessage(String line) {
        try {
            String message = line.startsWith("{") ? JsonReader.read(line).text("message") : "";
            return message.isEmpty() ? line : message;
        } catch (IllegalArgumentException e) {
            return line;
        }
    }
}
