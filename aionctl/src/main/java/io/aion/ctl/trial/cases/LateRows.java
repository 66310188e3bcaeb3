package io.aion.ctl.trial.cases;

import io.aion.catalog.Trait;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Wiring;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Detects a race in a tested pipeline: a scheduled SQL report runs before the last row of its period is in the table.
 * For example, a report at 06:00 misses the row for the time window from 05:59 to 06:00 if that row arrives at
 * 06:00:02. Tests run no database, so their expectations can't detect this.
 */
final class LateRows {

    /** In production, a window closes up to this much later than in a test. */
    private static final Duration SLACK = Duration.ofSeconds(1);

    private static final int MAX_ENTRIES = 100_000;

    private final Wiring wiring;
    /** For each microservice that runs a report's query: the arrival times of its kanban, by event time. */
    private final Map<String, NavigableMap<Instant, Instant>> queries = new TreeMap<>();

    /** For each microservice that writes windows to a table: the arrival times of its kanban, by event time. */
    private final Map<String, NavigableMap<Instant, Instant>> tables = new TreeMap<>();

    LateRows(Wiring wiring) {
        this.wiring = wiring;
    }

    void received(String receiver, OutputKanban kanban) {
        // A report is a query over the period since the schedule's previous run.
        boolean isReport = setting(receiver, "query").contains("{schedule.previous}");
        if (isReport
                || (!setting(receiver, "table").isEmpty()
                        && kanban.kanban().metadata().containsKey("window"))) {
            NavigableMap<Instant, Instant> times =
                    (isReport ? queries : tables).computeIfAbsent(receiver, _ -> new TreeMap<>());
            if (times.size() < MAX_ENTRIES) {
                times.put(kanban.time(), kanban.at());
            }
        }
    }

    /**
     * Returns a failure message for each query that may miss a row of a table. The row in question is the last window
     * before the query's event time. It must arrive more than {@link #SLACK} before the query does.
     */
    List<String> failures() {
        List<String> failures = new ArrayList<>();
        queries.forEach(
                (query, runs) -> tables.forEach(
                        (table, rows) -> runs.entrySet().stream()
                                .filter(run -> rows.lowerEntry(run.getKey()) instanceof Map.Entry<Instant, Instant> last
                                        && !last.getValue().plus(SLACK).isBefore(run.getValue()))
                                .findFirst()
                                .filter(_ -> reads(query, table))
                                .ifPresent(
                                        run -> failures.add(
                                                query + " runs its query for " + run.getKey() + " before " + table
                                                        + " has the last window, which no report then has; give the schedule a 'wait' some seconds longer than the window's"))));
        return failures;
    }

    /** Returns whether both microservices use the same database, and the query's SQL mentions the table's name. */
    private boolean reads(String query, String table) {
        return setting(query, "url").equals(setting(table, "url"))
                && Pattern.compile("(?iU)\\b" + Pattern.quote(setting(table, "table")) + "\\b")
                        .matcher(setting(query, "query"))
                        .find();
    }

    /** Returns a setting of a database connector, or an empty string for any other microservice. */
    private String setting(String service, String key) {
        return wiring.file()
                .microservice(service)
                .filter(one -> one.has(Trait.WRITES_ROWS))
                .map(one -> one.setting(key))
                .orElse("");
    }
}
