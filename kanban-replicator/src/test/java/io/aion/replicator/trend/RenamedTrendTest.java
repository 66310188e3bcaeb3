package io.aion.replicator.trend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Trail;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import io.aion.spring.ProblemException;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests trends of a microservice that was renamed from {@code old} to {@code mid}, and then to {@code new}. A trend is
 * the time series of one tag (a measured field) of one machine, read from the log of kanban (messages). A machine is
 * identified by its {@code name}, or else by {@code source/unit} or {@code source}, where the source is the
 * microservice that read it.
 */
class RenamedTrendTest {

    private static final long START = Entries.START / 1_000;
    private static final long MINUTE = 60_000;
    /** Pairs of a former and the current name. */
    private static final String RENAMED = "mid=new,old=new,gone=other";

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()));
    private final TrendController controller =
            new TrendController(store, Clock.fixed(Instant.ofEpochMilli(START).plusSeconds(86_400), ZoneOffset.UTC));
    private int written;

    /** Writes one reading per minute for each case. The value of "heat" identifies the case. */
    @BeforeEach
    void writeAnHour() {
        store.prepare();
        for (int minute = 0; minute < 60; minute++) {
            String name = minute < 20 ? "old" : minute < 40 ? "mid" : "new";
            write(name, minute, 1, Map.of("name", "press-1", "source", name));
            write(name, minute, 2, Map.of("unit", "left", "source", name));
            write(name, minute, 3, Map.of("source", name));
            // "scaled" forwards readings of the renamed microservice. "gone" is unrelated, and must never appear.
            write("scaled", minute, 4, Map.of("source", name));
            write("gone", minute, 99, Map.of("name", "press-1"));
            store.flush();
        }
        // A reading from the first minute that arrives 200 minutes late. It is the 61st of its machine.
        write(
                "old",
                200,
                2,
                Map.of(
                        "unit",
                        "left",
                        "source",
                        "old",
                        "history",
                        true,
                        "time",
                        Instant.ofEpochMilli(START + 1_000).toString()));
        store.flush();
    }

    @AfterEach
    void close() {
        store.close();
        embedded.close();
    }

    @Test
    void trendIncludesEachReadingUnderAFormerNameOnce() throws InterruptedException {
        for (boolean hasSummaries : List.of(false, true)) {
            if (hasSummaries) {
                try (SummaryTask task = new SummaryTask(store)) {
                    task.summarizeAll();
                }
            }
            // The last two arguments are the heat that identifies the case, and the number of readings.
            assertReadings("new", "press-1", 1, 60);
            assertReadings("new", "new/left", 2, 61);
            assertReadings("new", "new", 3, 60);
            assertReadings("scaled", "new", 4, 60);
            assertReadings("scaled", "", 4, 60);
        }
    }

    @Test
    void tagsFromBeforeTheRenameAreFoundAndMalformedRenamesAreRejected() throws InterruptedException {
        // In minute 10, the microservice was still called "old".
        assertThat(controller
                        .tags("new", "machine.name", "press-1", START + 10 * MINUTE, RENAMED)
                        .tags())
                .map(TagScan.TagValue::field)
                .containsExactly("heat");
        // "old" is not a pair of names.
        assertThatThrownBy(() -> controller.tags("new", "machine.name", "", 0, "old"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("'renamed'");
    }

    /**
     * Asserts that the trend has {@code count} readings, which all have this heat. An empty ID selects the machine that
     * sent last.
     */
    private void assertReadings(String service, String machineId, double heat, int count) throws InterruptedException {
        int found = 0;
        for (long to = START + 75 * MINUTE; to > START; ) {
            Trend page = controller.trend(
                    service, "heat", "machine.name", machineId, START, to, 0, "", false, MINUTE, RENAMED, "");
            assertThat(page.points()).as("%s of %s", machineId, service).allMatch(point -> point.mean() == heat);
            found += page.points().stream().mapToInt(Trend.Point::count).sum();
            to = page.reached();
        }
        assertThat(found).as("%s of %s", machineId, service).isEqualTo(count);
    }

    private void write(String service, int minute, int heat, Map<String, Object> machine) {
        String id = "k" + written++;
        Trail trail = Entries.trail(id, id, service, minute * MINUTE * 1_000);
        store.write(KanbanDocument.of(Entries.entry(trail, Map.of("heat", heat, "machine", machine)), trail.sent()));
    }
}
