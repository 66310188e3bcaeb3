package io.aion.replicator.store;

import static org.springframework.data.mongodb.core.query.Criteria.where;
import static org.springframework.data.mongodb.core.query.Query.query;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;
import org.springframework.data.mongodb.core.query.Query;

/**
 * Accesses the legacy collection {@code kanban}, in which earlier AION versions stored one document per kanban. Its
 * only use is to move those kanban to the current format, in which a {@link Bucket} stores many together.
 */
final class LegacyKanbanCollection {

    private static final String COLLECTION = "kanban";

    private final MongoOperations mongo;

    LegacyKanbanCollection(MongoOperations mongo) {
        this.mongo = mongo;
    }

    /** Returns as many of the oldest kanban as fit into one bucket. */
    List<RawKanban> readOldestBatch() {
        return ShrinkingQuery.run(Bucket.MAX_KANBAN, limit -> {
            List<RawKanban> oldest = new ArrayList<>();
            try (Stream<Document> found =
                    mongo.stream(new Query().with(Sort.by(KanbanFields.AT)).limit(limit), Document.class, COLLECTION)) {
                Iterator<Document> documents = found.iterator();
                for (long bytes = 0;
                        bytes < Bucket.MAX_BYTES && documents.hasNext();
                        bytes += oldest.getLast().sizeBytes()) {
                    oldest.add(RawKanban.of(documents.next()));
                }
            }
            return oldest;
        });
    }

    void remove(List<RawKanban> kanban) {
        mongo.remove(
                query(where(KanbanFields.ID)
                        .in(kanban.stream().map(RawKanban::id).toList())),
                TextId.class,
                COLLECTION);
    }

    /** Maps the ID as a string. Otherwise Spring Data would convert an ID of 24 hexadecimal digits to an ObjectId. */
    private record TextId(@MongoId(FieldType.STRING) String id) {}
}
