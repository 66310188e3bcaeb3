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
 * Ids of erased kanban, in the collection {@code erased}: what was made from them may come later, and RabbitMQ's log may bring them once
 * more. Kept until their erasure is over.
 */
public final class ErasedKanban {

    /** One call has one time limit, which a busy store misses for several hundred, also at each further try. */
    private static final int NOTES_AT_ONCE = 100;

    private static final String ERASURE = "erasure";
    private static final String KANBAN = "kanban";

    private static final String WAITS = "waits";

    /** @param waits true if it may still be in the log, because its files are needed; else null, for a sparse index */
    @Document("erased")
    private record Note(
            @Id String id,
            String erasure,
            String kanban,
            String flow,
            @Nullable Boolean waits) {}

    private final MongoOperations mongo;

    ErasedKanban(StoreDatabase database) {
        mongo = database.durable();
    }

    /**
     * Notes them; on the disk when this returns.
     *
     * @param waiting ids of those that stay in the log for now. Retention passes over them, because only the log names their files
     * @throws DataAccessException the store is away; the same call again has the same effect
     */
    public void remember(String erasure, Collection<Ref> refs, Set<String> waiting) {
        if (refs.isEmpty()) {
            return;
        }
        IndexOperations indexes = mongo.indexOps(Note.class);
        indexes.createIndex(new Index(ERASURE, Direction.ASC).on(KANBAN, Direction.ASC));
        indexes.createIndex(new Index(WAITS, Direction.ASC).sparse());
        refs.stream().gather(Gatherers.windowFixed(NOTES_AT_ONCE)).forEach(some -> write(erasure, some, waiting));
    }

    private void write(String erasure, List<Ref> refs, Set<String> waiting) {
        BulkOperations writes = mongo.bulkOps(BulkMode.ORDERED, Note.class);
        for (Ref ref : refs) {
            Note note = new Note(
                    erasure + "/" + ref.id(), erasure, ref.id(), ref.flow(), waiting.contains(ref.id()) ? true : null);
            writes.replaceOne(
                    query(where(Fields.ID).is(note.id())),
                    note,
                    FindAndReplaceOptions.options().upsert());
        }
        writes.execute();
    }

    /** Ids of those that stay in the log until their files can go. @throws DataAccessException the store is away */
    Set<String> waiting() {
        return mongo.find(query(where(WAITS).is(true)), Note.class).stream()
                .map(Note::kanban)
                .collect(Collectors.toSet());
    }

    /** Those of an erasure in the order of their ids, from behind one on. @throws DataAccessException the store is away */
    public List<Ref> of(String erasure, String after, int limit) {
        Query next = query(where(ERASURE).is(erasure).and(KANBAN).gt(after))
                .with(Sort.by(KANBAN))
                .limit(limit);
        return mongo.find(next, Note.class).stream()
                .map(note -> new Ref(note.kanban(), note.flow()))
                .toList();
    }

    /** Forgets those of all erasures but these. @throws DataAccessException the store is away */
    public void forget(Collection<String> open) {
        mongo.remove(query(where(ERASURE).nin(open)), Note.class);
    }
}
