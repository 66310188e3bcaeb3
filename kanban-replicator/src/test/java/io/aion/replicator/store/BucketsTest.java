package io.aion.replicator.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.LogPosition;
import io.aion.messaging.message.Micros;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.Seeds;
import io.aion.testing.TestMongo;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that a log of kanban (messages) gives the same results from buckets as from its write buffer in memory. A
 * flush packs the buffered kanban into buckets: documents with up to 500 kanban from one minute, each with a separate
 * header for the indexes. Earlier releases stored one document per kanban in the collection "kanban", which the store
 * converts.
 */
@OnMongoDb
class BucketsTest {

    private static final long SECOND = 1_000_000;

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final String url = Stores.newDatabase(TestMongo.insteadOf(embedded.url()));
    private final KanbanStore bucketed = Stores.open(url);
    private final KanbanStore inMemory = Stores.open(Stores.newDatabase(TestMongo.insteadOf(embedded.url())));
    private final MongoClient client = MongoClients.create(url);
    private final MongoDatabase database = client.getDatabase(requireNonNull(new ConnectionString(url).getDatabase()));

    @BeforeEach
    void prepare() {
        bucketed.prepare();
        inMemory.prepare();
    }

    @AfterEach
    void close() {
        client.close();
        bucketed.close();
        inMemory.close();
        embedded.close();
    }

    @Test
    @Tag("more")
    void everyQueryGivesTheSameResultBeforeAndAfterRemovals() {
        Seeds.once(random -> {
            List<Document> all = randomLog(random, 900);
            Documents.write(inMemory, all);
            for (int from = 0; from < all.size(); ) {
                int to = Math.min(all.size(), from + 1 + random.nextInt(128));
                // Some kanban are written twice.
                Documents.write(bucketed, all.subList(Math.max(0, from - 5), to));
                if (random.nextInt(4) > 0) {
                    bucketed.flush();
                }
                from = to;
            }
            assertSameAnswers(random, all);

            assertMetadataMatchAsInTheDatabase(all);
            // Three removals: 40 random kanban, the older kanban of the service "s1", and then all the rest.
            List<Ref> erased = random.ints(40, 0, all.size())
                    .mapToObj(i -> ref(all.get(i)))
                    .toList();
            assertSameInBothStores(store -> store.storedIds(erased));
            assertSameInBothStores(store -> store.remove(erased));
            long middle = all.get(400).getLong(KanbanFields.AT);
            assertSameInBothStores(store ->
                    store.removeOldest(LogSelection.ALL.ofServices(Set.of("s1")).before(middle), 1_000));
            assertSameAnswers(random, all);
            assertSameInBothStores(store -> store.removeOldest(LogSelection.ALL, 1_000));
            assertThat(bucketed.size().kanbanCount()).isZero();
            assertThat(buckets().countDocuments()).isZero();
        });
    }

    @Test
    void retentionSplitsABucketOnlyToStayWithinItsRemovalLimit() {
        for (int from = 0; from < 300; from += 100) {
            Entries.batch("s", from, from + 100)
                    .unpack()
                    .forEach(entry -> bucketed.write(KanbanDocument.of(entry, Entries.START)));
            bucketed.flush();
        }

        // There are three buckets of 100. The arguments are the number to remove, and the most that may be removed.
        assertThat(bucketed.removeOldest(LogSelection.ALL, 10, 250)).isEqualTo(100);
        assertThat(bucketed.removeOldest(LogSelection.ALL, 150, 150)).isEqualTo(150);
        assertThat(findAll(bucketed, LogSelection.ALL, 100)).hasSize(50).last().returns("k250", StoredKanban::id);
    }

    @Test
    void totalsStayExactWhenBucketsChangeWhileTheyAreBeingCounted() {
        writeAndFlush(
                IntStream.range(0, 600).mapToObj(i -> reading("k" + i, i * 100)).toList());
        try (StoreDatabase connection = StoreDatabase.connect(url, Duration.ofSeconds(30))) {
            var mongo = connection.template();
            var writer = new BucketWriter(
                    new BucketHeaders(mongo, Duration.ofSeconds(30)),
                    new BucketContents(mongo),
                    new LogSummaries(mongo));

            // The 600 readings are 100 s apart, so each has its own bucket. A call counts one page of 512 buckets, and
            // only a call that finds no more buckets returns the totals.
            assertThat(writer.countNextPage(true, 0)).isEmpty();
            writer.remove(Set.of("k0", "k1", "k599"), Set.of("k0", "k1", "k599"));
            writer.add(List.of(RawKanban.of(reading("early", 1)), RawKanban.of(reading("late", 70_000))));
            assertThat(writer.countNextPage(false, 0)).isEmpty();

            assertThat(writer.countNextPage(false, 0)).contains(bucketed.size());
            // 600 - 3 removed + 2 added
            assertThat(bucketed.size().kanbanCount()).isEqualTo(599);
        }
    }

    @Test
    void duplicateKanbanIsListedOnceWithItsFirstTime() {
        writeAndFlush(List.of(reading("a", 1)));
        Documents.write(bucketed, List.of(reading("a", 2)));

        assertThat(bucketed.find(LogSelection.ALL, 10).kanban())
                .extracting(StoredKanban::at)
                .containsExactly(Entries.START + SECOND);
    }

    @Test
    void quietDeviceCreatesOneBucketPerMinute() {
        // 12 readings, 11 s apart, each flushed on its own. They span 121 s.
        for (int i = 0; i < 12; i++) {
            writeAndFlush(List.of(reading("k" + i, i * 11)));
        }

        assertThat(buckets().countDocuments()).isEqualTo(2);
        assertThat(findAll(bucketed, LogSelection.ALL, 5)).hasSize(12);
        // A search by time still finds the first reading alone.
        assertThat(findAll(bucketed, LogSelection.ALL.before(Entries.START + 1), 5))
                .hasSize(1);
    }

    @Test
    void erasureStoresThePositionSoThatTheKanbanIsNotReadAgain() {
        Documents.write(bucketed, List.of(reading("a", 1)));
        // The position is the offset up to which RabbitMQ's stream has been read. It normally waits for a flush.
        bucketed.setPosition("log", new LogPosition(7, "a"));
        assertThat(bucketed.position("log")).isNull();

        assertThat(bucketed.remove(List.of(new Ref("a", "a")))).isOne();
        assertThat(database.getCollection("position").find())
                .containsExactly(new Document("_id", "log").append("offset", 7L).append("id", "a"));
    }

    @Test
    void aSearchDuringALongConversionIsRefusedRatherThanIncomplete() {
        database.getCollection("kanban").insertMany(randomLog(new Random(1), 600));
        // Duration.ZERO gives the search no time to wait for the conversion.
        try (KanbanStore withoutWait =
                new KanbanStore(StoreDatabase.connect(url, Duration.ofSeconds(30)), Duration.ZERO, 1 << 20)) {
            assertThatThrownBy(() -> withoutWait.find(LogSelection.ALL, 1)).isInstanceOf(LogConvertingException.class);
        }
        assertThat(bucketed.size().kanbanCount()).isEqualTo(600);
    }

    @Test
    void logOfAnEarlierReleaseIsConvertedCompletely() {
        List<Document> all = randomLog(new Random(1), 1_199);
        // This ID looks like a MongoDB ObjectId.
        all.add(reading("0123456789abcdef01234567", 1));
        database.getCollection("kanban").insertMany(all);
        Documents.write(inMemory, all);

        assertSameInBothStores(store -> findAll(store, LogSelection.ALL, 1_000));
        assertThat(database.getCollection("kanban").countDocuments()).isZero();
        try (KanbanStore restarted = Stores.open(url)) {
            assertThat(restarted.size()).isEqualTo(bucketed.size());
        }
    }

    @Test
    void kanbanAreStoredAgainAfterACrashThatLeftOnlyTheirBucketHeader() {
        List<Document> all = randomLog(new Random(2), 100);
        writeAndFlush(all);
        // The headers are in another collection, and remain.
        buckets().deleteMany(new Document());

        assertThat(bucketed.find(LogSelection.ALL, 10).kanban()).isEmpty();
        assertThat(writeAndFlush(all)).isEqualTo(100);
        assertThat(bucketed.size().kanbanCount()).isEqualTo(100);
    }

    @Test
    void crashDuringConversionShowsNoKanbanTwiceAndErasureRemovesBothCopies() {
        List<Document> all = randomLog(new Random(3), 100);
        writeAndFlush(all);
        // The crash left each kanban both in a bucket and in the old collection.
        database.getCollection("kanban").insertMany(all);

        assertThat(findAll(bucketed, LogSelection.ALL, 30)).hasSize(100);
        bucketed.remove(List.of(ref(all.getFirst())));
        assertThat(bucketed.findByIds(List.of(ref(all.getFirst()).id()), LogSelection.ALL)
                        .kanban())
                .isEmpty();

        assertThat(bucketed.size().kanbanCount()).isEqualTo(99);
    }

    @Test
    void aDamagedBucketStopsNeitherSearchesNorRetention() {
        writeAndFlush(randomLog(new Random(4), 100));
        for (Document bucket : buckets().find().into(new ArrayList<>())) {
            buckets().replaceOne(Filters.eq(bucket.get("_id")), new Document("zlib", new byte[] {1, 2, 3}));
        }
        assertThat(bucketed.find(LogSelection.ALL, 10).kanban()).isEmpty();
        bucketed.removeOldest(LogSelection.ALL, 10);
        assertThat(bucketed.size().kanbanCount()).isZero();
    }

    /** Uses the query that the manual gives for Mongo Express. */
    @Test
    void onMongoDbAPlainQueryFindsAKanbanInItsBucket() {
        assumeTrue(
                database.runCommand(new Document("collStats", "bucketHeaders")).containsKey("wiredTiger"));
        List<Document> all = randomLog(new Random(5), 100);
        writeAndFlush(all);
        Document found =
                buckets().find(Filters.eq("kanban._id", all.get(7).get("_id"))).first();
        assertThat(requireNonNull(found).getList("kanban", Document.class)).contains(all.get(7));
    }

    private void assertSameAnswers(Random random, List<Document> all) {
        assertSameInBothStores(store -> store.size().kanbanCount());
        Document one = all.get(random.nextInt(all.size()));
        LogSelection any = LogSelection.ALL;
        List<LogSelection> selections = List.of(
                any,
                any.ofFlow(one.getString(KanbanFields.FLOW)),
                any.ofServices(Set.of("s1")).since(one.getLong(KanbanFields.AT)),
                any.ofServices(Set.of("s0", "s2")).before(one.getLong(KanbanFields.AT)),
                metadataEquals("value", "1", 1L),
                // 2^53, which a double can't tell from 2^53 + 1.
                metadataEquals("value", 9_007_199_254_740_992L),
                metadataEquals("value.deep", true),
                metadataEquals("value.0", 0L),
                any.with(new MetadataCondition("value", Arrays.asList("null", null))));
        for (LogSelection selection : selections) {
            int limit = 20 + random.nextInt(200);
            assertSameInBothStores(store -> findAll(store, selection, limit));
        }
        List<Ref> refs =
                random.ints(30, 0, all.size()).mapToObj(i -> ref(all.get(i))).toList();
        List<String> ids = refs.stream().map(Ref::id).toList();
        List<String> flows = refs.stream().map(Ref::flow).toList();
        assertSameInBothStores(store -> sorted(store.findByIds(ids, LogSelection.ALL)));
        assertSameInBothStores(store -> sorted(store.findByRefs(refs)));
        assertSameInBothStores(store -> sorted(store.findByFlows(flows, 1_000)));
        assertSameInBothStores(store -> sorted(store.findLinkedTo(ids, 1_000)));
        assertSameInBothStores(store -> sorted(store.findChildren(ids, flows, 1_000)));
        assertSameInBothStores(store -> store.findByFlows(flows, 5).isComplete());
    }

    private void assertMetadataMatchAsInTheDatabase(List<Document> all) {
        MongoCollection<Document> plain = database.getCollection("plain");
        plain.insertMany(all);
        for (String path : List.of("value", "value.deep", "value.0")) {
            for (Object value : List.of("1", 0L, 1L, 9_007_199_254_740_992L, true)) {
                assertThat(findAll(bucketed, metadataEquals(path, value), 1_000))
                        .as("%s = %s", path, value)
                        .hasSize((int) plain.countDocuments(Filters.eq("metadata." + path, value)));
            }
        }
    }

    private <T> void assertSameInBothStores(Function<KanbanStore, T> query) {
        assertThat(query.apply(bucketed)).isEqualTo(query.apply(inMemory));
    }

    /** Generates flows that overlap and join, with AION's and foreign ids, equal times, and a clock that jumps. */
    private static List<Document> randomLog(Random random, int count) {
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
                String id = random.nextInt(4) == 0 ? "order " + i : KanbanId.newFlowId(clock);
                trail = Entries.trail(id, id, service, sent);
            } else {
                Trail parent = trails.get(i - 1 - random.nextInt(20));
                String[] parents = random.nextInt(4) == 0
                        ? new String[] {
                            parent.id(), trails.get(random.nextInt(i)).id()
                        }
                        : new String[] {parent.id()};
                trail = Entries.trail(
                        KanbanId.derive(parent.id(), service, 1, i), parent.flow(), service, sent, parents);
            }
            trails.add(trail);
            Object value = values.get(random.nextInt(values.size()));
            documents.add(Entries.document(trail, random.nextInt(9) == 0 ? Map.of() : Map.of("value", value)));
        }
        return documents;
    }

    /** Returns the number of kanban that were new. */
    private int writeAndFlush(List<Document> kanban) {
        Documents.write(bucketed, kanban);
        return bucketed.flush().added();
    }

    private static List<StoredKanban> findAll(KanbanStore store, LogSelection selection, int limit) {
        KanbanResult page = store.find(selection, limit);
        List<StoredKanban> all = new ArrayList<>(page.kanban());
        while (!page.isComplete()) {
            page = store.find(selection, PageCursor.of(all.getLast()), limit);
            all.addAll(page.kanban());
        }
        return all;
    }

    private static List<StoredKanban> sorted(KanbanResult found) {
        assertThat(found.isComplete()).isTrue();
        return found.kanban().stream()
                .sorted(Comparator.comparing(StoredKanban::id))
                .toList();
    }

    private static LogSelection metadataEquals(String path, Object... values) {
        return LogSelection.ALL.with(new MetadataCondition(path, Arrays.asList(values)));
    }

    private static Document reading(String id, int second) {
        return Entries.document(Entries.trail(id, id, "s", second * SECOND), Map.of());
    }

    private static Ref ref(Document kanban) {
        return new Ref(kanban.getString(KanbanFields.ID), kanban.getString(KanbanFields.FLOW));
    }

    private MongoCollection<Document> buckets() {
        return database.getCollection("buckets");
    }
}
