package io.aion.replicator.store;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ReplaceOptions;
import io.aion.log.Position;
import io.aion.messaging.message.Micros;
import io.aion.spring.erase.LogCalls.Ref;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;

/**
 * The log in MongoDB. Most kanban are in {@link Bucket}s, and the rest are {@link SingleKanban}. The collection {@code position} says
 * how far the stream is stored. A kanban is never changed, and one that is there already stays as it is.
 *
 * <p>Kanban move only from single documents into buckets. So each search reads the single ones first, and misses none that moves
 * meanwhile. All methods throw {@link MongoException} while the store is away.
 */
public final class KanbanStore implements AutoCloseable {

    static final String POSITION = "position";

    private static final int CONNECTIONS = 8;

    /** A write of so many kanban makes a bucket at once. Fewer would compress badly. */
    private static final int FOR_A_BUCKET = 64;

    private final StoreSettings settings;
    private final CollectionStats stats = new CollectionStats(SingleKanban.COLLECTION);
    private final MongoClient client;
    private final MongoDatabase database;
    private final MongoCollection<Document> position;
    private final SingleKanban singles;
    private final BucketHeaders headers;
    private final BucketContents contents;
    private final BucketSearch buckets;
    private final ErasedKanban erased;

    /** Also the lock of all changes: a kanban that is erased while it is packed would come back. */
    private final BucketWriter writer;

    public KanbanStore(StoreSettings settings) {
        ConnectionString url = new ConnectionString(settings.url());
        String name = url.getDatabase() == null ? "aion" : url.getDatabase();
        int millis = (int) settings.timeout().toMillis();
        this.settings = settings;
        this.client = MongoClients.create(MongoClientSettings.builder()
                .applyConnectionString(url)
                .applicationName("kanban-replicator")
                .applyToClusterSettings(cluster -> cluster.serverSelectionTimeout(millis, TimeUnit.MILLISECONDS))
                .applyToSocketSettings(socket -> socket.connectTimeout(millis, TimeUnit.MILLISECONDS)
                        .readTimeout(
                                (int) settings.queryTimeout().plusMillis(millis).toMillis(), TimeUnit.MILLISECONDS))
                .applyToConnectionPoolSettings(pool -> pool.maxSize(CONNECTIONS).addConnectionPoolListener(stats))
                .build());
        this.database = client.getDatabase(name);
        // A majority of replicas has the kanban before the position is written, so a new primary rolls back neither.
        // Each journal keeps both in order, so only the position has to wait for it.
        WriteConcern majority = WriteConcern.MAJORITY.withJournal(false);
        this.position = database.getCollection(POSITION).withWriteConcern(majority.withJournal(true));
        this.singles = new SingleKanban(database, majority, settings);
        this.headers = new BucketHeaders(database, majority, settings.queryTimeout());
        this.contents = new BucketContents(database, majority);
        this.buckets = new BucketSearch(headers, contents, settings.queryTimeout());
        this.writer = new BucketWriter(headers, contents);
        this.erased = new ErasedKanban(database);
    }

    /** Which kanban were erased. */
    public ErasedKanban erased() {
        return erased;
    }

    /** Makes the collections and indexes that are missing. */
    public void prepare() {
        singles.prepare();
        headers.prepare();
        if (stats.isWiredTiger(database)) {
            contents.prepareReadable();
        }
    }

    /** How far a stream is stored; {@code null} where nothing of it is. */
    public @Nullable Position position(String stream) {
        Document found = position.find(Filters.eq(stream)).first();
        return found == null ? null : new Position(number(found, "offset"), String.valueOf(found.get("id")));
    }

    /** Notes how far a stream is stored; on the disk when this returns. */
    public void position(String stream, Position reached) {
        position.replaceOne(
                Filters.eq(stream),
                new Document("_id", stream).append("offset", reached.offset()).append("id", reached.id()),
                new ReplaceOptions().upsert(true));
    }

    /** Adds the kanban that are not there yet. After an exception, any part of them may have been written. */
    public Written write(List<Document> documents) {
        List<RawKanban> all = RawKanban.of(documents);
        synchronized (writer) {
            if (all.size() >= FOR_A_BUCKET) {
                Set<String> single = singles.mayHaveAny(all)
                        ? singles.known(all.stream().map(RawKanban::id).toList())
                        : Set.of();
                int added = writer.add(all.stream()
                        .filter(kanban -> !single.contains(kanban.id()))
                        .toList());
                return new Written(added, all.size() - added, List.of());
            }
            Set<String> packed = writer.known(all);
            List<Integer> fresh = IntStream.range(0, all.size())
                    .filter(i -> !packed.contains(all.get(i).id()))
                    .boxed()
                    .toList();
            Written written = fresh.isEmpty()
                    ? new Written(0, 0, List.of())
                    : singles.write(fresh.stream().map(documents::get).toList());
            return new Written(
                    written.added(),
                    written.known() + all.size() - fresh.size(),
                    written.refused().stream()
                            .map(one -> new Refused(fresh.get(one.index()), one.reason()))
                            .toList());
        }
    }

    /**
     * Moves the oldest single kanban into buckets, as many as fit into one.
     *
     * @param leave so many single kanban may stay
     * @return false if there were no more than that
     */
    public boolean pack(int leave) {
        synchronized (writer) {
            if (number(stats.read(database), "count") <= leave) {
                return false;
            }
            List<RawKanban> oldest = singles.oldestForBucket();
            writer.add(oldest);
            return singles.remove(oldest.stream().map(RawKanban::id).toList()) > 0;
        }
    }

    /** The newest kanban that match, newest first. */
    public Found find(Selection selection, int limit) {
        return find(selection, PageCursor.NEWEST, limit);
    }

    /** The newest kanban before a place that match, newest first. Page by page it leaves none out, also while others go. */
    public Found find(Selection selection, PageCursor before, int limit) {
        NewestFirst page = new NewestFirst(limit, settings.queryBytes());
        page.add(singles.newest(selection, before, limit));
        buckets.newest(selection, before, page);
        return page.found();
    }

    /** Kanban of flows, in no order. */
    public Found ofFlows(Collection<String> flows, int limit) {
        Matches matches = singles(SingleKanban.oneOf(Fields.FLOW, flows), limit);
        buckets.ofFlows(Set.copyOf(flows), _ -> true, matches);
        return matches.found();
    }

    /** Kanban by their ids, in no order. For an old or unknown one it reads the headers of all buckets. */
    public Found byId(Collection<String> ids) {
        return byId(ids, Selection.ALL);
    }

    /** The same, but it looks only into the buckets of this selection. */
    public Found byId(Collection<String> ids, Selection likely) {
        Matches matches = singles(Filters.in(Fields.ID, ids), ids.size());
        buckets.byId(Set.copyOf(ids), likely, matches);
        return matches.found();
    }

    /** Kanban by their ids and flows, in no order. */
    public Found byRef(Collection<Ref> refs) {
        Matches matches = singles(Filters.in(Fields.ID, ids(refs)), refs.size());
        buckets.byId(ids(refs), flows(refs), matches);
        return matches.found();
    }

    /** The ids of those that are in the log. */
    public Set<String> known(Collection<Ref> refs) {
        return Stream.concat(singles.known(ids(refs)).stream(), buckets.known(ids(refs), flows(refs)).stream())
                .collect(Collectors.toSet());
    }

    /** Kanban of any flow that have one of these as a parent, but not as their first. */
    public Found linkedTo(Collection<String> ids, int limit) {
        Matches matches = singles(Filters.in(Fields.LINKS, ids), limit);
        buckets.linkedTo(Set.copyOf(ids), matches);
        return matches.found();
    }

    /** Kanban of these flows that have one of these as a parent. */
    public Found childrenOf(Collection<String> ids, Collection<String> flows, int limit) {
        Matches matches = singles(Filters.and(Filters.in(Fields.FLOW, flows), Filters.in(Fields.PARENTS, ids)), limit);
        Set<String> parents = Set.copyOf(ids);
        buckets.ofFlows(Set.copyOf(flows), kanban -> kanban.parents().stream().anyMatch(parents::contains), matches);
        return matches.found();
    }

    /** How many kanban there are, and their bytes: compressed for those in buckets. */
    public Extent extent() {
        synchronized (writer) {
            Document single = stats.read(database);
            Extent packed = writer.extent();
            return new Extent(number(single, "count") + packed.kanban(), number(single, "size") + packed.bytes());
        }
    }

    /** When the oldest kanban happened; empty if the log has none. */
    public Optional<Instant> begin() {
        return Stream.concat(
                        singles.oldest(Selection.ALL, Set.of(), 1).stream().map(PageCursor::at),
                        buckets.begin().stream())
                .min(Long::compare)
                .map(Micros::toInstant);
    }

    /** Removes these kanban, and returns how many were there. */
    public long remove(Collection<Ref> refs) {
        synchronized (writer) {
            return singles.remove(ids(refs)) + writer.remove(ids(refs), flows(refs));
        }
    }

    /**
     * Removes the oldest kanban that match, but none that an erasure waits for.
     *
     * @return how many were removed: fewer than wanted if there are no more
     */
    public long removeOldest(Selection selection, int most) {
        synchronized (writer) {
            Set<String> waiting = erased.waiting();
            int removed = 0;
            while (removed < most) {
                List<PageCursor> single = singles.oldest(selection, waiting, most - removed);
                Selection older = single.isEmpty()
                        ? selection
                        : selection.before(single.getFirst().at());
                removed += writer.removeOldest(older, waiting, most - removed);
                long gone = singles.remove(single.stream()
                        .limit(most - removed)
                        .map(PageCursor::id)
                        .toList());
                if (gone == 0) {
                    break;
                }
                removed += (int) gone;
            }
            return removed;
        }
    }

    private Matches singles(Bson filter, int limit) {
        Matches matches = new Matches(limit, settings.queryBytes());
        matches.add(singles.unordered(filter, limit));
        return matches;
    }

    private static Set<String> ids(Collection<Ref> refs) {
        return refs.stream().map(Ref::id).collect(Collectors.toSet());
    }

    private static Set<String> flows(Collection<Ref> refs) {
        return refs.stream().map(Ref::flow).collect(Collectors.toSet());
    }

    private static long number(Document document, String field) {
        return document.get(field) instanceof Number number ? number.longValue() : 0;
    }

    @Override
    public void close() {
        client.close();
    }
}
