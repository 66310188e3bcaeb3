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
 * @param at the timestamp, as defined by {@link Fields#AT}
 * @param hasLinks whether the kanban was produced from several kanban. Its links are the IDs of all these parents
 *     except the first
 * @param knownSection the precomputed result of {@link #section}, or null for a document that was read from the store
 */
record RawKanban(
        RawBsonDocument bson,
        String id,
        String flow,
        String service,
        long at,
        boolean hasLinks,
        @Nullable LogSection knownSection) {

    static final DocumentCodec CODEC = new DocumentCodec();

    /** Converts a document from the database, which may contain any BSON type. */
    static RawKanban of(Document stored) {
        return of(new RawBsonDocument(stored, CODEC));
    }

    /** Extracts the search fields. Parsing stops at {@link Fields#AT}, because the other search fields precede it. */
    static RawKanban of(RawBsonDocument bson) {
        // The argument true reads only the search fields.
        var head = BsonMaps.read(bson.getByteBuffer().asNIO(), true);
        String id = StoredKanban.text(head, Fields.ID);
        String flow = StoredKanban.text(head, Fields.FLOW);
        String service = StoredKanban.text(head, Fields.SERVICE);
        long at = StoredKanban.number(head, Fields.AT);
        return new RawKanban(bson, id, flow, service, at, head.containsKey(Fields.LINKS), null);
    }

    /** Returns the kanban's partition of the index, which lets a query read only the data of one machine. */
    LogSection section() {
        return knownSection != null
                ? knownSection
                : LogSection.of(StoredKanban.of(this).metadata(), service, flow, at);
    }

    PageCursor cursor() {
        return new PageCursor(at, id);
    }

    List<String> parents() {
        return StoredKanban.texts(BsonMaps.read(bytes(), true), Fields.PARENTS);
    }

    List<String> links() {
        return hasLinks ? StoredKanban.texts(BsonMaps.read(bytes(), true), Fields.LINKS) : List.of();
    }

    int size() {
        return bson.getByteBuffer().remaining();
    }

    ByteBuffer bytes() {
        return bson.getByteBuffer().asNIO();
    }

    Document document() {
        return bson.decode(CODEC);
    }
}
