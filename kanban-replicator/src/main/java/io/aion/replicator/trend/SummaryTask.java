package io.aion.replicator.trend;

import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogPeriod;
import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.StoredKanban;
import io.aion.replicator.trend.TagReader.Reading;
import io.aion.rules.LimitTable;
import io.aion.rules.TagValues;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Builds the summaries for long trends from the stored log, in the background and newest first. Summaries are a function
 * of the buckets alone, so a crash, a replay or an upgrade needs no special handling.
 */
public final class SummaryTask implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SummaryTask.class);

    private static final Duration FIRST_DELAY = Duration.ofSeconds(10);
    /** Longer than the retention's default interval, so that the period which it is deleting never looks settled. */
    private static final Duration INTERVAL = Duration.ofSeconds(90);
    /** The time after which a round returns to the newest periods. */
    private static final Duration MAX_ROUND = Duration.ofMinutes(5);
    /** The task rests this many times as long as it has worked, so that it takes at most 5 % of a core. */
    private static final int REST_FACTOR = 19;
    /** The maximum number of machines in a section. With more, the names are probably not those of machines. */
    private static final int MAX_MACHINES = 1_000;

    private final KanbanStore store;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Creates the task, which does nothing until {@link #start()} is called. */
    public SummaryTask(KanbanStore store) {
        this.store = store;
    }

    /** Starts building summaries until the task is closed. */
    public void start() {
        Thread.ofVirtual().name("log-summaries").start(() -> {
            Set<LogPeriod> previous = Set.of();
            for (Duration delay = FIRST_DELAY; rest(delay.toNanos()); delay = INTERVAL) {
                try {
                    List<LogPeriod> periods = store.unsummarizedPeriods();
                    // A period that has changed since the previous round will probably change again.
                    List<LogPeriod> settled =
                            periods.stream().filter(previous::contains).toList();
                    previous = Set.copyOf(periods);
                    long deadline = System.nanoTime() + MAX_ROUND.toNanos();
                    settled.stream()
                            .takeWhile(_ -> closed.getCount() > 0 && System.nanoTime() - deadline < 0)
                            .forEach(period -> summarize(period, REST_FACTOR));
                } catch (DataAccessException e) {
                    log.debug(
                            "could not summarize the kanban log for trend charts; AION will try again: {}",
                            e.getMessage());
                }
            }
        });
    }

    /**
     * Builds all missing summaries without resting.
     *
     * @throws DataAccessException if the store is unreachable
     */
    public void summarizeAll() {
        store.unsummarizedPeriods().forEach(period -> summarize(period, 0));
    }

    private void summarize(LogPeriod period, int restFactor) {
        Map<String, byte[]> summaries = null;
        try {
            summaries = build(period, restFactor);
        } catch (DataAccessException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            log.warn(
                    "could not summarize a period of the kanban log, so trend charts must read every kanban of that period",
                    e);
        }
        if (closed.getCount() > 0) {
            store.putSummaries(period, summaries);
        }
    }

    /** Returns the summaries by key, or null. It takes one section at a time, which limits the heap. */
    private @Nullable Map<String, byte[]> build(LogPeriod period, int restFactor) throws IOException {
        Map<String, byte[]> summaries = new HashMap<>();
        for (int number = 0; number < LogSection.COUNT; number++) {
            String section = Integer.toString(number);
            Map<String, MachineSummary> machines = new HashMap<>();
            MachineSummary.Budget budget = new MachineSummary.Budget();
            long workStart = System.nanoTime();
            for (var buckets = store.readPeriod(period, section).iterator(); buckets.hasNext(); ) {
                for (StoredKanban kanban : buckets.next()) {
                    String name = TagValues.groupName(kanban.metadata(), LimitTable.MACHINE_FIELD, kanban.service());
                    if (MachineReadings.isReading(kanban)
                            && LogSection.keyOf(name).equals(section)) {
                        machines.computeIfAbsent(
                                        MachineSummary.keyOf(kanban.service(), name), _ -> new MachineSummary(budget))
                                .add(Reading.of(MachineReadings.eventTimeMillis(kanban), kanban.metadata()));
                    }
                }
                if (machines.size() > MAX_MACHINES || !rest(restFactor * (System.nanoTime() - workStart))) {
                    return null;
                }
                workStart = System.nanoTime();
            }
            for (var machine : machines.entrySet()) {
                summaries.put(machine.getKey(), machine.getValue().finish());
            }
        }
        return summaries;
    }

    /** Waits, and returns whether the task should continue. */
    private boolean rest(long nanos) {
        try {
            return !closed.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
