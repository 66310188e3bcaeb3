package io.aion.replicator.trend;

import static io.aion.replicator.store.LogSection.LATE_THRESHOLD_MILLIS;

import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogScan;
import io.aion.replicator.store.LogSelection;
import io.aion.rules.LimitTable;
import io.aion.spring.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves trends (the history of a machine's values), alarms and latest values from the kanban log. Only one query runs
 * at a time, for about 4 s at most, so that queries don't slow down the processing of kanban.
 */
@RestController
public final class TrendController {

    /** How long a query waits for the running query to finish. */
    private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(6);

    private static final Duration DEFAULT_SPAN = Duration.ofMinutes(30);

    private final KanbanStore store;
    private final Clock clock;
    private final LongSupplier nanoClock;
    private final Semaphore queryPermit = new Semaphore(1, true);

    @Autowired
    public TrendController(KanbanStore store, Clock clock) {
        this(store, clock, System::nanoTime);
    }

    TrendController(KanbanStore store, Clock clock, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.store = store;
        this.clock = clock;
    }

    /**
     * Returns the logged values of one field of one machine.
     *
     * @param by the metadata field that tells machines apart
     * @param thing the machine, identified by its value in the field that {@code by} names; defaults to the machine
     *     that sent last
     * @param from the start in epoch milliseconds; defaults to 30 minutes before {@code to}
     * @param to the end in epoch milliseconds; defaults to the current time, which is also the maximum
     * @param hold the longest normal silence, in milliseconds, of a source that sends only changes; 0 for other sources
     * @param rules the comma-separated alarm rules whose events to include
     * @param exact whether to return the newest readings (about 5,000) individually, instead of aggregating all
     *     readings into at most 2,000 points
     * @param step the milliseconds per point, for a caller that pages through a trend. Each request then returns after
     *     about half a second, and reports texts and booleans as states. Whole minutes are much faster, because
     *     they are read from summaries
     * @param renamed the former names of microservices, as comma-separated pairs such as {@code old=new}. The kanban
     *     of those names count too
     * @param sources the comma-separated connectors whose recorded outages are gaps in the values
     */
    @GetMapping("/api/kanban/trend")
    Trend trend(
            @RequestParam String service,
            @RequestParam String field,
            @RequestParam(defaultValue = LimitTable.MACHINE_FIELD) String by,
            @RequestParam(defaultValue = "") String thing,
            @RequestParam(defaultValue = "0") long from,
            @RequestParam(defaultValue = "0") long to,
            @RequestParam(defaultValue = "0") long hold,
            @RequestParam(defaultValue = "") String rules,
            @RequestParam(defaultValue = "false") boolean exact,
            @RequestParam(defaultValue = "0") long step,
            @RequestParam(defaultValue = "") String renamed,
            @RequestParam(defaultValue = "") String sources)
            throws InterruptedException {
        long end = effectiveEnd(to);
        long start = from > 0 ? from : end - DEFAULT_SPAN.toMillis();
        if (start >= end) {
            throw ProblemException.badRequest(
                    "'from' must be in the past and before 'to'. Both are in milliseconds since the epoch");
        }
        // Widen a requested step that would yield too many points.
        long effectiveStep = step <= 0 ? 0 : Math.max(step, (end - start) / (2 * TrendScan.MAX_POINTS));
        ServiceRenames renames = ServiceRenames.parse(renamed);
        Set<String> ruleNames = StringUtils.commaDelimitedListToSet(rules).stream()
                .flatMap(rule -> renames.allNames(rule).stream())
                .collect(Collectors.toSet());
        var query = new TrendScan.TrendQuery(field, start, end, hold, ruleNames, exact, effectiveStep);
        var readings = new MachineReadings(service, by, thing, renames);
        // Scan somewhat beyond the end, because a reading is sent after it is measured.
        TrendScan scan = runScan(end + LATE_THRESHOLD_MILLIS, budget -> new TrendScan(readings, query, budget));
        List<String> connectors = List.of(StringUtils.commaDelimitedListToStringArray(sources));
        runScan(end, budget -> new OutageScan(scan, readings, connectors, budget));
        return scan.result(oldestLogMillis(), clock.millis());
    }

    /**
     * Returns the newest logged outputs of alarm rules. The response's field {@code reached} is the start of the
     * searched range. Pass it as {@code to} to get older outputs.
     *
     * @param rules the comma-separated names of the rules
     * @param fields the comma-separated paths of the fields to return
     * @param from the start, in epoch milliseconds
     * @param to the end, in epoch milliseconds; defaults to the current time
     */
    @GetMapping("/api/kanban/alarms")
    AlarmScan.LoggedAlarms alarms(
            @RequestParam String rules,
            @RequestParam(defaultValue = "alarm") String fields,
            @RequestParam(defaultValue = "0") long from,
            @RequestParam(defaultValue = "0") long to)
            throws InterruptedException {
        long end = effectiveEnd(to);
        Set<String> names = StringUtils.commaDelimitedListToSet(rules);
        Set<String> paths = StringUtils.commaDelimitedListToSet(fields);
        return runScan(end, budget -> new AlarmScan(names, paths, from, end, budget))
                .result(oldestLogMillis(), clock.millis());
    }

    /**
     * Returns the newest logged value of each tag of one machine.
     *
     * @param by the metadata field that tells machines apart
     * @param thing the machine, identified by its value in the field that {@code by} names; defaults to the machine
     *     that sent last
     * @param to the time of the machine's last reading in epoch milliseconds, if known
     * @param renamed the former names of microservices, as comma-separated pairs such as {@code old=new}. The kanban
     *     of those names count too
     */
    @GetMapping("/api/kanban/tags")
    TagScan.MachineTags tags(
            @RequestParam String service,
            @RequestParam(defaultValue = LimitTable.MACHINE_FIELD) String by,
            @RequestParam(defaultValue = "") String thing,
            @RequestParam(defaultValue = "0") long to,
            @RequestParam(defaultValue = "") String renamed)
            throws InterruptedException {
        var readings = new MachineReadings(service, by, thing, ServiceRenames.parse(renamed));
        return runScan(effectiveEnd(to) + LATE_THRESHOLD_MILLIS, budget -> new TagScan(readings, budget::hasTimeLeft))
                .result(clock.millis());
    }

    private long oldestLogMillis() {
        return store.oldestTime().orElse(clock.instant()).toEpochMilli();
    }

    private long effectiveEnd(long to) {
        return to > 0 ? Math.min(to, clock.millis()) : clock.millis();
    }

    private <T extends LogScan> T runScan(long endMillis, Function<ScanBudget, T> scanFactory)
            throws InterruptedException {
        if (!queryPermit.tryAcquire(PERMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw ProblemException.unavailable("too many trend queries are running. Try again in a moment.");
        }
        try {
            T scan = scanFactory.apply(new ScanBudget(nanoClock));
            Set<String> services = Set.copyOf(scan.scope().services());
            store.scan(LogSelection.ALL.ofServices(services).before(endMillis * 1_000), scan);
            return scan;
        } catch (DataAccessException e) {
            throw ProblemException.unavailable("could not read the kanban log from MongoDB. Try again later.");
        } finally {
            queryPermit.release();
        }
    }
}
