package io.aion.replicator.store;

import java.nio.ByteBuffer;
import java.util.List;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;
import org.jspecify.annotations.Nullable;

/**
 * A kanban's undecoded BSON document, with the few fields that searches need. Most kanban are never decoded further.
 *
 * @param at the timestamp in epoch microseconds, as defined by {@link KanbanFields#AT}
 * @param hasLinks whether the kanban was produced from several kanban. Its links are the IDs of all these parents
 *     except the first
 * @param precomputedSection the precomputed result of {@link #section}, or null for a document that was read from the
 *     store
 */
record RawKanban(
        RawBsonDocument bson,
        String id,
        String flow,
        String service,
        long at,
        boolean hasLinks,
        @Nullable LogSection precomputedSection) {

    static final DocumentCodec CODEC = new DocumentCodec();

    /** Converts a document from the database, which may contain any BSON type. */
    static RawKanban of(Document stored) {
        return of(new RawBsonDocument(stored, CODEC));
    }

    /** Extracts the search fields. Parsing stops at {@link KanbanFields#AT}, because the other search fields precede it. */
    static RawKanban of(RawBsonDocument bson) {
        // The argument true reads only the search fields.
        var searchFields = BsonMaps.read(bson.getByteBuffer().asNIO(), true);
        String id = StoredKanban.stringField(searchFields, KanbanFields.ID);
        String flow = StoredKanban.stringField(searchFields, KanbanFields.FLOW);
        String service = StoredKanban.stringField(searchFields, KanbanFields.SERVICE);
        long timeMicros = StoredKanban.longField(searchFields, KanbanFields.AT);
        return new RawKanban(bson, id, flow, service, timeMicros, searchFields.containsKey(KanbanFields.LINKS), null);
    }

    /** Returns the kanban's partition of the index, which lets a query read only the data of one machine. */
    LogSection section() {
        return precomputedSection != null
                ? precomputedSection
                : LogSection.of(StoredKanban.of(this).metadata(), service, flow, at);
    }

    PageCursor cursor() {
        return new PageCursor(at, id);
    }

    /** Returns the IDs of the parents. Only the search fields are decoded. */
    List<String> parents() {
        return StoredKanban.stringListField(BsonMaps.read(bytes(), true), KanbanFields.PARENTS);
    }

    List<String> links() {
        return hasLinks ? StoredKanban.stringListField(BsonMaps.read(bytes(), true), KanbanFields.LINKS) : List.of();
    }

    int sizeBytes() {
        return bson.getByteBuffer().remaining();
    }

    ByteBuffer bytes() {
        return bson.getByteBuffer().asNIO();
    }

    Document decode() {
        return bson.decode(CODEC);
    }
}
