package io.aion.replicator.store;

import static org.springframework.data.mongodb.core.query.Criteria.where;
import static org.springframework.data.mongodb.core.query.Query.query;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoWriteException;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.CreateCollectionOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ReplaceOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.data.mongodb.core.MongoOperations;

/**
 * The collection {@code buckets}. A bucket is a group of logged kanban that are stored in one document. The document
 * has the same ID as the bucket's header, {@link Bucket}.
 *
 * <p>There are three formats. MongoDB compresses data itself, so it gets the kanban as a plain array. Compatible stores
 * such as FerretDB get the concatenated BSON documents, compressed with zlib. Buckets from an early development version
 * of AION (commit 33a86859) may contain {@link LegacyBatchFormat} instead.
 */
final class BucketContents {

    static final String COLLECTION = "buckets";

    private static final Logger log = LoggerFactory.getLogger(BucketContents.class);

    private static final String KANBAN_FIELD = "kanban";
    private static final String ZLIB_FIELD = "zlib";
    private static final String BATCHES_FIELD = "batches";
    private static final int NAMESPACE_EXISTS_CODE = 48;

    /** The lowest zlib level that uses lazy matching. */
    private static final int COMPRESSION_LEVEL = 4;

    private static final ByteSearch WITHOUT_RECEIPTS = new ByteSearch(List.of(""));

    private final MongoOperations mongo;
    private volatile boolean storesArrays;

    BucketContents(MongoOperations mongo) {
        this.mongo = mongo;
    }

    /** On MongoDB, creates the collection with zstd, because the default compression needs about twice the space. */
    void prepare() {
        storesArrays = mongo.executeCommand(new Document("collStats", Bucket.HEADER_COLLECTION))
                        .containsKey("wiredTiger")
                && Boolean.TRUE.equals(mongo.execute(BucketContents::createWithZstd));
    }

    private static boolean createWithZstd(MongoDatabase database) {
        Document zstd = new Document("wiredTiger", new Document("configString", "block_compressor=zstd"));
        try {
            database.createCollection(COLLECTION, new CreateCollectionOptions().storageEngineOptions(zstd));
            return true;
        } catch (MongoCommandException e) {
            return e.getErrorCode() == NAMESPACE_EXISTS_CODE;
        }
    }

    /** Concatenates and compresses kanban. The retention limit counts the compressed size, regardless of the store. */
    static byte[] compress(List<RawKanban> content) {

        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        byte[] buffer = new byte[16 << 10];
        try (Deflater deflater = new Deflater(COMPRESSION_LEVEL)) {
            for (RawKanban kanban : content) {
                deflater.setInput(kanban.bytes());
                while (!deflater.needsInput()) {
                    compressed.write(buffer, 0, deflater.deflate(buffer));
                }
            }
            deflater.finish();
            while (!deflater.finished()) {
                compressed.write(buffer, 0, deflater.deflate(buffer));
            }
        }
        return compressed.toByteArray();
    }

    /** Writes or replaces the kanban of a bucket. */
    void put(String id, List<RawKanban> content, byte[] compressed) {
        if (storesArrays) {
            try {
                put(
                        id,
                        new BsonDocument(
                                KANBAN_FIELD,
                                new BsonArray(
                                        content.stream().map(RawKanban::bson).toList())));
                return;
            } catch (DataAccessException e) {
                if (!(e.getCause() instanceof MongoWriteException)) {
                    throw e;
                }
                log.warn(
                        "MongoDB rejected the uncompressed batch {} of logged kanban, so AION stores the batch compressed instead: {}",
                        id,
                        e.getMessage());
            }
        }
        put(id, new BsonDocument(ZLIB_FIELD, new BsonBinary(compressed)));
    }

    private void put(String id, BsonDocument content) {
        mongo.execute(
                COLLECTION,
                collection -> collection
                        .withDocumentClass(BsonDocument.class)
                        .replaceOne(
                                Filters.eq(id),
                                content.append(KanbanFields.ID, new BsonString(id)),
                                new ReplaceOptions().upsert(true)));
    }

    /**
     * Returns the kanban of a bucket, oldest first. The list is empty if the bucket is deleted or damaged, or if a
     * crash prevented it from being written.
     */
    List<RawKanban> get(String id) {
        return find(Filters.eq(id)).findAny().map(bucket -> read(bucket, null)).orElse(List.of());
    }

    /** Works like {@link #get}, but may skip the kanban without metadata. */
    List<RawKanban> getWithoutReceipts(String id) {
        return find(Filters.eq(id))
                .findAny()
                .map(bucket -> read(bucket, WITHOUT_RECEIPTS))
                .orElse(List.of());
    }

    /** Fetches several buckets by ID, without inflating them. */
    Map<String, RawBsonDocument> fetch(List<String> ids) {
        return ids.isEmpty()
                ? Map.of()
                : find(Filters.in(KanbanFields.ID, ids))
                        .collect(Collectors.toMap(BucketContents::id, bucket -> bucket));
    }

    /** Returns whether buckets are stored as plain arrays, so that the store returns them uncompressed. */
    boolean isUncompressed() {
        return storesArrays;
    }

    private Stream<RawBsonDocument> find(Bson filter) {
        List<RawBsonDocument> found = new ArrayList<>();
        mongo.execute(
                COLLECTION,
                collection -> collection.find(filter, RawBsonDocument.class).into(found));
        return found.stream();
    }

    private static String id(RawBsonDocument bucket) {
        return bucket.getString(KanbanFields.ID).getValue();
    }

    /**
     * Decodes a stored bucket in any of its three formats.
     *
     * @param prefilter a quick filter on each kanban's bytes, which the old batch format ignores; null for none
     */
    static List<RawKanban> read(RawBsonDocument bucket, @Nullable ByteSearch prefilter) {
        List<RawKanban> content = new ArrayList<>();
        try {
            if (bucket.get(KANBAN_FIELD) instanceof BsonArray array) {
                // Iterate, because access by index would parse the array from its start each time.
                for (BsonValue kanban : array) {
                    split(((RawBsonDocument) kanban).getByteBuffer().asNIO(), prefilter, content);
                }
            } else if (bucket.get(BATCHES_FIELD) instanceof BsonArray batches) {
                return LegacyBatchFormat.read(batches);
            } else {
                split(inflate(bucket.getBinary(ZLIB_FIELD).getData()), prefilter, content);
            }
        } catch (IOException | DataFormatException e) {
            log.warn(
                    "the stored batch {} of logged kanban is corrupt, so AION skips the kanban in it: {}",
                    id(bucket),
                    e.getMessage());
        }
        return content;
    }

    /** Inflates directly into one buffer. A stream would work in small chunks and copy each twice. */
    private static ByteBuffer inflate(byte[] compressed) throws DataFormatException {
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(compressed);
            // Start with room for eightfold compression. A full buffer means that more data may follow.
            byte[] data = new byte[Math.min(8 * compressed.length, Bucket.MAX_BYTES) + 1];
            int size = inflater.inflate(data);
            while (size == data.length) {
                data = Arrays.copyOf(data, 2 * size);
                size += inflater.inflate(data, size, size);
            }
            if (!inflater.finished()) {
                throw new DataFormatException("the compressed data is truncated");
            }
            return ByteBuffer.wrap(data, 0, size).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    /**
     * Splits concatenated BSON documents by their length prefixes. Each is copied, so that it does not retain the whole
     * buffer.
     */
    private static void split(ByteBuffer data, @Nullable ByteSearch prefilter, List<RawKanban> content) {
        for (int offset = data.position(), length; offset < data.limit(); offset += length) {
            length = data.getInt(offset);
            if (prefilter == null || prefilter.accepts(data.array(), offset, offset + length)) {
                content.add(
                        RawKanban.of(new RawBsonDocument(Arrays.copyOfRange(data.array(), offset, offset + length))));
            }
        }
    }

    void remove(String id) {
        mongo.remove(query(where(KanbanFields.ID).is(id)), COLLECTION);
    }
}
