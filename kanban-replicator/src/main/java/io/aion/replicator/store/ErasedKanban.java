package io.aion.replicator.store;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.ReplaceOptions;
import com.mongodb.client.model.Sorts;
import io.aion.spring.erase.LogCalls.Ref;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bson.Document;

/**
 * Ids of erased kanban, in the collection {@code erased}: what was made from them may come later, and RabbitMQ's log may bring them once
 * more. Kept until their erasure is over.
 */
public final class ErasedKanban {

    private static final String ERASED = "erased";
    private static final String ERASURE = "erasure";
    private static final String KANBAN = "kanban";
    /** {@code true}: it may still be in the log, because its files are needed. */
    private static final String WAITS = "waits";

    private final MongoCollection<Document> erased;

    ErasedKanban(MongoDatabase database) {
        this.erased = database.getCollection(ERASED).withWriteConcern(WriteConcern.MAJORITY.withJournal(true));
    }

    /**
     * Notes them; on the disk when this returns.
     *
     * @param waiting ids of those that stay in the log for now. Retention passes over them, because only the log names their files
     * @throws MongoException the store is away; the same call again has the same effect
     */
    public void remember(String erasure, Collection<Ref> refs, Set<String> waiting) {
        if (refs.isEmpty()) {
            return;
        }
        erased.createIndex(Indexes.ascending(ERASURE, KANBAN));
        erased.createIndex(Indexes.ascending(WAITS), new IndexOptions().sparse(true));
        List<ReplaceOneModel<Document>> writes = new ArrayList<>();
        for (Ref ref : refs) {
            String id = erasure + "/" + ref.id();
            Document document = new Document("_id", id)
                    .append(ERASURE, erasure)
                    .append(KANBAN, ref.id())
                    .append(Fields.FLOW, ref.flow());
            if (waiting.contains(ref.id())) {
                document.append(WAITS, true);
            }
            writes.add(new ReplaceOneModel<>(Filters.eq(id), document, new ReplaceOptions().upsert(true)));
        }
        erased.bulkWrite(writes);
    }

    /** Ids of those that stay in the log until their files can go. @throws MongoException the store is away */
    Set<String> waiting() {
        Set<String> ids = new HashSet<>();
        erased.find(Filters.eq(WAITS, true))
                .projection(Projections.include(KANBAN))
                .forEach(found -> ids.add(String.valueOf(found.get(KANBAN))));
        return ids;
    }

    /** Those of an erasure in the order of their ids, from behind one on. @throws MongoException the store is away */
    public List<Ref> of(String erasure, String after, int limit) {
        List<Ref> refs = new ArrayList<>();
        erased.find(Filters.and(Filters.eq(ERASURE, erasure), Filters.gt(KANBAN, after)))
                .sort(Sorts.ascending(KANBAN))
                .limit(limit)
                .forEach(found ->
                        refs.add(new Ref(String.valueOf(found.get(KANBAN)), String.valueOf(found.get(Fields.FLOW)))));
        return refs;
    }

    /** Forgets those of all erasures but these. @throws MongoException the store is away */
    public void forget(Collection<String> open) {
        erased.deleteMany(Filters.nin(ERASURE, open));
    }
}
