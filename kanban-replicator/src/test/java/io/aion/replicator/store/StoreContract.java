package io.aion.replicator.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.log.LogPosition;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.retention.RetentionLimits;
import io.aion.replicator.retention.RetentionTask;
import io.aion.time.SteadyClock;
import io.aion.time.TrustedClock;
import java.math.BigInteger;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behaviour that the replicator needs from every supported database. */
abstract class StoreContract {

    private KanbanStore store;

    abstract String server();

    @BeforeEach
    void open() {
        store = Stores.open(Stores.newDatabase(server()));
        store.prepare();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void writesAreIdempotent() {
        List<Document> documents = sampleDocuments(10);
        Documents.write(store, documents);
        Documents.write(store, documents);
        assertThat(store.flush()).isEqualTo(new WriteCounts(10, 10));
        List<Document> more = new ArrayList<>(sampleDocuments(12));
        Documents.write(store, more);
        assertThat(store.flush()).isEqualTo(new WriteCounts(2, 10));
        assertThat(store.size().kanbanCount()).isEqualTo(12);
        assertThat(store.size().bytes()).isPositive();
    }

    @Test
    void preparingAgainChangesNothing() {
        write(sampleDocuments(3));
        store.prepare();
        assertThat(store.find(LogSelection.ALL, 10).kanban()).hasSize(3);
    }

    @Test
    void aPositionIsReplaced() {
        assertThat(store.position("log")).isNull();
        store.setPosition("log", new LogPosition(5_000_000_000L, "a"));
        store.flush();
        store.setPosition("log", new LogPosition(5_000_000_001L, "b"));
        store.flush();
        assertThat(store.position("log")).isEqualTo(new LogPosition(5_000_000_001L, "b"));
        assertThat(store.position("other")).isNull();
    }

    @Test
    void metadataWithAnyKeysSurvivesARoundTrip() {
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>();
        metadata.put("plain", "text");
        metadata.put("large", new BigInteger("18446744073709551615"));
        metadata.put("with.dot", 1L);
        metadata.put("$set", Map.of("$gt", 5L, "a.b", List.of(1L, "x", Map.of("", true))));
        metadata.put("", 0.5);
        metadata.put("100%", false);
        metadata.put("nul\0", null);
        metadata.put("list", Arrays.asList(1L, null, 2.5, "\uD800"));
        write(List.of(Entries.document(Entries.trail("odd", "odd", "s", 1), metadata)));
        metadata.put("list", Arrays.asList(1L, null, 2.5, "\uFFFD"));
        // Not every store has a numeric type this large.
        metadata.put("large", "18446744073709551615");
        assertThat(store.findByIds(List.of("odd"), LogSelection.ALL)
                        .kanban()
                        .getFirst()
                        .metadata())
                .isEqualTo(metadata);
    }

    @Test
    void findsByServiceAndTimeNewestFirst() {
        write(sampleDocuments(40));
        KanbanResult found = store.find(LogSelection.ALL.ofServices(Set.of("s1")), 5);
        assertThat(found.isComplete()).isFalse();
        assertThat(found.kanban()).extracting(StoredKanban::id).containsExactly("k39", "k37", "k35", "k33", "k31");
        KanbanResult range =
                store.find(LogSelection.ALL.since(Entries.START + 10_000).before(Entries.START + 13_000), 100);
        assertThat(range.isComplete()).isTrue();
        assertThat(range.kanban()).extracting(StoredKanban::id).containsExactly("k12", "k11", "k10");
    }

    @Test
    void findsByAFieldOfTheMetadata() {
        write(List.of(
                Entries.document(Entries.trail("a", "a", "s", 1), Map.of("load", 1, "deep", Map.of("x.y", "in"))),
                Entries.document(Entries.trail("b", "b", "s", 2), Map.of("load", "1")),
                Entries.document(Entries.trail("c", "c", "s", 3), Map.of("load", List.of(0, 1))),
                Entries.document(Entries.trail("d", "d", "s", 4), Map.of("load", 2))));
        assertThat(ids("load", "1", 1L)).containsExactly("c", "b", "a");
        assertThat(ids("deep.x%2Ey", "in")).containsExactly("a");
        assertThat(ids("other", 1L)).isEmpty();
    }

    private List<String> ids(String path, Object... values) {
        return store
                .find(LogSelection.ALL.with(new MetadataCondition(path, Arrays.asList(values))), 10)
                .kanban()
                .stream()
                .map(StoredKanban::id)
                .toList();
    }

    @Test
    void findsKanbanLinkedToAnotherFlow() {
        write(List.of(
                Entries.document(Entries.trail("a", "a", "s", 1), Map.of()),
                Entries.document(Entries.trail("b", "b", "s", 2), Map.of()),
                Entries.document(Entries.trail("joined", "a", "join", 3, "a", "b", "c"), Map.of())));
        assertThat(store.findLinkedTo(List.of("b"), 10).kanban())
                .extracting(StoredKanban::id)
                .containsExactly("joined");
        assertThat(store.findLinkedTo(List.of("a"), 10).kanban()).isEmpty();
        assertThat(store.findByFlows(List.of("a"), 10).kanban()).hasSize(2);
    }

    @Test
    void resultSizeIsAlsoLimitedInBytes() {
        String text = "x".repeat(900_000);
        for (int i = 0; i < 12; i++) {
            write(List.of(Entries.document(Entries.trail("k" + i, "f", "s", i), Map.of("text", text))));
        }
        KanbanResult found = store.find(LogSelection.ALL, 100);
        assertThat(found.isComplete()).isFalse();
        assertThat(found.kanban()).hasSize(9);
    }

    @Test
    void largeKanbanAreReturnedInPages() {
        String text = "x".repeat(900_000);
        for (int i = 0; i < 25; i++) {
            write(List.of(Entries.document(Entries.trail("k" + i, "f", "s", i), Map.of("text", text))));
        }
        assertThat(pages(100)).hasSize(25).startsWith("k24").endsWith("k0");
    }

    @Test
    void noKanbanIsMissedBetweenPagesWhereManyHaveTheSameTime() {
        List<Document> documents = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            documents.add(Entries.document(Entries.trail("k" + i, "f", "s", i / 20), Map.of()));
        }
        write(documents);
        assertThat(pages(7)).hasSize(30).doesNotHaveDuplicates();
    }

    private List<String> pages(int limit) {
        List<String> ids = new ArrayList<>();
        PageCursor cursor = PageCursor.NEWEST;
        KanbanResult page;
        do {
            page = store.find(LogSelection.ALL, cursor, limit);
            assertThat(page.kanban()).isNotEmpty();
            for (StoredKanban kanban : page.kanban()) {
                ids.add(kanban.id());
                cursor = PageCursor.of(kanban);
            }
        } while (!page.isComplete());
        return ids;
    }

    @Test
    void theSweepRemovesTheOldestByAgeThenByNumberAndSize() {
        write(sampleDocuments(3_000));
        Instant end = Instant.EPOCH.plus(Entries.START + 3_000_000, ChronoUnit.MICROS);
        Clock clock = Clock.fixed(end, ZoneOffset.UTC);
        assertThat(sweep(new RetentionLimits(Duration.ofMillis(2_500), 10_000, 1L << 30), clock))
                .isEqualTo(500);
        assertThat(oldest()).isEqualTo("k500");
        assertThat(sweep(new RetentionLimits(Duration.ofDays(1), 1_000, 1L << 30), clock))
                .isEqualTo(1_500);
        assertThat(oldest()).isEqualTo("k2000");
        long half = store.size().bytes() / 2;
        assertThat(sweep(new RetentionLimits(Duration.ofDays(1), 10_000, half), clock))
                .isBetween(490L, 510L);
        // Some engines count whole pages.
        assertThat(store.size().bytes()).isLessThan(half * 11 / 10 + 4_096);
    }

    @Test
    void aClockThatIsAYearAheadForAWhileLosesNothing() {
        Device device = new Device();
        device.log("before");
        assertThat(device.sweep()).isZero();
        device.set(YEAR);
        device.log("ahead");
        device.pass(Duration.ofHours(5));
        assertThat(device.sweep()).isZero();
        // The newest kanban now has the wrong date too, and must not count as proof that the clock is right.
        device.restart();
        device.pass(Duration.ofHours(5));
        assertThat(device.sweep()).isZero();
        device.set(YEAR.negated());
        device.pass(Duration.ofDays(6));
        assertThat(device.sweep()).isZero();
        device.pass(Duration.ofDays(1));
        assertThat(device.sweep()).as("by the right date").isEqualTo(1);
        assertThat(oldest()).isEqualTo("ahead");
    }

    @Test
    void deviceThatWasOffForAYearSweepsAfterTheGracePeriod() {
        Device device = new Device();
        device.log("before");
        device.set(YEAR);
        device.restart();
        device.log("after");
        assertThat(device.sweep()).isZero();
        device.pass(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(device.sweep()).isEqualTo(1);
        assertThat(oldest()).isEqualTo("after");
    }

    private static final Duration YEAR = Duration.ofDays(365);

    /** A simulated device. Its wall clock can be set, and its monotonic clock only advances. */
    private final class Device {
        private final RetentionLimits week = new RetentionLimits(Duration.ofDays(7), 1_000, 1L << 30);
        private final AtomicLong nanos = new AtomicLong();
        private Instant wall = Instant.EPOCH.plus(Entries.START, ChronoUnit.MICROS);
        private final Clock clock = new Clock() {
            @Override
            public Instant instant() {
                return wall;
            }

            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }
        };
        private RetentionTask sweeper = started();

        private RetentionTask started() {
            return new RetentionTask(store, week, Duration.ofMinutes(1), clock, new SteadyClock(clock, nanos::get));
        }

        void restart() {
            sweeper = started();
        }

        void set(Duration by) {
            wall = wall.plus(by);
        }

        void pass(Duration time) {
            wall = wall.plus(time);
            nanos.addAndGet(time.toNanos());
        }

        void log(String id) {
            long sent = ChronoUnit.MICROS.between(Instant.EPOCH, wall) - Entries.START;
            write(List.of(Entries.document(Entries.trail(id, id, "s", sent), Map.of())));
        }

        long sweep() {
            return sweeper.sweep();
        }
    }

    private long sweep(RetentionLimits limits, Clock clock) {
        return new RetentionTask(store, limits, Duration.ofMinutes(1), clock).sweep();
    }

    private void write(List<Document> documents) {
        Documents.write(store, documents);
        store.flush();
    }

    private String oldest() {
        return store.find(LogSelection.ALL, 5_000).kanban().getLast().id();
    }

    private static List<Document> sampleDocuments(int count) {
        List<Document> documents = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            documents.add(Entries.document(
                    Entries.trail("k" + i, "f" + i / 3, "s" + i % 2, i * 1_000L), Map.of("number", i)));
        }
        return documents;
    }
}
