package io.aion.replicator.store;

import static org.springframework.data.mongodb.core.query.Criteria.where;
import static org.springframework.data.mongodb.core.query.Query.query;

import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.mongo.StoreDatabase;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.data.annotation.Id;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Sort.Direction;
import org.springframework.data.mongodb.core.BulkOperations;
import org.springframework.data.mongodb.core.BulkOperations.BulkMode;
import org.springframework.data.mongodb.core.FindAndReplaceOptions;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.index.IndexOperations;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.query.Query;

/**
 * The collection {@code erased}, which records the IDs of erased kanban. An <em>erasure</em> is a request to delete
 * personal data, and its records are kept until it is complete. The IDs are needed that long, because descendants of
 * these kanban may arrive later, and RabbitMQ's stream may deliver the kanban themselves again.
 */
public final class ErasedKanban {

    /**
     * The number of records per write. With several hundred per write, a busy store would time out on every attempt.
     */
    private static final int BATCH_SIZE = 100;

    private static final String ERASURE_FIELD = "erasure";
    private static final String KANBAN_FIELD = "kanban";

    private static final String WAITS_FIELD = "waits";

    /**
     * The record of one erased kanban.
     *
     * @param erasure the ID of the erasure
     * @param kanban the ID of the kanban
     * @param waits whether removal is pending: true if the kanban stays in the log because its files are in use.
     *     Otherwise null instead of false, which keeps the record out of the sparse index
     */
    @Document("erased")
    private record Note(
            @Id String id,
            String erasure,
            String kanban,
            String flow,
            @Nullable Boolean waits) {}

    private final MongoOperations mongo;

    ErasedKanban(StoreDatabase database) {
        mongo = database.durableTemplate();
    }

    /**
     * Durably records kanban as erased.
     *
     * @param waitingIds the IDs of the kanban that stay in the log until their files can be deleted. Retention skips them,
     *     because only the log knows the names of those files
     * @throws DataAccessException if the store is unreachable; the call can safely be repeated
     */
    public void markErased(String erasureId, Collection<Ref> refs, Set<String> waitingIds) {
        if (refs.isEmpty()) {
            return;
        }
        IndexOperations indexes = mongo.indexOps(Note.class);
        indexes.createIndex(new Index(ERASURE_FIELD, Direction.ASC).on(KANBAN_FIELD, Direction.ASC));
        indexes.createIndex(new Index(WAITS_FIELD, Direction.ASC).sparse());
        refs.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).forEach(batch -> write(erasureId, batch, waitingIds));
    }

    private void write(String erasureId, List<Ref> refs, Set<String> waitingIds) {
        BulkOperations writes = mongo.bulkOps(BulkMode.ORDERED, Note.class);
        for (Ref ref : refs) {
            Note note = new Note(
                    erasureId + "/" + ref.id(),
                    erasureId,
                    ref.id(),
                    ref.flow(),
                    waitingIds.contains(ref.id()) ? true : null);
            writes.replaceOne(
                    query(where(KanbanFields.ID).is(note.id())),
                    note,
                    FindAndReplaceOptions.options().upsert());
        }
        writes.execute();
    }

    /**
     * Returns the IDs of the kanban that stay in the log until their files can be deleted.
     *
     * @throws DataAccessException if the store is unreachable
     */
    Set<String> waitingIds() {
        return mongo.find(query(where(WAITS_FIELD).is(true)), Note.class).stream()
                .map(Note::kanban)
                .collect(Collectors.toSet());
    }

    /**
     * Returns a page of an erasure's kanban, ordered by ID.
     *
     * @throws DataAccessException if the store is unreachable
     */
    public List<Ref> findPage(String erasureId, String afterId, int limit) {
        Query pageQuery = query(
                        where(ERASURE_FIELD).is(erasureId).and(KANBAN_FIELD).gt(afterId))
                .with(Sort.by(KANBAN_FIELD))
                .limit(limit);
        return mongo.find(pageQuery, Note.class).stream()
                .map(note -> new Ref(note.kanban(), note.flow()))
                .toList();
    }

    /**
     * Deletes the records of all erasures except the given ones.
     *
     * @throws DataAccessException if the store is unreachable
     */
    public void retainOnly(Collection<String> openErasureIds) {
        mongo.remove(query(where(ERASURE_FIELD).nin(openErasureIds)), Note.class);
    }
}
