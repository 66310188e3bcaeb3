package io.aion.ctl.top;

import io.aion.ctl.json.Json;
import io.aion.ctl.output.CycleText;
import io.aion.ctl.output.NamedQueueText;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.Terminal;
import io.aion.ctl.output.TimeText;
import io.aion.ctl.output.UnreportedText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the screen of {@code aionctl top}: the live traffic figures of all instances (the board), as lines that fit a
 * terminal. Has no side effects.
 *
 * <p>A cycle is the period within which an instance must send or handle each kanban. A named queue is one that
 * services.yml names in {@code env}.
 */
public final class BoardView {

    private static final String RESET = "\u001B[0m";
    private static final String BOLD = "\u001B[1m";
    private static final String DIM = "\u001B[2m";
    private static final String RED = "\u001B[31m";
    private static final String YELLOW = "\u001B[33m";
    private static final String GREEN = "\u001B[32m";

    /** The terminal width from which all columns are shown. */
    private static final int WIDE_TERMINAL_WIDTH = 104;

    /** The terminal width from which the state, the median latency and the age are shown. */
    private static final int MEDIUM_TERMINAL_WIDTH = 78;
    /** The maximum number of lines below the table for notes, healthy cycles and named queues. */
    private static final int MAX_FOOTER_LINES = 8;

    private static final Set<String> FAILED_STATES = Set.of("backing-off", "failed", "no-command");

    private final Json board;
    private final List<Json> queues;
    private final Map<String, Json> instancesByName = new HashMap<>();
    private final String warning;
    private final boolean useColour;

    private BoardView(Json board, Json services, Json queues, String warning, boolean useColour) {
        this.board = board;
        this.queues = NamedQueueText.filter(queues);
        this.warning = warning;
        this.useColour = useColour;
        for (Json service : services.items()) {
            for (Json instance : service.items("instances")) {
                instancesByName.putIfAbsent(service.text("name") + "-" + instance.text("number"), instance);
            }
        }
    }

    /**
     * Renders the whole view.
     *
     * @param board the live status from status-kanban
     * @param services the instances from the service broker, or {@link Json#NULL} if unavailable
     * @param queues the queues that services.yml names in {@code env}, or {@link Json#NULL} if unavailable
     * @param warning a warning to show, such as why RabbitMQ blocks publishers, or an empty string
     */
    public static List<String> render(
            Json board, Json services, Json queues, String warning, Terminal.Size size, boolean useColour) {
        return new BoardView(board, services, queues, warning, useColour).render(size);
    }

    /** Returns one line for each problem of an instance, without colours or truncation. */
    public static List<String> problems(Json board, Json services) {
        return new BoardView(board, services, Json.NULL, "", false).problemLines(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Formats the totals on one line. A hop is the time that a kanban takes from its sender to its receiver. The JSON
     * field {@code hopsAreStarts} is true if every hop so far included the wait for its receiver to start.
     */
    public static String totalsLine(Json board) {
        Json totals = board.at("totals");
        return timeOfDay(board.at("at")) + "  kanban " + totals.text("kanban")
                + "  lost " + (totals.at("lossUnknownSince").isNull() ? orDash(totals.at("lost")) : "unknown")
                + "  waiting " + orDash(totals.at("waiting"))
                + "  dead " + orDash(totals.at("dead"))
                + "  unrouted " + orDash(totals.at("unrouted"))
                + (totals.isTrue("hopsAreStarts") ? "  wait for start p50 " : "  hop p50 ")
                + TimeText.millis(totals.at("hopP50Ms").number(Double.NaN))
                + " ms  p99 " + TimeText.millis(totals.at("hopP99Ms").number(Double.NaN)) + " ms"
                + (totals.number("reordered") > 0 ? "  reordered " + totals.text("reordered") : "")
                + (totals.number("repeated") > 0 ? "  repeated " + totals.text("repeated") : "")
                + (totals.number("unlogged") > 0 ? "  unlogged " + totals.text("unlogged") : "");
    }

    /**
     * Lays out the totals, the table, the footer and the problems, from top to bottom.
     *
     * <p>The height is shared out in this order. The warning gets one line if the height exceeds 5. The instances'
     * problems get up to 5 more lines, but must leave 6 for the totals and the table. The footer must leave 8 lines for
     * the same two parts. The table's rows get the rest, except for 3 lines: the totals, the header and "… and N more".
     */
    private List<String> render(Terminal.Size size) {
        List<Json> rows = board.items("services");
        List<String> tableLines = buildTable(rows, size.width()).lines(size.width());
        List<String> problems = new ArrayList<>();
        if (!warning.isEmpty() && size.height() > 5) {
            problems.add(colourize(Table.truncate(Table.printable(warning), size.width()), RED));
        }
        problems.addAll(problemLines(size.width(), Math.clamp(size.height() - 6L - problems.size(), 0, 5)));
        int maxFooterLines = Math.clamp(size.height() - 8 - problems.size(), 0, MAX_FOOTER_LINES);
        List<String> footer = Stream.concat(unreportedLines(), cycleLines(false))
                .limit(maxFooterLines)
                .map(text -> Table.truncate(Table.printable(text), size.width()))
                .collect(Collectors.toCollection(ArrayList::new));
        footer.addAll(queueLines(size.width(), maxFooterLines - footer.size()));
        List<String> lines = new ArrayList<>();
        Json totals = board.at("totals");
        boolean hasFailedKanban = totals.has("lossUnknownSince")
                || totals.number("lost") + totals.number("dead") + totals.number("unrouted") > 0;
        // The totals are red if kanban may be lost or have failed, yellow for other problems, and otherwise green.
        lines.add(colourize(
                Table.truncate(totalsLine(board), size.width()),
                BOLD + (hasFailedKanban ? RED : problems.isEmpty() ? GREEN : YELLOW)));
        lines.add(colourize(Table.truncate(tableLines.getFirst(), size.width()), BOLD));
        int maxRows = Math.max(1, size.height() - 3 - problems.size() - footer.size());
        for (int i = 0; i < rows.size() && i < maxRows; i++) {
            lines.add(colourize(Table.truncate(tableLines.get(i + 1), size.width()), colourOf(rows.get(i))));
        }
        if (rows.size() > maxRows) {
            lines.add("… and " + (rows.size() - maxRows) + " more");
        }
        lines.addAll(footer);
        lines.addAll(problems);
        return lines;
    }

    /** Formats the named queues. If they do not all fit, shows those with the most messages. */
    private List<String> queueLines(int width, int maxLines) {
        List<String> lines = new ArrayList<>();
        Comparator<Json> mostMessagesFirst = Comparator.comparingDouble(queue -> -queue.number("messages"));
        List<Json> shownQueues = queues.size() <= maxLines
                ? queues
                : queues.stream()
                        .sorted(mostMessagesFirst)
                        .limit(Math.max(0, maxLines - 1))
                        .toList();
        for (Json queue : shownQueues) {
            String state = queue.text("state");
            lines.add(colourize(
                    Table.truncate(Table.printable(NamedQueueText.line(queue)), width),
                    state.equals("fault") ? RED : state.equals("ok") ? "" : DIM));
        }
        if (maxLines > 0 && queues.size() > maxLines) {
            lines.add(Table.truncate("… and " + (queues.size() - shownQueues.size()) + " more queues", width));
        }
        return lines;
    }

    private Table buildTable(List<Json> rows, int width) {
        // In a header, ">" right-aligns the column.
        return new Table(rows)
                .column("SERVICE", "service")
                .column("NO>", "number")
                .column("STATE", row -> instanceOf(row).text("state"))
                // Parentheses mark kanban that the instance consumed but did not report as handled.
                .column(
                        "IN>",
                        row -> row.number("unreported") > 0 ? "(" + row.text("unreported") + ")" : row.text("in"))
                .column("OUT>", "out")
                .column("IN/S>", row -> formatRate(row.at("inRate")))
                .column("OUT/S>", row -> formatRate(row.at("outRate")))
                .column("P50 MS>", row -> TimeText.millis(row.at("hopP50Ms").number(Double.NaN)))
                .column("P99 MS>", row -> TimeText.millis(row.at("hopP99Ms").number(Double.NaN)))
                .column("WAITING>", row -> orDash(row.at("waiting")))
                .column(
                        "AGE>",
                        row -> row.at("ageMs").isNull()
                                ? "-"
                                : TimeText.duration(Duration.ofMillis((long) row.number("ageMs"))))
                .keepColumnsIf(width >= WIDE_TERMINAL_WIDTH, "IN>", "IN/S>")
                .keepColumnsIf(width >= MEDIUM_TERMINAL_WIDTH, "STATE", "P50 MS>", "AGE>");
    }

    /** Returns the warning for a row whose queue keeps growing. */
    public static String backlogWarning(Json row) {
        return "falls behind: its queue has been growing since " + timeOfDay(row.at("growingSince")) + ", now "
                + orDash(row.at("waiting")) + " kanban";
    }

    /** Formats the problems of all instances, even those without a table row. Failures come before delays. */
    private List<String> problemLines(int width, int maxLines) {
        Stream<String> failureLines = instancesByName.entrySet().stream()
                .filter(entry -> isFailing(entry.getValue()))
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> entry.getKey() + " " + entry.getValue().text("state") + ": "
                        + entry.getValue().text("reason"));
        Stream<String> backlogLines = board.items("services").stream()
                .filter(row -> row.has("growingSince") && !isFailing(instanceOf(row)))
                .map(row -> row.text("service") + "-" + row.text("number") + " " + backlogWarning(row));
        return Stream.concat(
                        failureLines.map(text -> colourize(Table.truncate(Table.printable(text), width), RED)),
                        Stream.concat(backlogLines, cycleLines(true))
                                .map(text -> colourize(Table.truncate(Table.printable(text), width), YELLOW)))
                .limit(maxLines)
                .toList();
    }

    /** Returns a line for each instance that consumes kanban but reports none as handled. */
    private Stream<String> unreportedLines() {
        return board.items("services").stream()
                .flatMap(row -> UnreportedText.lines(row).stream()
                        .limit(1)
                        .map(text -> row.text("service") + "-" + row.text("number") + " " + text));
    }

    /**
     * Returns a line for each cycle that misses its goal. If {@code belowGoal} is false, returns a line for each of the
     * other cycles, including those not measured yet.
     */
    private Stream<String> cycleLines(boolean belowGoal) {
        return board.items("cycles").stream()
                .filter(cycle -> CycleText.isBelowGoal(cycle) == belowGoal)
                .map(cycle -> cycle.text("service") + "-" + cycle.text("number") + " " + CycleText.summaryLine(cycle));
    }

    /**
     * Returns whether an instance has failed, keeps crashing, is stuck, or was removed and left kanban unhandled. Such
     * a removed instance has the state "draining", but no start time ({@code since}).
     */
    private static boolean isFailing(Json instance) {
        String state = instance.text("state");
        return FAILED_STATES.contains(state)
                || instance.number("failures") > 1
                || instance.has("stuck")
                || (state.equals("draining") && instance.at("since").isNull());
    }

    private String colourOf(Json row) {
        String state = instanceOf(row).text("state");
        if (isFailing(instanceOf(row))) {
            return RED;
        }
        if (state.equals("draining") || row.has("growingSince")) {
            return YELLOW;
        }
        return state.equals("waiting") || state.equals("stopped") ? DIM : "";
    }

    /** Returns the service broker's description of a row's instance, or {@link Json#NULL}. */
    private Json instanceOf(Json row) {
        return instancesByName.getOrDefault(row.text("service") + "-" + row.text("number"), Json.NULL);
    }

    private String colourize(String text, String ansiCode) {
        return useColour && !ansiCode.isEmpty() ? ansiCode + text + RESET : text;
    }

    private static String formatRate(Json rate) {
        return rate.isNull() ? "-" : String.format(Locale.ROOT, "%.1f", rate.number(0));
    }

    private static String orDash(Json value) {
        return value.isNull() ? "-" : value.text();
    }

    /** Extracts {@code HH:mm:ss} from an ISO 8601 time, which AION writes in UTC. */
    private static String timeOfDay(Json isoTime) {
        String text = isoTime.text();
        int separatorIndex = text.indexOf('T');
        // The "T" and the 8 characters of HH:mm:ss add up to 9.
        return separatorIndex >= 0 && text.length() >= separatorIndex + 9
                ? text.substring(separatorIndex + 1, separatorIndex + 9)
                : text;
    }
}
