package io.aion.replicator.trend;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import io.aion.rules.SourceOutage;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the recorded outages of a source are gaps in its trends. Times are in minutes. */
class OutageTrendTest {

    private static final long START = Entries.START / 1_000;
    private static final long MINUTE = 60_000;
    /** The longest silence of a source with {@code onlyChanges}. */
    private static final long HOLD = 7 * 1_440 * MINUTE;

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()));
    private final TrendController controller =
            new TrendController(store, Clock.fixed(Instant.ofEpochMilli(START).plusSeconds(86_400), ZoneOffset.UTC));
    private int written;

    @BeforeEach
    void prepare() {
        store.prepare();
    }

    @AfterEach
    void close() {
        store.close();
        embedded.close();
    }

    @Test
    void anOutageIsLeftOutOfOnlyItsMachineAndAnUnchangedValueContinues() throws InterruptedException {
        for (String service : List.of("plcs", "scaled")) {
            read(service, 0, "a", "RUN");
            read(service, 0, "b", "RUN");
        }
        outage("plcs", 20, "a", true);
        outage("plcs", 50, "a", false);
        for (String service : List.of("plcs", "scaled")) {
            read(service, 90, "a", "IDLE");
        }
        for (boolean hasSummaries : List.of(false, true)) {
            if (hasSummaries) {
                try (SummaryTask task = new SummaryTask(store)) {
                    task.summarizeAll();
                }
            }
            for (String service : List.of("plcs", "scaled")) {
                assertThat(minutes(service, "a", 0, 100, "plcs")).isEqualTo(Map.of("RUN", 60L, "IDLE", 10L));
                assertThat(minutes(service, "b", 0, 100, "plcs")).isEqualTo(Map.of("RUN", 100L));
                // The range lies within the outage, begins in it, or begins after it.
                assertThat(minutes(service, "a", 30, 40, "plcs")).isEmpty();
                assertThat(minutes(service, "a", 30, 60, "plcs")).isEqualTo(Map.of("RUN", 10L));
                assertThat(minutes(service, "a", 60, 70, "plcs")).isEqualTo(Map.of("RUN", 10L));
            }
        }
    }

    @Test
    void aRepeatedStartChangesNothingAndAReadingEndsAnOutageWhoseEndIsMissing() throws InterruptedException {
        read("plcs", 0, "a", "RUN");
        outage("plcs", 10, "a", true);
        outage("plcs", 20, "a", true);
        read("plcs", 30, "a", "IDLE");
        outage("plcs", 80, "a", true);

        assertThat(minutes("plcs", "a", 0, 100, "plcs")).isEqualTo(Map.of("RUN", 10L, "IDLE", 50L));
    }

    @Test
    void aBrokersOutageInterruptsAllItsDevicesButNotThoseOfAnotherBroker() throws InterruptedException {
        read("scaled", 0, "a", "RUN");
        read("scaled", 70, "a", "IDLE");
        outage("shop", 80, "shop", true);
        outage("shop", 90, "shop", false);

        assertThat(minutes("scaled", "a", 0, 100, "shop")).isEqualTo(Map.of("RUN", 70L, "IDLE", 20L));
        assertThat(minutes("scaled", "a", 0, 100, "yard")).isEqualTo(Map.of("RUN", 70L, "IDLE", 30L));
    }

    @Test
    void aRecordIsNotTakenForTheLatestReading() throws InterruptedException {
        read("plcs", 0, "a", "RUN");
        outage("plcs", 10, "a", true);

        assertThat(controller.tags("plcs", "machine.name", "", 0, "").tags())
                .map(TagScan.TagValue::value)
                .containsExactly("RUN");
    }

    /** Returns how many minutes each state has lasted. */
    private Map<String, Long> minutes(String service, String machine, int from, int to, String sources)
            throws InterruptedException {
        Map<String, Long> millis = new HashMap<>();
        for (long start = START + from * MINUTE, end = START + to * MINUTE; end > start; ) {
            Trend page = controller.trend(
                    service, "state", "machine.name", machine, start, end, HOLD, "", false, MINUTE, "", sources);
            page.points().forEach(point -> millis.merge(String.valueOf(point.state()), point.duration(), Long::sum));
            end = page.reached();
        }
        millis.replaceAll((_, time) -> time / MINUTE);
        return millis;
    }

    private void read(String service, int minute, String machine, String state) {
        write(service, minute, Kanban.of(Map.of("state", state, "machine", Map.of("name", machine))));
    }

    private void outage(String connector, int minute, String machine, boolean isOpen) {
        Kanban entry = Kanban.of(Map.of(SourceOutage.KEY, Map.of("machine", machine, "open", isOpen)));
        write(connector, minute, entry.withConnectionKey(SourceOutage.KEY));
    }

    private void write(String service, int minute, Kanban kanban) {
        String id = "k" + written++;
        Trail trail = Entries.trail(id, id, service, minute * MINUTE * 1_000);
        LogEntry entry = new LogEntry(
                0,
                0,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                Names.afterExchange(service),
                Names.afterKey(kanban.routingConnectionKey(), 1),
                KanbanCodec.toJson(kanban));
        store.write(KanbanDocument.of(entry, trail.sent()));
        store.flush();
    }
}
