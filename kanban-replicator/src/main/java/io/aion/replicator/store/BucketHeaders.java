package io.aion.replicator.store;

import static org.springframework.data.mongodb.core.query.Criteria.where;
import static org.springframework.data.mongodb.core.query.Query.query;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Sort.Direction;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.index.IndexOperations;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;

/**
 * The collection {@code bucketHeaders}: finds the {@link Bucket}s that may have certain kanban. Each search calls a visitor for one
 * bucket after the other, until that returns false, and says whether it came to the end.
 */
final class BucketHeaders {

    /** Most searches end within a few buckets, so the pieces begin small and grow. */
    static final int FIRST_PIECE = 8;

    private static final int LARGEST_PIECE = 512;

    private static final String SERVICES = "services";
    private static final String FLOWS = "flows";
    private static final String LINKS = "links";

    private final MongoOperations mongo;
    private final Duration timeout;

    BucketHeaders(MongoOperations mongo, Duration timeout) {
        this.mongo = mongo;
        this.timeout = timeout;
    }

    void prepare() {
        IndexOperations indexes = mongo.indexOps(Bucket.class);
        indexes.createIndex(new Index(FLOWS, Direction.ASC).on(Fields.ID, Direction.ASC));
        indexes.createIndex(new Index(SERVICES, Direction.ASC).on(Fields.ID, Direction.ASC));
        indexes.createIndex(new Index(LINKS, Direction.ASC).sparse());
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
        return keys(flows).stream().allMatch(key -> visit(where(FLOWS).is(key), Selection.ALL, false, once));
    }

    /** In one query, up to a limit that only a flow without an end reaches. */
    List<Bucket> someOfFlows(Collection<String> flows) {
        Criteria filter = oneOf(FLOWS, keys(flows));
        return Fitting.most(LARGEST_PIECE, most -> read(filter, Sort.unsorted(), most));
    }

    /** Those with kanban that have one of these as a parent, but not as their first. */
    boolean linkedTo(Collection<String> ids, Predicate<Bucket> visitor) {
        return visit(oneOf(LINKS, ids), Selection.ALL, false, visitor);
    }

    /** How many there are, as far as the store knows without counting. */
    long estimatedCount() {
        return mongo.estimatedCount(Bucket.class);
    }

    void put(Bucket header) {
        mongo.save(header);
    }

    void remove(String id) {
        mongo.remove(query(where(Fields.ID).is(id)), Bucket.class);
    }

    /** A plain equality, which is the usual case, is what every engine answers best. */
    private static Criteria oneOf(String field, Collection<?> values) {
        return values.size() == 1
                ? where(field).is(values.iterator().next())
                : where(field).in(values);
    }

    private static List<Object> keys(Collection<String> flows) {
        return flows.stream().map(Bucket::flowKey).distinct().toList();
    }

    /** No condition on several services: the built-in store would sort all their buckets in memory. */
    private static Criteria filter(Selection selection) {
        Criteria begun = where("from").lt(selection.to());
        if (!selection.flow().isEmpty()) {
            return begun.and(FLOWS).is(Bucket.flowKey(selection.flow()));
        }
        return selection.services().size() == 1
                ? begun.and(SERVICES).is(selection.services().iterator().next())
                : begun;
    }

    private boolean visit(Criteria filter, Selection times, boolean newestFirst, Predicate<Bucket> visitor) {
        String low = Bucket.firstId(times.from());
        String high = Bucket.endId(times.to());
        Sort order = Sort.by(newestFirst ? Direction.DESC : Direction.ASC, Fields.ID);
        for (int size = FIRST_PIECE; ; size = Math.min(4 * size, LARGEST_PIECE)) {
            Criteria rest = where(Fields.ID).gt(low).lt(high).andOperator(filter);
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

    private List<Bucket> read(Criteria filter, Sort order, int limit) {
        Query query =
                query(filter).with(order).limit(limit).cursorBatchSize(limit).maxTime(timeout);
        query.fields().exclude(SERVICES, FLOWS, LINKS);
        return mongo.find(query, Bucket.class);
    }
}
