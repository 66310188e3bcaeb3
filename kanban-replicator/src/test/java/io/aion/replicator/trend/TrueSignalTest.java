package io.aion.replicator.trend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.aion.kanban.Trail;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.trend.Trend.Point;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.Seeds;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares trends (time series read from the message log) with a machine's true signal, which has a value for each
 * second. The expected values come from that signal, never from the readings. Summaries are precomputed aggregates,
 * which must give the same trends. Times are in seconds since {@code Entries.START}.
 */
class TrueSignalTest {

    private static final long START = Entries.START / 1_000;
    private static final int LENGTH = 2 * 3_600;
    private static final List<String> MODES = List.of("RUN", "IDLE", "SETUP", "FAULT", "停止");

    /**
     * The ways in which a connector omits unchanged values. {@code hold} is the longest silence, in milliseconds, that
     * is not a gap.
     */
    enum Reader {
        ONLY_CHANGES(Duration.ofDays(7)),
        DEADBAND(Duration.ZERO),
        BOTH(Duration.ofMinutes(2));

        final long hold;

        Reader(Duration hold) {
            this.hold = hold.toMillis();
        }
    }

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()));
    /** Its timer is stopped, because a query that timed out on a slow machine could end within a second. */
    private final TrendController controller = new TrendController(
            store, Clock.fixed(Instant.ofEpochMilli(START).plusSeconds(86_400), ZoneOffset.UTC), () -> 0);

    /** The power in each second, or NaN while it is unknown. */
    private final double[] kw = new double[LENGTH];

    private final @Nullable String[] mode = new String[LENGTH];
    /** The kanban to log, by their send time in milliseconds. */
    private final TreeMap<Long, Map<String, @Nullable Object>> sent = new TreeMap<>();

    private int machineNumber;
    /** The second from which the reader takes 20 s for each reading. */
    private int slowFrom;

    @BeforeEach
    void prepare() {
        store.prepare();
    }

    @AfterEach
    void close() {
        store.close();
        embedded.close();
    }

    @ParameterizedTest
    @EnumSource
    void meansStatesAndGapsAreThoseOfTheSignal(Reader reader) {
        Seeds.forEach(2, random -> {
            machineNumber++;
            simulate(reader, random);
            logAll();
            for (boolean hasSummaries : List.of(false, true)) {
                if (hasSummaries) {
                    summarize();
                }
                for (int step : List.of(1, 7, 60, 360)) {
                    int from = random.nextInt(LENGTH / 3);
                    int to = LENGTH - 120 - random.nextInt(LENGTH / 3);
                    // Avoids an end at which gaps are still ambiguous, and more points than the controller returns.
                    to = isSlowRateNew(to) ? slowFrom : to;
                    from = Math.max(from, to - 4_000 * step);
                    assertNumbers(trend("kw", from, to, reader.hold, step), from, to, step);
                    assertStates(trend("mode", from, to, reader.hold, step), from, to);
                }
            }
        });
    }

    @Test
    void pressThatRunsOneSecondInFiveAveragesAFifthOfItsPower() {
        // Every 5 s, the power alternates between 99 and 101 kW for one second, and then drops to 0.
        for (int second = 0; second < LENGTH; second += 5) {
            for (int tenth = 0; tenth <= 10; tenth++) {
                send(second * 1_000L + tenth * 100, Map.of("kw", tenth == 10 ? 0 : 99 + tenth % 2 * 2), Map.of());
            }
        }
        logAll();
        summarize();
        assertThat(trend("kw", 0, 3_600, Reader.ONLY_CHANGES.hold, 60))
                .filteredOn(point -> point.duration() > 0)
                .hasSize(60)
                .allSatisfy(point -> assertThat(point.mean()).isCloseTo(20, within(1e-9)));
    }

    @Test
    void partWeightsAreAveragedPerReadingAndNotOverTime() {
        // Each minute has nine light parts in quick succession, and then a heavy one that takes most of the time.
        for (int part = 0; part < 1_200; part++) {
            send(part / 10 * 60_000L + part % 10 * 1_000, Map.of("grams", part % 10 == 9 ? 200 : 100), Map.of());
        }
        logAll();
        summarize();
        // (9 * 100 + 200) / 10 = 110
        assertThat(trend("grams", 0, 3_660, 0, 60).subList(0, 60))
                .allSatisfy(point -> assertThat(point.mean()).isCloseTo(110, within(1e-9)));
    }

    @Test
    void slowerRateIsNotAGapAndDoesNotHideAnOutageAtTheFasterRate() {
        // A reading every 30 s, and from 6,000 s one every second, with an outage from 6,050 s to 6,090 s.
        IntStream.range(0, 200).forEach(n -> send(n * 30_000L, Map.of("kw", 1), Map.of()));
        IntStream.range(6_000, 6_150)
                .filter(second -> second < 6_050 || second >= 6_090)
                .forEach(second -> send(second * 1_000L, Map.of("kw", 1), Map.of()));
        logAll();
        // Most readings are slow in the first range, and fast in the second.
        for (int from : List.of(60, 5_400)) {
            assertThat(trend("kw", from, LENGTH, 0, 2))
                    .filteredOn(Point::gap)
                    .map(Point::at)
                    .containsExactly(START + 6_090_000);
        }
    }

    @Test
    void eachIrregularReadingOfAFailingConnectionFollowsAGap() {
        // One reading per second, and then six at irregular intervals.
        IntStream.concat(IntStream.range(0, 100), IntStream.of(120, 170, 200, 280, 300, 345))
                .forEach(second -> send(second * 1_000L, Map.of("kw", 1), Map.of()));
        logAll();
        assertThat(trend("kw", 10, 400, 0, 1)).filteredOn(Point::gap).hasSize(6);
    }

    @Test
    void lateReadingDoesNotDominateTheMeanOfSummarizedReadings() {
        for (int second = 0; second < LENGTH; second += 2) {
            send(second * 1_000L, Map.of("kw", 10), Map.of());
        }
        // Measured at 605 s, but sent at 3,000 s.
        send(3_000_000, Map.of("kw", 70), measuredAt(605));
        logAll();
        summarize();
        // One second of 70 kW makes the minute's true mean 11 kW. A summary does not know how long that value lasted.
        assertThat(trend("kw", 0, 3_600, Reader.ONLY_CHANGES.hold, 60))
                .filteredOn(point -> point.max() == 70)
                .singleElement()
                .satisfies(point -> assertThat(point.mean()).isBetween(10.0, 11.0));
    }

    @Test
    void oldValueFromABacklogDoesNotReplaceTheCurrentValue() {
        send(1_000_000, Map.of("kw", 50), Map.of());
        send(4_000_000, Map.of("kw", 7), measuredAt(10));
        logAll();
        assertThat(trend("kw", 3_000, 5_000, Reader.ONLY_CHANGES.hold, 60))
                .map(Point::mean)
                .containsOnly(50.0);
    }

    /**
     * Simulates a machine and its reader. The power changes in bursts, and is high during them. There are bad values,
     * outages, and outages whose readings arrive late. The reader's interval changes once.
     */
    private void simulate(Reader reader, Random random) {
        Map<String, @Nullable Object> values = new HashMap<>(Map.of("kw", 0, "mode", "RUN"));
        Map<String, @Nullable Object> lastSent = new HashMap<>();
        slowFrom = random.nextInt(LENGTH);
        boolean isBusy = false;
        int backlogEnd = 0;
        int backlogDelay = random.nextBoolean() ? 1 : 90;
        int nextFull = 0;
        for (int second = 0, length; second < LENGTH; second += length) {
            boolean isOutage =
                    second > backlogEnd && !lastSent.isEmpty() && random.nextInt(900) == 0 && !isSlowRateNew(second);
            length = isOutage ? 1 + random.nextInt(400) : second >= slowFrom && second < slowFrom + 1_500 ? 20 : 1;
            isBusy ^= random.nextInt(isBusy ? 10 : 60) == 0;
            if (isBusy) {
                values.put("kw", random.nextInt(100) == 0 ? null : 90 + random.nextInt(20));
            } else if (!(values.get("kw") instanceof Integer power && power < 90)) {
                values.put("kw", random.nextInt(5));
            }
            if (random.nextInt(isBusy ? 3 : 300) == 0) {
                values.put("mode", MODES.get(random.nextInt(MODES.size())));
            }
            int end = Math.min(LENGTH, second + length);
            Arrays.fill(kw, second, end, !isOutage && values.get("kw") instanceof Integer power ? power : Double.NaN);
            Arrays.fill(mode, second, end, isOutage ? null : (String) values.get("mode"));
            if (isOutage) {
                send(second * 1_000L, Map.of(), Map.of("offline", "no answer"));
                lastSent.clear();
                continue;
            }
            if (second > backlogEnd && random.nextInt(1_500) == 0) {
                backlogEnd = second + random.nextInt(10, 900);
            }
            boolean isFull = lastSent.isEmpty() || (reader != Reader.ONLY_CHANGES && second >= nextFull);
            nextFull = isFull ? second + 60 : nextFull;
            Map<String, @Nullable Object> changes = new HashMap<>(values);
            changes.entrySet().removeAll(isFull ? List.of() : lastSent.entrySet());
            lastSent.putAll(values);
            Map<String, Object> machine = new HashMap<>(second < backlogEnd ? measuredAt(second) : Map.of());
            if (reader != Reader.ONLY_CHANGES) {
                machine.put("partial", !isFull);
            }
            if (reader == Reader.DEADBAND || !changes.isEmpty()) {
                // A backlog arrives after the first live readings.
                long sentAt = second < backlogEnd ? (backlogEnd + backlogDelay) * 1_000L + 1 : second * 1_000L;
                send(sentAt, reader == Reader.ONLY_CHANGES ? values : changes, machine);
            }
        }
    }

    /** Returns whether the slow readings are still too few to tell them from those of a failing connection. */
    private boolean isSlowRateNew(int second) {
        return second >= slowFrom && second <= slowFrom + 20 * (Pauses.STEADY_COUNT + 1);
    }

    private void assertNumbers(List<Point> points, int from, int to, int step) {
        // A point with a single value may last for many steps. Any other point lies within one step.
        Map<Long, double[]> integralAndTime = new HashMap<>();
        for (Point point : points) {
            for (long at = point.at(); at < point.at() + point.duration(); at += 1_000) {
                double[] sums = integralAndTime.computeIfAbsent(at / 1_000 / step, _ -> new double[2]);
                sums[0] += point.mean();
                sums[1]++;
            }
        }
        for (int start = from, end; start < to; start = end) {
            long index = (START / 1_000 + start) / step;
            end = (int) Math.min(to, (index + 1) * step - START / 1_000);
            double[] known =
                    Arrays.stream(kw, start, end).filter(Double::isFinite).toArray();
            assertThat(integralAndTime.getOrDefault(index, new double[2]))
                    .as("energy and time from %d s to %d s", start, end)
                    .containsExactly(new double[] {Arrays.stream(known).sum(), known.length}, within(1e-6));
        }
        var truth = Arrays.stream(kw, from, to).filter(Double::isFinite).summaryStatistics();
        assertThat(points.stream().mapToDouble(Point::min).min()).hasValue(truth.getMin());
        assertThat(points.stream().mapToDouble(Point::max).max()).hasValue(truth.getMax());
        for (int i = 1; i < points.size(); i++) {
            // A gap is marked before a point, or at the start of the point that contains it.
            int start = secondOf(points.get(i - 1));
            int end = secondOf(points.get(i));
            if (!points.get(i - 1).gap() && !points.get(i).gap()) {
                assertThat(Arrays.stream(kw, start, end))
                        .as("line from %d s", start)
                        .noneMatch(value -> value.isNaN());
            } else if (points.get(i).gap()) {
                assertThat(Arrays.stream(kw, start, Math.min(to, end + step)))
                        .as("gap at %d s", end)
                        .anyMatch(value -> value.isNaN());
            }
        }
    }

    private void assertStates(List<Point> points, int from, int to) {
        Map<String, Long> expected = new HashMap<>();
        Arrays.stream(mode, from, to)
                .filter(state -> state != null)
                .forEach(state -> expected.merge(state, 1_000L, Long::sum));
        Map<String, Long> actual = new HashMap<>();
        for (Point point : points) {
            (point.states() != null ? point.states() : Map.of(String.valueOf(point.state()), point.duration()))
                    .forEach((state, millis) -> actual.merge(state, millis, Long::sum));
        }
        assertThat(actual).as("states from %d s to %d s", from, to).isEqualTo(expected);
    }

    private static int secondOf(Point point) {
        return (int) ((point.at() - START) / 1_000);
    }

    /** Reads a trend in several requests, as a dashboard does. {@code step} is the seconds per point. */
    private List<Point> trend(String field, int from, int to, long hold, int step) {
        List<Point> points = new ArrayList<>();
        long start = START + from * 1_000L;
        try {
            for (long end = START + to * 1_000L; end > start; ) {
                Trend page = controller.trend(
                        "plcs",
                        field,
                        "machine.name",
                        "m" + machineNumber,
                        start,
                        end,
                        hold,
                        "",
                        false,
                        step * 1_000L,
                        "",
                        "");
                points.addAll(0, page.points());
                end = page.reached();
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return points;
    }

    /** Returns the fields that mark a reading as delivered late, with its measurement time. */
    private static Map<String, Object> measuredAt(int second) {
        return Map.of(
                "history",
                true,
                "time",
                Instant.ofEpochMilli(START).plusSeconds(second).toString());
    }

    /** Queues a reading for {@code logAll}, at the given millisecond or the next free one. */
    private void send(long millis, Map<String, ? extends @Nullable Object> tags, Map<String, Object> machineFields) {
        Map<String, Object> machine = new HashMap<>(machineFields);
        machine.put("name", "m" + machineNumber);
        Map<String, @Nullable Object> reading = new HashMap<>(tags);
        reading.put("machine", machine);
        long at = millis;
        while (sent.putIfAbsent(at, reading) != null) {
            at++;
        }
    }

    private void logAll() {
        long minute = 0;
        for (var kanban : sent.entrySet()) {
            if (kanban.getKey() / 60_000 > minute) {
                minute = kanban.getKey() / 60_000;
                store.flush();
            }
            String id = "k" + machineNumber + "-" + kanban.getKey();
            Trail trail = Entries.trail(id, id, "plcs", kanban.getKey() * 1_000);
            store.write(KanbanDocument.of(Entries.entry(trail, kanban.getValue()), trail.sent()));
        }
        store.flush();
        sent.clear();
    }

    private void summarize() {
        try (SummaryTask task = new SummaryTask(store)) {
            task.summarizeAll();
        }
    }
}
