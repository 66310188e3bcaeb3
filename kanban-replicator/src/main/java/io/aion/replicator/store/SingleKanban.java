package io.aion.replicator.store;

import com.mongodb.ErrorCategory;
import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.WriteConcern;
import com.mongodb.bulk.BulkWriteError;
import com.mongodb.client.FindIterable;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.InsertManyOptions;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Sorts;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bson.BsonSerializationException;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;

/**
 * The collection {@code kanban}, with one document for each (see {@link Fields}). It has the newest kanban of a quiet device until they
 * fill a bucket, and all that an earlier AION has stored until they are packed.
 */
final class SingleKanban {

    static final String COLLECTION = "kanban";

    /** Documents of an answer fetched at once. However large they are, the server ends a reply at 16 MB. */
    private static final int FETCH = 500;

    /** So many ids may be excluded by a filter. For more, the store takes too long. */
    private static final int FEW = 500;

    private final MongoCollection<Document> kanban;
    private final StoreSettings settings;

    SingleKanban(MongoDatabase database, WriteConcern concern, StoreSettings settings) {
        kanban = database.getCollection(COLLECTION).withWriteConcern(concern);
        this.settings = settings;
    }

    /** A plain equality, which is the usual case, is what every engine answers best. */
    static Bson oneOf(String field, Collection<? extends @Nullable Object> values) {
        return values.size() == 1 ? Filters.eq(field, values.iterator().next()) : Filters.in(field, values);
    }

    void prepare() {
        kanban.createIndex(Indexes.ascending(Fields.FLOW));
        kanban.createIndex(Indexes.compoundIndex(Indexes.ascending(Fields.SERVICE), Indexes.descending(Fields.AT)));
        kanban.createIndex(Indexes.descending(Fields.AT));
        kanban.createIndex(Indexes.ascending(Fields.LINKS), new IndexOptions().sparse(true));
    }

    /**
     * Inserts documents; those that are there already stay.
     *
     * @throws MongoException the store is away; any part of them may have been written
     */
    Written write(List<Document> documents) {
        try {
            kanban.insertMany(documents, new InsertManyOptions().ordered(false));
            return new Written(documents.size(), 0, List.of());
        } catch (MongoBulkWriteException e) {
            if (e.getWriteErrors().isEmpty()) {
                throw e;
            }
            return judge(documents.size(), e.getWriteErrors());
        } catch (MongoSocketException | MongoTimeoutException e) {
            throw e;
        } catch (MongoCommandException | BsonSerializationException e) {
            if (documents.size() > 1) {
                return oneByOne(documents);
            }
            return new Written(0, 0, List.of(new Refused(0, String.valueOf(e.getMessage()))));
        }
    }

    private static Written judge(int count, List<BulkWriteError> errors) {
        List<Refused> refused = new ArrayList<>();
        BitSet failed = new BitSet();
        for (BulkWriteError error : errors) {
            failed.set(error.getIndex());
            if (ErrorCategory.fromErrorCode(error.getCode()) != ErrorCategory.DUPLICATE_KEY) {
                refused.add(new Refused(error.getIndex(), error.getMessage()));
            }
        }
        int known = failed.cardinality() - refused.size();
        return new Written(count - failed.cardinality(), known, refused);
    }

    /** The whole command was refused: find out because of which document. */
    private Written oneByOne(List<Document> documents) {
        Written sum = new Written(0, 0, List.of());
        for (int i = 0; i < documents.size(); i++) {
            sum = sum.plus(write(List.of(documents.get(i))), i);
        }
        return sum;
    }

    /** The newest matches before a place. Only the last of them must be in order. */
    Found newest(Selection selection, PageCursor before, int limit) {
        Bson filter = selection.filter();
        return Fitting.most(limit, most -> {
            if (before.equals(PageCursor.NEWEST)) {
                return page(filter, filter, most);
            }
            Found first = ofTime(Filters.and(filter, Filters.lt(Fields.ID, before.id())), before.at(), most);
            if (!first.complete()) {
                return first;
            }
            Found rest = page(filter, selection.before(before.at()).filter(), most);
            return new Found(joined(first.kanban(), rest.kanban()), rest.complete());
        });
    }

    /**
     * A store gives kanban of one time in any order, and in another one the next time. So those at the end of a page come in the order of
     * their ids, in which the next page goes on.
     */
    private Found page(Bson filter, Bson older, int limit) {
        Found page = collect(kanban.find(older).sort(Sorts.descending(Fields.AT)), limit);
        if (page.complete() || page.kanban().isEmpty()) {
            return page;
        }
        long last = page.kanban().getLast().at();
        List<StoredKanban> before =
                page.kanban().stream().filter(found -> found.at() != last).toList();
        return new Found(
                joined(before, ofTime(filter, last, limit - before.size()).kanban()), false);
    }

    private Found ofTime(Bson filter, long at, int limit) {
        return collect(
                kanban.find(Filters.and(filter, Filters.eq(Fields.AT, at))).sort(Sorts.descending(Fields.ID)), limit);
    }

    private static List<StoredKanban> joined(List<StoredKanban> first, List<StoredKanban> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }

    Found unordered(Bson filter, int limit) {
        return Fitting.most(limit, most -> collect(kanban.find(filter), most));
    }

    private Found collect(FindIterable<Document> query, int limit) {
        Matches matches = new Matches(limit, settings.queryBytes());
        try (MongoCursor<Document> cursor = query.limit(limit + 1)
                .batchSize(FETCH)
                .maxTime(settings.queryTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .cursor()) {
            while (matches.complete() && cursor.hasNext()) {
                matches.add(StoredKanban.of(cursor.next()));
            }
        }
        return matches.found();
    }

    /** Whether any flow here sorts between those of these kanban. Flows sort by time, so mostly one look rules out all of them. */
    boolean mayHaveAny(List<RawKanban> some) {
        List<String> flows = some.stream().map(RawKanban::flow).sorted().toList();
        return kanban.find(Filters.and(
                                Filters.gte(Fields.FLOW, flows.getFirst()), Filters.lte(Fields.FLOW, flows.getLast())))
                        .projection(Projections.include(Fields.ID))
                        .first()
                != null;
    }

    /** Those of these ids that are here. */
    Set<String> known(Collection<String> ids) {
        return Fitting.all(
                List.copyOf(ids),
                some -> kanban.find(Filters.in(Fields.ID, some))
                        .projection(Projections.include(Fields.ID))
                        .map(found -> String.valueOf(found.get(Fields.ID)))
                        .into(new HashSet<>()));
    }

    /** The oldest ones, as many as fit into a bucket. */
    List<RawKanban> oldestForBucket() {
        return Fitting.most(Bucket.MOST_KANBAN, most -> {
            List<RawKanban> oldest = new ArrayList<>();
            try (MongoCursor<RawBsonDocument> cursor = kanban.find(RawBsonDocument.class)
                    .sort(Sorts.ascending(Fields.AT))
                    .limit(most)
                    .cursor()) {
                for (long bytes = 0;
                        bytes < Bucket.MOST_BYTES && cursor.hasNext();
                        bytes += oldest.getLast().bytes().remaining()) {
                    oldest.add(RawKanban.of(cursor.next()));
                }
            }
            return oldest;
        });
    }

    /** The places of the oldest matches. There may be fewer than the limit although more match. */
    List<PageCursor> oldest(Selection selection, Set<String> except, int limit) {
        // Large ones could fill an answer alone, so the store leaves them out if they are few.
        Bson filter = except.isEmpty() || except.size() > FEW
                ? selection.filter()
                : Filters.and(selection.filter(), Filters.nin(Fields.ID, except));
        return Fitting.most(
                limit + except.size(),
                most -> kanban
                        .find(filter)
                        .sort(Sorts.ascending(Fields.AT))
                        .limit(most)
                        .projection(Projections.include(Fields.ID, Fields.AT))
                        .map(found -> PageCursor.of(StoredKanban.of(found)))
                        .into(new ArrayList<>())
                        .stream()
                        .filter(place -> !except.contains(place.id()))
                        .limit(limit)
                        .toList());
    }

    /** Returns how many of them were there. */
    long remove(Collection<String> ids) {
        return ids.isEmpty() ? 0 : kanban.deleteMany(Filters.in(Fields.ID, ids)).getDeletedCount();
    }
}
