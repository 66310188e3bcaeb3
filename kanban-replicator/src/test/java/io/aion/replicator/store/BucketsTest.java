package io.aion.replicator.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.message.Micros;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.Seeds;
import io.aion.testing.TestMongo;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A log in buckets answers as one of single documents does, where the database itself tests each condition. */
@OnMongoDb
class BucketsTest {

    private static final long SECOND = 1_000_000;

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final String url = Stores.newDatabase(TestMongo.insteadOf(embedded.url()));
    private final KanbanStore packed = Stores.open(url);
    private final KanbanStore single = Stores.open(Stores.newDatabase(TestMongo.insteadOf(embedded.url())));
    private final MongoClient client = MongoClients.create(url);
    private final MongoDatabase database = client.getDatabase(requireNonNull(new ConnectionString(url).getDatabase()));

    @BeforeEach
    void prepare() {
        packed.prepare();
        single.prepare();
    }

    @AfterEach
    void close() {
        client.close();
        packed.close();
        single.close();
        embedded.close();
    }

    @Test
    void everyQuestionHasTheSameAnswerAlsoAfterRemovals() {
        Seeds.once(random -> {
            List<Document> all = log(random, 900);
            writeSingly(single, all);
            for (int from = 0; from < all.size(); ) {
                int to = Math.min(all.size(), from + 1 + random.nextInt(128));
                // Some come twice.
                assertThat(packed.write(all.subList(Math.max(0, from - 5), to)).added())
                        .isEqualTo(to - from);
                packed.pack(random.nextInt(200));
                from = to;
            }
            assertSameAnswers(random, all);

            List<Ref> erased = random.ints(40, 0, all.size())
                    .mapToObj(i -> ref(all.get(i)))
                    .toList();
            assertSame(store -> store.known(erased));
            assertSame(store -> store.remove(erased));
            long middle = all.get(400).getLong(Fields.AT);
            assertSame(store ->
                    store.removeOldest(Selection.ALL.ofServices(Set.of("s1")).before(middle), 1_000));
            assertSameAnswers(random, all);
            assertSame(store -> store.removeOldest(Selection.ALL, 1_000));
            assertThat(packed.extent().kanban()).isZero();
            assertThat(buckets().countDocuments()).isZero();
        });
    }

    @Test
    void theLogOfAnEarlierAionIsPackedWholeAndTakesLessRoom() {
        List<Document> all = log(new Random(1), 1_200);
        database.getCollection("kanban").insertMany(all);
        List<StoredKanban> before = pages(packed, Selection.ALL, 1_000);
        long bytes = packed.extent().bytes();

        assertThat(List.of(packed.pack(0), packed.pack(0), packed.pack(0), packed.pack(0)))
                .containsExactly(true, true, true, false);
        assertThat(pages(packed, Selection.ALL, 1_000)).hasSize(1_200).isEqualTo(before);
        assertThat(packed.extent().bytes()).isLessThan(bytes / 3);
        try (KanbanStore restarted = Stores.open(url)) {
            assertThat(restarted.extent()).isEqualTo(packed.extent());
        }
    }

    @Test
    void aCrashBetweenAHeaderAndItsKanbanLosesNone() {
        List<Document> all = log(new Random(2), 100);
        packed.write(all);
        buckets().deleteMany(new Document());

        assertThat(packed.find(Selection.ALL, 10).kanban()).isEmpty();
        assertThat(packed.write(all).added()).isEqualTo(100);
        assertThat(packed.extent().kanban()).isEqualTo(100);
    }

    @Test
    void aCrashWhilePackingShowsNoKanbanTwiceAndAnErasureTakesBothCopies() {
        List<Document> all = log(new Random(3), 100);
        packed.write(all);
        database.getCollection("kanban").insertMany(all);

        assertThat(pages(packed, Selection.ALL, 30)).hasSize(100);
        packed.remove(List.of(ref(all.getFirst())));
        assertThat(packed.byId(List.of(ref(all.getFirst()).id())).kanban()).isEmpty();
        packed.pack(0);
        assertThat(packed.extent().kanban()).isEqualTo(99);
    }

    @Test
    void aDamagedBucketStopsNeitherSearchesNorRetention() {
        packed.write(log(new Random(4), 100));
        for (Document bucket : buckets().find().into(new ArrayList<>())) {
            buckets().replaceOne(Filters.eq(bucket.get("_id")), new Document("zlib", new byte[] {1, 2, 3}));
        }
        assertThat(packed.find(Selection.ALL, 10).kanban()).isEmpty();
        packed.removeOldest(Selection.ALL, 10);
        assertThat(packed.extent().kanban()).isZero();
    }

    /** With the query that the manual gives for Mongo Express. */
    @Test
    void onMongoDbAPersonFindsAKanbanInItsBucket() {
        assumeTrue(database.runCommand(new Document("collStats", "kanban")).containsKey("wiredTiger"));
        List<Document> all = log(new Random(5), 100);
        packed.write(all);
        Document found =
                buckets().find(Filters.eq("kanban._id", all.get(7).get("_id"))).first();
        assertThat(requireNonNull(found).getList("kanban", Document.class)).contains(all.get(7));
    }

    private void assertSameAnswers(Random random, List<Document> all) {
        assertSame(store -> store.extent().kanban());
        Document one = all.get(random.nextInt(all.size()));
        Selection any = Selection.ALL;
        List<Selection> selections = List.of(
                any,
                any.ofFlow(one.getString(Fields.FLOW)),
                any.ofServices(Set.of("s1")).since(one.getLong(Fields.AT)),
                any.ofServices(Set.of("s0", "s2")).before(one.getLong(Fields.AT)),
                where("value", "1", 1L),
                where("value", 9_007_199_254_740_992L),
                where("value.deep", true),
                where("value.0", 0L),
                any.with(new MetadataCondition("value", Arrays.asList("null", null))));
        for (Selection selection : selections) {
            int limit = 20 + random.nextInt(200);
            assertSame(store -> pages(store, selection, limit));
        }
        List<Ref> refs =
                random.ints(30, 0, all.size()).mapToObj(i -> ref(all.get(i))).toList();
        List<String> ids = refs.stream().map(Ref::id).toList();
        List<String> flows = refs.stream().map(Ref::flow).toList();
        assertSame(store -> sorted(store.byId(ids)));
        assertSame(store -> sorted(store.byRef(refs)));
        assertSame(store -> sorted(store.ofFlows(flows, 1_000)));
        assertSame(store -> sorted(store.linkedTo(ids, 1_000)));
        assertSame(store -> sorted(store.childrenOf(ids, flows, 1_000)));
        assertSame(store -> store.ofFlows(flows, 5).complete());
    }

    private <T> void assertSame(Function<KanbanStore, T> question) {
        assertThat(question.apply(packed)).isEqualTo(question.apply(single));
    }

    /** Flows that overlap and join, with ids of AION and of others, equal times, and a clock that jumps. */
    private static List<Document> log(Random random, int count) {
        List<Object> values = List.of(
                1L,
                1.0,
                "1",
                2.5,
                9_007_199_254_740_992L,
                9_007_199_254_740_993L,
                List.of(0L, 1L),
                Map.of("deep", true),
                List.of(Map.of("deep", true), Map.of("deep", false)));
        List<Trail> trails = new ArrayList<>();
        List<Document> documents = new ArrayList<>();
        long sent = 0;
        for (int i = 0; i < count; i++) {
            sent += random.nextInt(100) == 0 ? random.nextInt(-70, 100) * SECOND : random.nextInt(3) * SECOND / 20;
            String service = "s" + random.nextInt(3);
            Trail trail;
            if (i < 20 || random.nextInt(3) == 0) {
                Clock clock = Clock.fixed(Micros.toInstant(Entries.START + sent), ZoneOffset.UTC);
                String id = random.nextInt(4) == 0 ? "order " + i : KanbanId.first(clock);
                trail = Entries.trail(id, id, service, sent);
            } else {
                Trail parent = trails.get(i - 1 - random.nextInt(20));
                String[] parents = random.nextInt(4) == 0
                        ? new String[] {
                            parent.id(), trails.get(random.nextInt(i)).id()
                        }
                        : new String[] {parent.id()};
                trail = Entries.trail(
                        KanbanId.derived(parent.id(), service, 1, i), parent.flow(), service, sent, parents);
            }
            trails.add(trail);
            Object value = values.get(random.nextInt(values.size()));
            documents.add(Entries.document(trail, random.nextInt(9) == 0 ? Map.of() : Map.of("value", value)));
        }
        return documents;
    }

    private static void writeSingly(KanbanStore store, List<Document> all) {
        for (int from = 0; from < all.size(); from += 50) {
            store.write(all.subList(from, Math.min(all.size(), from + 50)));
        }
    }

    private static List<StoredKanban> pages(KanbanStore store, Selection selection, int limit) {
        Found page = store.find(selection, limit);
        List<StoredKanban> all = new ArrayList<>(page.kanban());
        while (!page.complete()) {
            page = store.find(selection, PageCursor.of(all.getLast()), limit);
            all.addAll(page.kanban());
        }
        return all;
    }

    private static List<StoredKanban> sorted(Found found) {
        assertThat(found.complete()).isTrue();
        return found.kanban().stream()
                .sorted(Comparator.comparing(StoredKanban::id))
                .toList();
    }

    private static Selection where(String path, Object... values) {
        return Selection.ALL.with(new MetadataCondition(path, Arrays.asList(values)));
    }

    private static Ref ref(Document kanban) {
        return new Ref(kanban.getString(Fields.ID), kanban.getString(Fields.FLOW));
    }

    private MongoCollection<Document> buckets() {
        return database.getCollection("buckets");
    }
}
