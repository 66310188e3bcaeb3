package io.aion.replicator.erase;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.replicator.Entries;
import io.aion.replicator.StoredBatches;
import io.aion.replicator.Stores;
import io.aion.replicator.store.Documents;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.StoredKanban;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.LogCalls;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.OnServers;
import io.aion.testing.TestMongo;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the erasure of personal data from the log of kanban (messages), on the embedded store, and on FerretDB or
 * MongoDB if one is available. An erasure, here "e1", finds kanban and marks them. The last argument of a
 * {@code MarkRequest} says whether to remove them too; it is false while their files still exist.
 */
@OnMongoDb
@OnServers
@Tag("more")
class LogErasureTest {

    private static final String ID_WITH_SPECIAL_CHARACTERS = "Jane \"$JJ\" *O'Neil";
    private static final Instant CUTOFF = Instant.parse("2026-01-02T00:00:00Z");
    private static final Clock CLOCK_AT_CUTOFF = Clock.fixed(CUTOFF, ZoneOffset.UTC);

    private static void onEachStore(Consumer<KanbanStore> test) {
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
                KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()))) {
            test.accept(store);
        }
        try (KanbanStore store = Stores.open(Stores.newDatabase(TestMongo.get().url()))) {
            test.accept(store);
        }
    }

    /** Creates a kanban in a flow (a trace). Its sender is "camera", or "door" in the flow "f3". */
    private static Document kanban(String id, String flow, int micros, Map<String, ?> metadata, String... parents) {
        return Entries.document(
                Entries.trail(id, flow, flow.equals("f3") ? "door" : "camera", micros, parents), metadata);
    }

    /** Matches kanban that have this ID in the metadata field {@code person.id} or {@code names}. */
    private static ErasureCriteria person(String id) {
        return new ErasureCriteria(Person.of("key", id, List.of("person.id", "names")), null, CUTOFF, List.of(), false);
    }

    private static ErasureCriteria cameraBetween(long from, long to) {
        return new ErasureCriteria(
                null, new ServiceTimeRange("camera", instantAt(from), instantAt(to)), CUTOFF, List.of(), false);
    }

    private static Instant instantAt(long micros) {
        return Instant.EPOCH.plus(Entries.START + micros, ChronoUnit.MICROS);
    }

    private static List<Ref> findAll(LogErasure erasure, ErasureCriteria wanted) {
        List<Ref> found = new ArrayList<>();
        String next = "";
        do {
            LogCalls.SearchResponse answer = erasure.find(new LogCalls.SearchRequest("e1", wanted, next));
            answer.kanban().forEach(one -> found.add(new Ref(one.id(), one.flow())));
            next = answer.next();
        } while (!next.isEmpty());
        return found;
    }

    private static List<String> ids(List<Ref> refs) {
        return refs.stream().map(Ref::id).sorted().distinct().toList();
    }

    private static List<String> remainingIds(KanbanStore store) {
        return store.find(LogSelection.ALL, 1_000).kanban().stream()
                .map(StoredKanban::id)
                .sorted()
                .toList();
    }

    /**
     * Writes seven kanban. "b" names the person, "c" derives from "b", and "h" from "c" and "e". "a" is the parent of
     * "b" and "d". "g" names the person 4711, and is the only one that "camera" did not send.
     */
    private static void writeSampleLog(KanbanStore store) {
        store.prepare();
        Documents.write(
                store,
                List.of(
                        kanban("a", "a", 1, Map.of("frame", 1)),
                        kanban("b", "a", 2, Map.of("person", Map.of("id", ID_WITH_SPECIAL_CHARACTERS)), "a"),
                        kanban("c", "a", 3, Map.of("count", 1), "b")));
        // The flush packs these kanban into one document (a bucket). The remaining kanban are stored singly.
        store.flush();
        Documents.write(
                store,
                List.of(
                        kanban("d", "a", 3, Map.of("other", 1), "a"),
                        kanban("e", "f2", 4, Map.of("person", Map.of("id", "somebody else"))),
                        kanban("g", "f3", 5, Map.of("names", List.of("x", 4711L))),
                        kanban("h", "f2", 6, Map.of("joined", 1), "e", "c")));
    }

    @Test
    void erasingAPersonAlsoErasesDerivedKanban() {
        onEachStore(store -> {
            writeSampleLog(store);
            LogErasure erasure = new LogErasure(store, CLOCK_AT_CUTOFF);
            List<Ref> toErase = findAll(erasure, person(ID_WITH_SPECIAL_CHARACTERS));
            assertThat(ids(toErase))
                    .as("b and its descendants, but not its parent a")
                    .containsExactly("b", "c", "h");
            assertThat(ids(findAll(erasure, person("4711")))).containsExactly("g");
            // JSON syntax in an ID is harmless.
            assertThat(findAll(erasure, person("x\"}"))).isEmpty();
            assertThat(erasure.markErased(new LogCalls.MarkRequest("e1", toErase, true)))
                    .isEqualTo(3);
            assertThat(remainingIds(store)).containsExactly("a", "d", "e", "g");
            assertThat(erasure.markErased(new LogCalls.MarkRequest("e1", toErase, true)))
                    .isZero();
        });
    }

    @Test
    void personIsErasedFromALogInTheBatchFormatOfAnEarlierRelease() throws IOException {
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
                KanbanStore store = StoredBatches.open(embedded.url())) {
            LogErasure erasure = new LogErasure(store, CLOCK_AT_CUTOFF);
            // StoredBatches loads a log that the earlier release wrote: 80 flows of 3 kanban, one flow per operator.
            List<Ref> flow = findAll(erasure, person("operator 47"));

            assertThat(erasure.markErased(new LogCalls.MarkRequest("e1", flow, true)))
                    .isEqualTo(3);
            assertThat(remainingIds(store)).hasSize(237).doesNotContainAnyElementsOf(ids(flow));
            assertThat(findAll(erasure, person("operator 47"))).isEmpty();
            assertThat(ids(findAll(erasure, person("operator 48")))).hasSize(3);
        }
    }

    @Test
    void lateCopiesAndDescendantsOfErasedKanbanAreFound() {
        onEachStore(store -> {
            writeSampleLog(store);
            LogErasure erasure = new LogErasure(store, CLOCK_AT_CUTOFF);
            erasure.markErased(
                    new LogCalls.MarkRequest("e1", findAll(erasure, person(ID_WITH_SPECIAL_CHARACTERS)), true));
            Document again = kanban("b", "a", 2, Map.of("person", Map.of("id", ID_WITH_SPECIAL_CHARACTERS)), "a");
            Documents.write(store, List.of(again, kanban("late", "a", 90, Map.of("crop", 1), "c")));
            // Without criteria, a search finds only the copies and descendants of kanban that the erasure has marked.
            ErasureCriteria noCriteria = new ErasureCriteria(null, null, CUTOFF, List.of(), false);
            List<Ref> late = findAll(erasure, noCriteria);
            assertThat(ids(late)).containsExactly("b", "late");
            // The marks last as long as their erasure is in the list of open ones.
            erasure.deleteRecordsExcept(List.of("e1"));
            assertThat(findAll(erasure, noCriteria)).hasSameSizeAs(late);
            erasure.deleteRecordsExcept(List.of("another"));
            assertThat(findAll(erasure, noCriteria)).isEmpty();
        });
    }

    /** Otherwise, AION would not know which files to delete once the kanban has been handled. */
    @Test
    void retentionKeepsKanbanWhoseFilesStillAwaitErasure() {
        onEachStore(store -> {
            writeSampleLog(store);
            LogErasure erasure = new LogErasure(store, CLOCK_AT_CUTOFF);
            List<Ref> toErase = findAll(erasure, person(ID_WITH_SPECIAL_CHARACTERS));
            erasure.markErased(new LogCalls.MarkRequest("e1", toErase, false));
            // Only the unmarked kanban are removed: first a, d and e, and then g.
            assertThat(erasure.removeSpan(new ServiceTimeRange("camera", Instant.EPOCH, instantAt(100))))
                    .isEqualTo(3);
            assertThat(store.removeOldest(LogSelection.ALL, 100)).isEqualTo(1);
            assertThat(remainingIds(store)).containsExactly("b", "c", "h");
            assertThat(ids(findAll(erasure, new ErasureCriteria(null, null, CUTOFF, List.of(), false))))
                    .containsExactly("b", "c", "h");
            // The three stay protected when the erasure has many more marks.
            List<Ref> many = IntStream.range(0, 600)
                    .mapToObj(i -> new Ref("many" + i, "f"))
                    .toList();
            erasure.markErased(new LogCalls.MarkRequest("e1", many, false));
            assertThat(store.removeOldest(LogSelection.ALL, 100)).isZero();
            // Removes one of the three, and forgets the marks of the other two.
            erasure.markErased(new LogCalls.MarkRequest("e1", toErase.subList(0, 1), true));
            erasure.deleteRecordsExcept(List.of("another"));
            assertThat(store.removeOldest(LogSelection.ALL, 100)).isEqualTo(2);
        });
    }

    @Test
    void erasesAMicroservicesKanbanInATimeRange() {
        onEachStore(store -> {
            writeSampleLog(store);
            List<Document> many = new ArrayList<>();
            for (int i = 0; i < 1_200; i++) {
                many.add(kanban("m" + i, "m" + i, 1_000 + i, Map.of()));
            }
            Documents.write(store, many);
            LogErasure erasure = new LogErasure(store, CLOCK_AT_CUTOFF);
            // Only "e" is in the range of microseconds, and "h" derives from it.
            assertThat(ids(findAll(erasure, cameraBetween(4, 5)))).containsExactly("e", "h");
            assertThat(ids(findAll(erasure, cameraBetween(1_000, 3_000)))).hasSize(1_200);
            // The camera's 6 sample kanban, and m0 to m1099.
            assertThat(erasure.removeSpan(new ServiceTimeRange("camera", Instant.EPOCH, instantAt(2_100))))
                    .isEqualTo(6 + 1_100);
            assertThat(remainingIds(store)).contains("g", "m1150").doesNotContain("a", "m1");
        });
    }

    /** The embedded store cannot return all these kanban in one response. */
    @Test
    void largeKanbanAreSearchedInPages() {
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
                KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()))) {
            store.prepare();
            String text = "x".repeat(900_000);
            for (int i = 0; i < 19; i++) {
                Documents.write(
                        store, List.of(kanban("k" + i, "k" + i, i / 5, Map.of("names", List.of(i), "text", text))));
            }
            store.flush();
            // A much later kanban that matches neither search.
            Documents.write(
                    store,
                    List.of(Entries.document(Entries.trail("later", "later", "door", 200_000_000_000L), Map.of())));
            LogErasure erasure = new LogErasure(store, CLOCK_AT_CUTOFF);
            assertThat(ids(findAll(erasure, person("7")))).containsExactly("k7");
            assertThat(ids(findAll(erasure, cameraBetween(0, 100)))).hasSize(19);
        }
    }

    /** Otherwise, the erasure would finish while some of its kanban remain. */
    @Test
    void responseSaysWhenMoreKanbanRemain() {
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
                KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()))) {
            store.prepare();
            // 19 descendants of the erased kanban "frame" are too large for one response.
            String text = "x".repeat(900_000);
            for (int i = 0; i < 19; i++) {
                Documents.write(store, List.of(kanban("k" + i, "f", i, Map.of("text", text), "frame")));
            }
            LogErasure erasure = new LogErasure(store, CLOCK_AT_CUTOFF);
            erasure.markErased(new LogCalls.MarkRequest("e1", List.of(new Ref("frame", "f")), true));
            LogCalls.SearchRequest question =
                    new LogCalls.SearchRequest("e1", new ErasureCriteria(null, null, CUTOFF, List.of(), false), "");
            int answers = 0;
            for (LogCalls.SearchResponse answer = erasure.find(question); ; answer = erasure.find(question)) {
                answers++;
                erasure.markErased(new LogCalls.MarkRequest(
                        "e1", answer.kanban().stream().map(LogCalls.Item::ref).toList(), true));
                if (!answer.more()) {
                    break;
                }
            }
            assertThat(answers).isGreaterThan(1);
            assertThat(remainingIds(store)).isEmpty();
        }
    }

    @Test
    void personIsAlsoFoundInKanbanFromAClockThatWasAhead() {
        onEachStore(store -> {
            store.prepare();
            // Seconds from the cutoff. A kanban more than an hour after it must come from a wrong clock.
            Map.of("before", -600L, "soon after", 600L, "ahead", 9 * 3_600L).forEach((id, seconds) -> {
                long sent = ChronoUnit.MICROS.between(instantAt(0), CUTOFF.plusSeconds(seconds));
                Documents.write(
                        store, List.of(Entries.document(Entries.trail(id, id, "camera", sent), Map.of("names", 4711))));
            });
            LogErasure erasure = new LogErasure(store, CLOCK_AT_CUTOFF);
            // "soon after" is new data from after the request, so it stays.
            assertThat(ids(findAll(erasure, person("4711")))).containsExactly("ahead", "before");
            assertThat(erasure.find(new LogCalls.SearchRequest("e1", person("4711"), ""))
                            .kanban())
                    .as("without a dataPath, files are in the folder of the sending instance")
                    .extracting(LogCalls.Item::dataPath)
                    .containsOnly("camera_1");
        });
    }
}
