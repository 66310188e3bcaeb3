package io.aion.replicator.store;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.ReplaceOptions;
import com.mongodb.client.model.Sorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.bson.Document;
import org.bson.conversions.Bson;

/**
 * The collection {@code bucketHeaders}: finds the {@link Bucket}s that may have certain kanban. Each search calls a visitor for one
 * bucket after the other, until that returns false, and says whether it came to the end.
 */
final class BucketHeaders {

    static final String COLLECTION = "bucketHeaders";

    /** Most searches end within a few buckets, so the pieces begin small and grow. */
    private static final int FIRST_PIECE = 8;

    private static final int LARGEST_PIECE = 512;

    private static final Bson NEEDED = Projections.exclude(Bucket.SERVICES, Bucket.FLOWS, Bucket.LINKS);

    private final MongoCollection<Document> headers;
    private final Duration timeout;

    BucketHeaders(MongoDatabase database, WriteConcern concern, Duration timeout) {
        headers = database.getCollection(COLLECTION).withWriteConcern(concern);
        this.timeout = timeout;
    }

    void prepare() {
        headers.createIndex(Indexes.ascending(Bucket.FLOWS, Fields.ID));
        headers.createIndex(Indexes.ascending(Bucket.SERVICES, Fields.ID));
        headers.createIndex(Indexes.ascending(Bucket.LINKS), new IndexOptions().sparse(true));
    }

    boolean newestFirst(Selection selection, Predicate<Bucket> visitor) {
        return visit(filter(selection), selection, true, visitor);
    }

    boolean oldestFirst(Selection selection, Predicate<Bucket> visitor) {
        return visit(filter(selection), selection, false, visitor);
    }

    /** Those that may have kanban of these flows, each once. */
    boolean ofFlows(Collection<String> flows, Predicate<Bucket> visitor) {
        Set<String> visited = new HashSet<>();
        Predicate<Bucket> once = bucket -> !visited.add(bucket.id()) || visitor.test(bucket);
        // Key by key, because only then the index has them in order.
        return keys(flows).stream().allMatch(key -> visit(Filters.eq(Bucket.FLOWS, key), Selection.ALL, false, once));
    }

    /** In one query, up to a limit that only a flow without an end reaches. */
    List<Bucket> someOfFlows(Collection<String> flows) {
        Bson filter = SingleKanban.oneOf(Bucket.FLOWS, keys(flows));
        return Fitting.most(LARGEST_PIECE, most -> read(filter, new Document(), most));
    }

    /** Those with kanban that have one of these as a parent, but not as their first. */
    boolean linkedTo(Collection<String> ids, Predicate<Bucket> visitor) {
        return visit(SingleKanban.oneOf(Bucket.LINKS, ids), Selection.ALL, false, visitor);
    }

    /** How many there are, as far as the store knows without counting. */
    long estimatedCount() {
        return headers.estimatedDocumentCount();
    }

    void put(Document header) {
        headers.replaceOne(Filters.eq(header.get(Fields.ID)), header, new ReplaceOptions().upsert(true));
    }

    void remove(String id) {
        headers.deleteOne(Filters.eq(id));
    }

    private static List<Object> keys(Collection<String> flows) {
        return flows.stream().map(Bucket::flowKey).distinct().toList();
    }

    /** No condition on several services: the built-in store would sort all their buckets in memory. */
    private static Bson filter(Selection selection) {
        Bson begun = Filters.lt(Bucket.FROM, selection.to());
        if (!selection.flow().isEmpty()) {
            return Filters.and(begun, Filters.eq(Bucket.FLOWS, Bucket.flowKey(selection.flow())));
        }
        return selection.services().size() == 1
                ? Filters.and(
                        begun,
                        Filters.eq(
                                Bucket.SERVICES, selection.services().iterator().next()))
                : begun;
    }

    private boolean visit(Bson filter, Selection times, boolean newestFirst, Predicate<Bucket> visitor) {
        String low = Bucket.firstId(times.from());
        String high = Bucket.endId(times.to());
        Bson order = newestFirst ? Sorts.descending(Fields.ID) : Sorts.ascending(Fields.ID);
        for (int size = FIRST_PIECE; ; size = Math.min(4 * size, LARGEST_PIECE)) {
            Bson rest = Filters.and(filter, Filters.gt(Fields.ID, low), Filters.lt(Fields.ID, high));
            Piece piece = Fitting.most(size, most -> new Piece(read(rest, order, most), most));
            if (!piece.buckets().stream().allMatch(visitor)) {
                return false;
            }
            if (piece.buckets().size() < piece.limit()) {
                return true;
            }
            if (newestFirst) {
                high = piece.buckets().getLast().id();
            } else {
                low = piece.buckets().getLast().id();
            }
        }
    }

    private record Piece(List<Bucket> buckets, int limit) {}

    private List<Bucket> read(Bson filter, Bson order, int limit) {
        return headers.find(filter)
                .sort(order)
                .projection(NEEDED)
                .limit(limit)
                .batchSize(limit)
                .maxTime(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .map(Bucket::of)
                .into(new ArrayList<>());
    }
}
