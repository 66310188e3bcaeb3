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
final class LateRowDetector {

    /** In production, a window closes up to this much later than in a test. */
    private static final Duration WINDOW_CLOSE_DELAY = Duration.ofSeconds(1);

    private static final int MAX_ARRIVALS_PER_SERVICE = 100_000;

    private final Wiring wiring;
    /** For each microservice that runs a report's query: the arrival times of its kanban, by event time. */
    private final Map<String, NavigableMap<Instant, Instant>> queryArrivals = new TreeMap<>();

    /** For each microservice that writes windows to a table: the arrival times of its kanban, by event time. */
    private final Map<String, NavigableMap<Instant, Instant>> rowArrivals = new TreeMap<>();

    LateRowDetector(Wiring wiring) {
        this.wiring = wiring;
    }

    void recordDelivery(String receiver, OutputKanban kanban) {
        // A report is a query over the period since the schedule's previous run.
        boolean isReport = databaseSetting(receiver, "query").contains("{schedule.previous}");
        if (isReport
                || (!databaseSetting(receiver, "table").isEmpty()
                        && kanban.kanban().metadata().containsKey("window"))) {
            NavigableMap<Instant, Instant> arrivals =
                    (isReport ? queryArrivals : rowArrivals).computeIfAbsent(receiver, _ -> new TreeMap<>());
            if (arrivals.size() < MAX_ARRIVALS_PER_SERVICE) {
                arrivals.put(kanban.eventTime(), kanban.sentAt());
            }
        }
    }

    /**
     * Returns a failure message for each query that may miss a row of a table. The row in question is the last window
     * before the query's event time. It must arrive more than {@link #WINDOW_CLOSE_DELAY} before the query does.
     */
    List<String> failures() {
        List<String> failures = new ArrayList<>();
        queryArrivals.forEach((queryService, queryTimes) ->
                rowArrivals.forEach((tableService, rowTimes) -> queryTimes.entrySet().stream()
                        .filter(run -> rowTimes.lowerEntry(run.getKey()) instanceof Map.Entry<Instant, Instant> lastRow
                                && !lastRow.getValue().plus(WINDOW_CLOSE_DELAY).isBefore(run.getValue()))
                        .findFirst()
                        .filter(_ -> readsTable(queryService, tableService))
                        .ifPresent(run -> failures.add(
                                queryService + " runs its query for " + run.getKey() + " before " + tableService
                                        + " has stored the last time window, so the data of that window is missing from the query's result. In services.yml, set the"
                                        + " schedule's 'wait' a few seconds longer than the window rule's 'wait'"))));
        return failures;
    }

    /** Returns whether both microservices use the same database, and the query's SQL mentions the table's name. */
    private boolean readsTable(String queryService, String tableService) {
        return databaseSetting(queryService, "url").equals(databaseSetting(tableService, "url"))
                && Pattern.compile("(?iU)\\b" + Pattern.quote(databaseSetting(tableService, "table")) + "\\b")
                        .matcher(databaseSetting(queryService, "query"))
                        .find();
    }

    /** Returns a setting of a database connector, or an empty string for any other microservice. */
    private String databaseSetting(String service, String key) {
        return wiring.file()
                .microservice(service)
                .filter(connector -> connector.has(Trait.WRITES_ROWS))
                .map(connector -> connector.setting(key))
                .orElse("");
    }
}
