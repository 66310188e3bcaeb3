package io.aion.replicator.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.store.Documents;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanFields;
import io.aion.replicator.store.KanbanStore;
import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import io.aion.spring.DataLinks;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.TestMongo;
import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests traces and searches in the log of kanban (messages). A flow is a first kanban and all that derive from it, and
 * its trace has one hop for each. Times are in microseconds since 2026-01-01.
 *
 * <p>A {@code Trail} holds a kanban's ID, flow, parents, sender, instance number, send time, and the start and end of
 * the handler that produced it. {@code hopMs} is the time from the parent's sending to the handler's start, and
 * {@code workMs} is the handler's duration.
 */
@OnMongoDb
class KanbanLogTest {

    @TempDir
    Path home;

    private EmbeddedStore embedded;
    private KanbanStore store;
    private KanbanLog log;

    @BeforeEach
    void open() {
        embedded = EmbeddedStore.open(StoreOptions.inMemory());
        store = Stores.open(Stores.newDatabase(TestMongo.insteadOf(embedded.url())));
        store.prepare();
        log = new KanbanLog(store, Clock.systemUTC());
    }

    @AfterEach
    void close() {
        store.close();
        embedded.close();
    }

    @Test
    void traceReportsTheTransitAndWorkTimeOfEachHop() {
        write(
                new Trail("a", "a", List.of(), "sensor", 1, at(0), 0, 0, ""),
                new Trail("b", "a", List.of("a"), "watch", 2, at(9_000), at(1_500), at(8_000), ""),
                new Trail("c", "a", List.of("b"), "record", 1, at(20_250), at(10_250), at(20_000), ""));
        Trace trace = log.trace("a").orElseThrow();
        assertThat(trace.complete()).isTrue();
        assertThat(trace.hops()).extracting(Trace.Hop::id).containsExactly("a", "b", "c");
        assertThat(trace.hops()).extracting(Trace.Hop::hopMs).containsExactly(null, 1.5, 1.25);
        assertThat(trace.hops()).extracting(Trace.Hop::workMs).containsExactly(null, 6.5, 9.75);
        assertThat(trace.hops().get(1).sent()).isEqualTo("2026-01-01T00:00:00.009000Z");
        assertThat(trace.hops().getFirst().entered()).isNull();
    }

    @Test
    void hopTimeOfAResentKanbanCountsFromTheResend() {
        // After 6 minutes, an operator resends "a" to "watch" only.
        long later = 360_000_000;
        write(
                new Trail("a", "a", List.of(), "sensor", 1, at(0), 0, 0, ""),
                new Trail(
                        "b",
                        "a",
                        List.of("a"),
                        "watch",
                        1,
                        at(later + 3_000),
                        at(later + 2_000),
                        at(later + 3_000),
                        ""),
                new Trail(
                        "c",
                        "a",
                        List.of("a"),
                        "slow",
                        1,
                        at(later + 9_000),
                        at(later + 8_000),
                        at(later + 9_000),
                        ""));
        Trail again = new Trail("n", "a", List.of("a"), ManualAction.SERVICE, 0, at(later), 0, 0, "");
        byte[] body = KanbanCodec.toJson(
                new ManualAction(ManualAction.SENT_AGAIN, new Names.Instance("watch", 1)).toKanban());
        LogEntry entry = new LogEntry(
                0, 0, TrailHeaders.toProperties(again, KanbanCodec.JSON_CONTENT_TYPE), "", Names.LOG_STREAM, body);
        Documents.write(
                store, List.of(KanbanDocument.of(entry, at(later)).getFirst().document()));

        List<Trace.Hop> hops = log.trace("a").orElseThrow().hops();
        // The hops are a, the resend, b (counted from the resend) and c (counted from a).
        assertThat(hops).extracting(Trace.Hop::hopMs).containsExactly(null, null, 2.0, 360_008.0);
        assertThat(hops.get(1).key()).isEqualTo("sent-again");
    }

    @Test
    void missingFlowGives503WhileTheLogIsBehind() {
        Instant now = Instant.parse("2026-01-01T12:44:00Z");
        assertThatThrownBy(() ->
                        controller(LogLag.of(now.minusSeconds(480), now, "")).trace("new"))
                .hasMessageContainingAll("503", "may not be stored yet; the log is 8 min behind");
        // A lag of one second counts as up to date.
        assertThatThrownBy(() ->
                        controller(LogLag.of(now.minusSeconds(1), now, "")).trace("new"))
                .hasMessageContaining("404");
    }

    private KanbanLogController controller(LogLag lag) {
        return new KanbanLogController(
                log,
                new FileLinks(new DataLinks(ApiToken.readOrCreate(new AionHome(home)), Clock.systemUTC())),
                () -> lag);
    }

    @Test
    void linksOfSeveralParentsAreFollowedBothWays() {
        write(
                trail("a1", "a", 1),
                trail("b1", "b", 2),
                trail("b2", "b", 3, "b1"),
                trail("b3", "b", 4, "b1"),
                // Derived from both flows. It belongs to the first.
                trail("ab", "a", 5, "a1", "b2"),
                trail("ab1", "a", 6, "ab"),
                trail("x1", "x", 7),
                trail("x2", "x", 8, "x1", "ab1"),
                trail("x3", "x", 9, "x2"),
                trail("other", "other", 10));
        store.flush();
        // The trace has the ancestors and descendants of flow a. It excludes b3, which only shares an ancestor, and x1,
        // which only shares a descendant.
        assertThat(idsInTrace("a")).containsExactly("a1", "b1", "b2", "ab", "ab1", "x2", "x3");
        assertThat(idsInTrace("b")).contains("b1", "b2", "b3", "ab", "ab1", "x3");
        assertThat(idsInTrace("other")).containsExactly("other");
        assertThat(log.trace("none")).isEmpty();
    }

    @Test
    void traceOfALoopingFlowIsTruncated() {
        List<Trail> trails = new ArrayList<>();
        trails.add(trail("k0", "k0", 0));
        for (int i = 1; i < 1_500; i++) {
            trails.add(trail("k" + i, "k0", i, "k" + (i - 1)));
        }
        write(trails.toArray(Trail[]::new));
        Trace trace = log.trace("k0").orElseThrow();
        // A trace has at most 1,000 hops.
        assertThat(trace.hops()).hasSize(1_000);
        assertThat(trace.complete()).isFalse();
    }

    @Test
    void futureDatedKanbanAreListedOnlyOnRequest() {
        long now = Micros.now(Clock.systemUTC()) - Entries.START;
        // "ahead" is dated 9 hours in the future.
        write(trail("ahead", "f", now + 9 * 3_600_000_000L), trail("newest", "g", now));
        assertThat(search(Map.of("limit", List.of("1")))).containsExactly("newest");
        assertThat(search(Map.of("flow", List.of("f")))).containsExactly("ahead");
        assertThat(search(Map.of("to", List.of("2999-01-01T00:00:00Z")))).containsExactly("ahead", "newest");
    }

    @Test
    void pageReportsTheTimeOfTheOldestKanbanInTheLog() {
        assertThat(log.find(Map.of()).oldest()).isNull();
        write(trail("packed", "f", 1_000));
        // The flush packs the first kanban into a bucket, a document that holds many. The second is stored singly.
        store.flush();
        write(trail("single", "g", 2_000));
        assertThat(log.find(Map.of("flow", List.of("g"))).oldest()).isEqualTo("2026-01-01T00:00:00.001000Z");
    }

    @Test
    void findsTextInMetadataAndIdsIgnoringCaseAcrossPages() {
        List<Document> documents = new ArrayList<>();
        for (int i = 0; i < 1_200; i++) {
            Map<String, Object> metadata =
                    i % 400 == 0 ? Map.of("found", List.of(Map.of("Label", "Größe " + i))) : Map.of();
            documents.add(Entries.document(trail("k" + i, "f", i), metadata));
        }
        Documents.write(store, documents);
        // The limit applies to each page, and search() reads all pages.
        assertThat(search(Map.of("text", List.of("GRÖßE"), "limit", List.of("2"))))
                .containsExactly("k800", "k400", "k0");
        assertThat(search(Map.of("text", List.of("label")))).hasSize(3);
        assertThat(search(Map.of("text", List.of("K1199")))).containsExactly("k1199");
        // Every kanban has the routing key "default".
        assertThat(search(Map.of("key", List.of("default"), "text", List.of("größe 400"))))
                .containsExactly("k400");
        assertThat(search(Map.of("key", List.of("other")))).isEmpty();
    }

    @Test
    void excludesReceiptsInsideAndOutsideOfBuckets() {
        // A receipt is an entry without a routing key. All but the first entry of each write are receipts. The store
        // packs up to 500 entries into a bucket, so 600 entries fill one, and 2 do not.
        for (int count : List.of(600, 2)) {
            List<Document> documents = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Document document = Entries.document(trail(count + "-" + i, "f", 1_000 - count + i / 2), Map.of());
                if (i > 0) {
                    document.remove(KanbanFields.KEY);
                }
                documents.add(document);
            }
            Documents.write(store, documents);
        }

        assertThat(search(Map.of("receipts", List.of("false")))).containsExactly("2-0", "600-0");
    }

    /** Reads all pages, because on a busy machine a page may end before it is full. */
    private List<String> search(Map<String, List<String>> parameters) {
        List<String> ids = new ArrayList<>();
        Map<String, List<String>> next = new HashMap<>(parameters);
        while (true) {
            KanbanView.Page page = log.find(next);
            page.kanban().forEach(kanban -> ids.add(kanban.id()));
            assertThat(page.kanban()).hasSizeLessThanOrEqualTo(100);
            assertThat(page.complete()).isEqualTo(page.next() == null).isEqualTo(page.reached() == null);
            if (page.next() == null) {
                return ids;
            }
            next.put("next", List.of(page.next()));
        }
    }

    private List<String> idsInTrace(String flow) {
        return log.trace(flow).orElseThrow().hops().stream().map(Trace.Hop::id).toList();
    }

    private static Trail trail(String id, String flow, long sent, String... parents) {
        return Entries.trail(id, flow, "s", sent, parents);
    }

    private static long at(long micros) {
        return Entries.START + micros;
    }

    private void write(Trail... trails) {
        List<Document> documents = new ArrayList<>();
        for (Trail trail : trails) {
            documents.add(Entries.document(trail, Map.of()));
        }
        Documents.write(store, documents);
    }
}
