package io.aion.replicator.trend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import io.aion.kanban.Trail;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogPeriod;
import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.LogSelection;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.Seeds;
import io.aion.testing.TestMongo;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the summaries: aggregates per machine and 15-minute period, from which long trends are read instead of from the
 * buckets (stored batches of readings). A trend is the time series of one tag (a measured field) of one machine, read
 * from the log of kanban (messages). Times are in milliseconds since {@code Entries.START}.
 */
@OnMongoDb
class SummariesTest {

    private static final long START = Entries.START / 1_000;
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    /** The time of the only reading of 999 in {@code writeAnHour}. It lies in the period that starts at 00:15. */
    private static final long SPIKE = 20 * MINUTE + 8_000;

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final String url = Stores.newDatabase(TestMongo.insteadOf(embedded.url()));
    private final StoreDatabase database = StoreDatabase.connect(url, Duration.ofSeconds(60));
    private KanbanStore store = Stores.open(url);

    /** A trend query. {@code hold} is the longest silence that is not a gap, and {@code step} is the time per point. */
    private record Query(String field, long from, long to, long hold, long step) {}

    @BeforeEach
    void prepare() {
        store.prepare();
    }

    @AfterEach
    void close() {
        store.close();
        database.close();
        embedded.close();
    }

    @Test
    void aTrendFromSummariesEqualsTheTrendFromReadings() {
        Seeds.forEach(4, random -> {
            store.removeOldest(LogSelection.ALL, Integer.MAX_VALUE);
            writeRandomMachine(random);
            List<Query> queries = new ArrayList<>();
            for (String field :
                    List.of("heat", "rare", "motor.amps", "DB1.level", "on", "mode", "faults.2", "serial")) {
                queries.add(new Query(
                        field,
                        random.nextLong(20 * MINUTE),
                        40 * MINUTE + random.nextLong(30 * MINUTE),
                        random.nextBoolean() ? 0 : 2 * MINUTE,
                        (1 + random.nextInt(6)) * MINUTE));
            }
            List<Trend> fromReadings = queries.stream().map(this::trend).toList();
            summarize();
            for (int i = 0; i < queries.size(); i++) {
                assertSame(trend(queries.get(i)), fromReadings.get(i), queries.get(i));
            }
        });
    }

    @Test
    void weekLongTrendShowsASingleSpikeFromSummariesAlone() {
        // 14 bursts of 60 readings, one burst every 12 hours.
        for (long hour = 0; hour < 168; hour += 12) {
            for (int second = 0; second < 60; second++) {
                long heat = hour == 84 && second == 31 ? 999 : 20;
                write(
                        hour * HOUR + second * 1_000,
                        Map.of("DB1_heat", heat, "faults", hour, "machine", Map.of("name", "a")));
            }
            store.flush();
        }
        writeHeat(170 * HOUR, 20);
        store.flush();
        summarize();
        collection("buckets").deleteMany(new Document());
        List<Trend.Point> points =
                trend(new Query("DB1.heat", 0, 168 * HOUR, 0, 6 * MINUTE)).points();
        assertThat(points.stream().mapToInt(Trend.Point::count).sum()).isEqualTo(14 * 60);
        assertThat(points)
                .filteredOn(point -> point.max() > 20)
                .map(Trend.Point::max)
                .containsExactly(999.0);
        // Each burst follows a gap.
        assertThat(points).filteredOn(Trend.Point::gap).hasSize(14);
        // Bit 2 of "faults" is clear at hour 0, and set at hour 12. Each of the two bursts gives two points.
        assertThat(trend(new Query("faults.2", 0, 13 * HOUR, 0, MINUTE)).points())
                .map(Trend.Point::state)
                .containsExactly("false", "false", "true", "true");
    }

    @Test
    void tagThatAppearsLaterIsSummarizedUnlessTheMemoryBudgetIsExhausted() throws IOException {
        MachineSummary summary = new MachineSummary(new MachineSummary.Budget());
        // A new tag needs a sample for each earlier reading. The budget of 4 MiB holds about 65,000 such samples, which
        // is enough for "soon" but not for "late". A summarized tag covers all 100,000 readings.
        for (int millis = 0; millis < 100_000; millis++) {
            String tag = millis == 1_000 ? "soon" : millis == 99_000 ? "late" : "first";
            summary.add(TagReader.Reading.of(millis, Map.of(tag, 1, "machine", Map.of("partial", true))));
        }
        byte[] stored = summary.finish();
        for (String tag : List.of("first", "soon")) {
            var line = Objects.requireNonNull(MachineSummary.read(stored, new TagReader(tag, true)), tag);
            assertThat(line.samples().stream().mapToInt(TrendLine.Sample::count).sum())
                    .isEqualTo(100_000);
        }
        assertThat(MachineSummary.read(stored, new TagReader("late", true))).isNull();
    }

    @Test
    void queriesThatTimeOutAndAreContinuedReturnEachReadingOnce() {
        writeAnHour();
        int count = 0;
        AtomicLong nanos = new AtomicLong();
        for (long to = HOUR; to > 0; ) {
            // The clock advances 5 s per call, so each query times out. The next one ends at the time that it reached.
            Trend page = trend(new Query("heat", 0, to, 0, MINUTE), () -> nanos.addAndGet(5_000_000_000L));
            assertThat(page.reached() - START).isLessThan(to);
            count += page.points().stream().mapToInt(Trend.Point::count).sum();
            to = page.reached() - START;
        }
        assertThat(count).isEqualTo(900);
    }

    @Test
    void erasureImmediatelyDeletesTheSummariesOfItsPeriod() {
        writeAnHour();
        store.remove(List.of(new Ref("k" + SPIKE, "k" + SPIKE)));
        assertThat(collection("summaries").countDocuments(Filters.regex("_id", "T00:15")))
                .isZero();
        assertCountAndMax(899, 20);
        summarize();
        assertCountAndMax(899, 20);
    }

    @Test
    void summariesCountTowardsTheSizeAndFollowTheRetention() {
        writeAnHour();
        long size = store.size().bytes();
        List<Document> summaries = collection("summaries").find().into(new ArrayList<>());
        // The log is smaller without the summaries.
        collection("summaries").deleteMany(new Document());
        restart();
        assertThat(store.size().bytes()).isLessThan(size);
        collection("summaries").insertMany(summaries);
        restart();
        assertThat(store.size().bytes()).isEqualTo(size);

        // Retention removes the first 24 minutes, including the spike.
        store.removeOldest(LogSelection.ALL.before((START + 24 * MINUTE) * 1_000), 1_000);
        // The remaining 36 minutes have 15 readings each.
        assertCountAndMax(540, 20);
        store.removeOldest(LogSelection.ALL, 1_000);
        assertThat(collection("summaries").countDocuments()).isZero();
        assertThat(store.size().bytes()).isZero();
    }

    @Test
    void duplicateReadingChangesNothingButALateReadingIsCounted() {
        writeAnHour();
        restart();
        // The same time gives the same ID, so this reading is a duplicate.
        writeHeat(SPIKE, 999);
        store.flush();
        assertThat(store.unsummarizedPeriods()).isEmpty();
        assertCountAndMax(900, 999);
        // The late reading counts while it is buffered, after the flush, and in the new summary.
        writeHeat(SPIKE + 1, 1_000);
        assertCountAndMax(901, 1_000);
        store.flush();
        assertCountAndMax(901, 1_000);
        summarize();
        assertCountAndMax(901, 1_000);
    }

    @Test
    void summariesOfAPeriodThatChangedMeanwhileAreNotStored() {
        writeAnHour();
        writeHeat(SPIKE + 1, 20);
        store.flush();
        // An erasure changes the period between reading it and storing its summaries.
        LogPeriod period = store.unsummarizedPeriods().getFirst();
        store.remove(List.of(new Ref("k" + SPIKE, "k" + SPIKE)));
        store.putSummaries(period, Map.of());
        assertThat(store.unsummarizedPeriods()).hasSize(1);
    }

    @Test
    void summariesThatNoLongerMatchTheirBucketsAreIgnoredAndDeleted() {
        writeAnHour();
        // Erases the spike but restores the summaries, as an earlier release that ignores summaries would leave them.
        List<Document> summaries = collection("summaries").find().into(new ArrayList<>());
        store.remove(List.of(new Ref("k" + SPIKE, "k" + SPIKE)));
        collection("summaries").deleteMany(new Document());
        collection("summaries").insertMany(summaries);
        restart();
        assertCountAndMax(899, 20);
        assertThat(store.unsummarizedPeriods()).hasSize(1);
        assertThat(collection("summaries").countDocuments(Filters.regex("_id", "T00:15")))
                .isZero();
    }

    @Test
    void summariesThatAKillLeftIncompleteAreRebuilt() {
        writeAnHour();
        // Leaves what a kill during a write or a deletion would: for each period, an unusable manifest and no data.
        collection("summaries")
                .updateMany(
                        Filters.exists("digest"),
                        new Document("$set", new Document("digest", 0L).append("usable", false)));
        collection("summaries").deleteMany(Filters.exists("data"));
        assertCountAndMax(900, 999);
        restart();
        // Four periods of the hour, and a fifth for its last bucket, whose time span ends after 01:00.
        assertThat(store.unsummarizedPeriods()).hasSize(5);
        summarize();
        // Without the buckets, the trend can only come from the rebuilt summaries.
        collection("buckets").deleteMany(Filters.lt("_id", "2026-01-01T01:00"));
        assertCountAndMax(900, 999);
    }

    /**
     * Writes and summarizes 900 readings, one every four seconds, and a later one to complete the last period. All but
     * the spike have the value 20.
     */
    private void writeAnHour() {
        for (long at = 0; at < HOUR; at += 4_000) {
            writeHeat(at, at == SPIKE ? 999 : 20);
            if ((at + 4_000) % (5 * MINUTE) == 0) {
                store.flush();
            }
        }
        writeHeat(2 * HOUR, 20);
        store.flush();
        summarize();
    }

    private void assertCountAndMax(int count, double max) {
        List<Trend.Point> points =
                trend(new Query("heat", 0, 90 * MINUTE, 0, MINUTE)).points();
        assertThat(points.stream().mapToInt(Trend.Point::count).sum()).isEqualTo(count);
        assertThat(points.stream().mapToDouble(Trend.Point::max).max()).hasValue(max);
    }

    /**
     * Writes 70 minutes of a machine beside another one. It may have a deadband, and it has bad values and outages.
     * After some outages, it delivers the missed readings late.
     */
    private void writeRandomMachine(Random random) {
        boolean hasDeadband = random.nextBoolean();
        long interval = List.of(1_500L, 4_000L, 10_000L, 45_000L).get(random.nextInt(4));
        Map<String, @Nullable Object> values = new HashMap<>();
        List<Map<String, @Nullable Object>> backlog = new ArrayList<>();
        long outageEnd = 0;
        long nextFull = 0;
        long nextFlush = 0;
        for (long at = 0; at < 70 * MINUTE; at += interval + random.nextInt(3)) {
            Map<String, @Nullable Object> changes = new HashMap<>();
            Map<String, @Nullable Object> machine = new HashMap<>(Map.of("name", "a"));
            changes.put("serial", "part " + at);
            if (random.nextBoolean()) {
                changes.put("heat", random.nextInt(80) == 0 ? null : random.nextGaussian() * 100);
                changes.put("motor", Map.of("amps", random.nextInt(50)));
            }
            if (random.nextInt(60) == 0) {
                changes.putAll(Map.of("rare", at, "DB1_level", random.nextDouble(), "faults", random.nextInt(16)));
                changes.putAll(Map.of("on", random.nextBoolean(), "mode", random.nextBoolean() ? "run" : "停止"));
            }
            values.putAll(changes);
            if (at < outageEnd) {
                machine.putAll(Map.of(
                        "history",
                        true,
                        "time",
                        Instant.ofEpochMilli(START + at).toString()));
                backlog.add(readingOf(values, machine));
                continue;
            }
            if (random.nextLong(15 * MINUTE) < interval) {
                // A summary does not notice a shorter outage, so its late readings would not count in a mean by time.
                outageEnd = at + random.nextLong(Pauses.MIN_GAP_MILLIS, 20 * MINUTE);
                nextFull = 0;
                if (random.nextBoolean()) {
                    write(at, Map.of("machine", Map.of("name", "a", "offline", "no answer")));
                }
                continue;
            }
            boolean isPartial = hasDeadband && at < nextFull;
            nextFull = isPartial ? nextFull : at + MINUTE;
            if (hasDeadband) {
                machine.put("partial", isPartial);
            }
            if (isPartial && changes.get("heat") != null && random.nextInt(10) == 0) {
                machine.put("minor", Map.of("heat", changes.remove("heat")));
            }
            write(at, readingOf(isPartial ? changes : values, machine));
            if (random.nextBoolean()) {
                for (int i = 0; i < backlog.size(); i++) {
                    write(at + 1 + i, backlog.get(i));
                }
            }
            backlog.clear();
            if (at >= nextFlush) {
                write(at + 1_400, Map.of("heat", 1e6, "machine", Map.of("name", "i")));
                store.flush();
                nextFlush = at + random.nextLong(4 * MINUTE);
            }
        }
        store.flush();
    }

    private static Map<String, @Nullable Object> readingOf(
            Map<String, @Nullable Object> tags, Map<String, @Nullable Object> machine) {
        Map<String, @Nullable Object> reading = new HashMap<>(tags);
        reading.put("machine", machine);
        return reading;
    }

    private static void assertSame(Trend actual, Trend expected, Query query) {
        assertThat(actual)
                .as(query.toString())
                .usingRecursiveComparison()
                .ignoringFields("points")
                .isEqualTo(expected);
        assertThat(actual.points()).as(query.toString()).hasSameSizeAs(expected.points());
        for (int i = 0; i < expected.points().size(); i++) {
            Trend.Point point = actual.points().get(i);
            Trend.Point wanted = expected.points().get(i);
            assertThat(point.mean()).as("%s at %s", query, wanted).isCloseTo(wanted.mean(), within(1e-6));
            assertThat(point)
                    .as(query.toString())
                    .usingRecursiveComparison()
                    .ignoringFields("mean")
                    .isEqualTo(wanted);
        }
    }

    private Trend trend(Query query) {
        return trend(query, () -> 0);
    }

    private Trend trend(Query query, LongSupplier nanoClock) {
        long to = START + query.to();
        TrendScan scan = new TrendScan(
                new MachineReadings("plcs", "machine.name", "a", ServiceRenames.parse("")),
                new TrendScan.TrendQuery(
                        query.field(), START + query.from(), to, query.hold(), Set.of(), false, query.step()),
                new ScanBudget(nanoClock));
        store.scan(LogSelection.ALL.before((to + LogSection.LATE_THRESHOLD_MILLIS) * 1_000), scan);
        return scan.result(0, 0);
    }

    private void summarize() {
        try (SummaryTask task = new SummaryTask(store)) {
            task.summarizeAll();
        }
        assertThat(store.unsummarizedPeriods()).isEmpty();
        assertThat(collection("summaries").countDocuments(Filters.eq("usable", false)))
                .isZero();
    }

    private void restart() {
        store.close();
        store = Stores.open(url);
        store.prepare();
        store.size();
    }

    private MongoCollection<Document> collection(String name) {
        return database.template().getCollection(name);
    }

    private void writeHeat(long at, long heat) {
        write(at, Map.of("heat", heat, "machine", Map.of("name", "a")));
    }

    private void write(long at, Map<String, ? extends @Nullable Object> metadata) {
        Trail trail = Entries.trail("k" + at, "k" + at, "plcs", at * 1_000);
        store.write(KanbanDocument.of(Entries.entry(trail, metadata), trail.sent()));
    }
}
