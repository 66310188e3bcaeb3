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

/** Tests erasure on the embedded store, and on FerretDB or MongoDB if one is available. */
@OnMongoDb
@OnServers
@Tag("more")
class LogErasureTest {

    private static final String ID_WITH_SPECIAL_CHARACTERS = "Jane \"$JJ\" *O'Neil";
    private static final Instant END = Instant.parse("2026-01-02T00:00:00Z");
    private static final Clock AT_END = Clock.fixed(END, ZoneOffset.UTC);

    private static void onEachStore(Consumer<KanbanStore> test) {
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
                KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()))) {
            test.accept(store);
        }
        try (KanbanStore store = Stores.open(Stores.newDatabase(TestMongo.get().url()))) {
            test.accept(store);
        }
    }

    private static Document kanban(String id, String flow, int at, Map<String, ?> metadata, String... parents) {
        return Entries.document(Entries.trail(id, flow, flow.equals("f3") ? "door" : "camera", at, parents), metadata);
    }

    private static ErasureCriteria person(String id) {
        return new ErasureCriteria(Person.of("key", id, List.of("person.id", "names")), null, END, List.of(), false);
    }

    private static ErasureCriteria span(long from, long to) {
        return new ErasureCriteria(null, new ServiceTimeRange("camera", at(from), at(to)), END, List.of(), false);
    }

    private static Instant at(long micros) {
        return Instant.EPOCH.plus(Entries.START + micros, ChronoUnit.MICROS);
    }

    private static List<Ref> found(LogErasure erasure, ErasureCriteria wanted) {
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

    private static void write(KanbanStore store) {
        store.prepare();
        Documents.write(
                store,
                List.of(
                        kanban("a", "a", 1, Map.of("frame", 1)),
                        kanban("b", "a", 2, Map.of("person", Map.of("id", ID_WITH_SPECIAL_CHARACTERS)), "a"),
                        kanban("c", "a", 3, Map.of("count", 1), "b")));
        // The flush moves the first kanban into a bucket. The remaining kanban stay outside of buckets.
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
            write(store);
            LogErasure erasure = new LogErasure(store, AT_END);
            List<Ref> toErase = found(erasure, person(ID_WITH_SPECIAL_CHARACTERS));
            assertThat(ids(toErase)).as("not the frame before").containsExactly("b", "c", "h");
            assertThat(ids(found(erasure, person("4711")))).containsExactly("g");
            assertThat(found(erasure, person("x\"}"))).isEmpty();
            assertThat(erasure.markErased(new LogCalls.MarkRequest("e1", toErase, true)))
                    .isEqualTo(3);
            assertThat(remainingIds(store)).containsExactly("a", "d", "e", "g");
            assertThat(erasure.markErased(new LogCalls.MarkRequest("e1", toErase, true)))
                    .isZero();
        });
    }

    @Test
    void personIsErasedFromTheWholeBatchesOfRelease33a86859() throws IOException {
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
                KanbanStore store = StoredBatches.open(embedded.url())) {
            LogErasure erasure = new LogErasure(store, AT_END);
            List<Ref> flow = found(erasure, person("operator 47"));

            assertThat(erasure.markErased(new LogCalls.MarkRequest("e1", flow, true)))
                    .isEqualTo(3);
            assertThat(remainingIds(store)).hasSize(237).doesNotContainAnyElementsOf(ids(flow));
            assertThat(found(erasure, person("operator 47"))).isEmpty();
            assertThat(ids(found(erasure, person("operator 48")))).hasSize(3);
        }
    }

    @Test
    void lateCopiesAndDescendantsOfErasedKanbanAreFound() {
        onEachStore(store -> {
            write(store);
            LogErasure erasure = new LogErasure(store, AT_END);
            erasure.markErased(
                    new LogCalls.MarkRequest("e1", found(erasure, person(ID_WITH_SPECIAL_CHARACTERS)), true));
            Document again = kanban("b", "a", 2, Map.of("person", Map.of("id", ID_WITH_SPECIAL_CHARACTERS)), "a");
            Documents.write(store, List.of(again, kanban("late", "a", 90, Map.of("crop", 1), "c")));
            ErasureCriteria noCriteria = new ErasureCriteria(null, null, END, List.of(), false);
            List<Ref> late = found(erasure, noCriteria);
            assertThat(ids(late)).containsExactly("b", "late");
            erasure.deleteRecordsExcept(List.of("e1"));
            assertThat(found(erasure, noCriteria)).hasSameSizeAs(late);
            erasure.deleteRecordsExcept(List.of("another"));
            assertThat(found(erasure, noCriteria)).isEmpty();
        });
    }

    /** Otherwise, AION would not know which files to delete once the kanban has been handled. */
    @Test
    void retentionKeepsKanbanWhoseFilesStillAwaitErasure() {
        onEachStore(store -> {
            write(store);
            LogErasure erasure = new LogErasure(store, AT_END);
            List<Ref> toErase = found(erasure, person(ID_WITH_SPECIAL_CHARACTERS));
            erasure.markErased(new LogCalls.MarkRequest("e1", toErase, false));
            assertThat(erasure.removeSpan(new ServiceTimeRange("camera", Instant.EPOCH, at(100))))
                    .isEqualTo(3);
            assertThat(store.removeOldest(LogSelection.ALL, 100)).isEqualTo(1);
            assertThat(remainingIds(store)).containsExactly("b", "c", "h");
            assertThat(ids(found(erasure, new ErasureCriteria(null, null, END, List.of(), false))))
                    .containsExactly("b", "c", "h");
            List<Ref> many = IntStream.range(0, 600)
                    .mapToObj(i -> new Ref("many" + i, "f"))
                    .toList();
            erasure.markErased(new LogCalls.MarkRequest("e1", many, false));
            assertThat(store.removeOldest(LogSelection.ALL, 100)).isZero();
            erasure.markErased(new LogCalls.MarkRequest("e1", toErase.subList(0, 1), true));
            erasure.deleteRecordsExcept(List.of("another"));
            assertThat(store.removeOldest(LogSelection.ALL, 100)).isEqualTo(2);
        });
    }

    @Test
    void erasesAMicroservicesKanbanInATimeRange() {
        onEachStore(store -> {
            write(store);
            List<Document> many = new ArrayList<>();
            for (int i = 0; i < 1_200; i++) {
                many.add(kanban("m" + i, "m" + i, 1_000 + i, Map.of()));
            }
            Documents.write(store, many);
            LogErasure erasure = new LogErasure(store, AT_END);
            assertThat(ids(found(erasure, span(4, 5)))).containsExactly("e", "h");
            assertThat(ids(found(erasure, span(1_000, 3_000)))).hasSize(1_200);
            assertThat(erasure.removeSpan(new ServiceTimeRange("camera", Instant.EPOCH, at(2_100))))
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
            Documents.write(
                    store,
                    List.of(Entries.document(Entries.trail("later", "later", "door", 200_000_000_000L), Map.of())));
            LogErasure erasure = new LogErasure(store, AT_END);
            assertThat(ids(found(erasure, person("7")))).containsExactly("k7");
            assertThat(ids(found(erasure, span(0, 100)))).hasSize(19);
        }
    }

    /** Otherwise, the erasure would finish while some of its kanban remain. */
    @Test
    void responseSaysWhenMoreKanbanRemain() {
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
                KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()))) {
            store.prepare();
            String text = "x".repeat(900_000);
            for (int i = 0; i < 19; i++) {
                Documents.write(store, List.of(kanban("k" + i, "f", i, Map.of("text", text), "frame")));
            }
            LogErasure erasure = new LogErasure(store, AT_END);
            erasure.markErased(new LogCalls.MarkRequest("e1", List.of(new Ref("frame", "f")), true));
            LogCalls.SearchRequest question =
                    new LogCalls.SearchRequest("e1", new ErasureCriteria(null, null, END, List.of(), false), "");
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
            Map.of("before", -600L, "soon after", 600L, "ahead", 9 * 3_600L).forEach((id, seconds) -> {
                long sent = ChronoUnit.MICROS.between(at(0), END.plusSeconds(seconds));
                Documents.write(
                        store, List.of(Entries.document(Entries.trail(id, id, "camera", sent), Map.of("names", 4711))));
            });
            LogErasure erasure = new LogErasure(store, AT_END);
            assertThat(ids(found(erasure, person("4711")))).containsExactly("ahead", "before");
            assertThat(erasure.find(new LogCalls.SearchRequest("e1", person("4711"), ""))
                            .kanban())
                    .as("names of files count from the folder of the instance")
                    .extracting(LogCalls.Item::dataPath)
                    .containsOnly("camera_1");
        });
    }
}
