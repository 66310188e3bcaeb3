package io.aion.store;

import de.bwaldvogel.mongo.MongoDatabase;
import de.bwaldvogel.mongo.backend.AbstractMongoCollection;
import de.bwaldvogel.mongo.backend.CollectionOptions;
import de.bwaldvogel.mongo.backend.CursorRegistry;
import de.bwaldvogel.mongo.backend.DocumentWithPosition;
import de.bwaldvogel.mongo.backend.Index;
import de.bwaldvogel.mongo.backend.QueryResult;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.exception.MongoServerError;
import de.bwaldvogel.mongo.oplog.Oplog;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.h2.mvstore.MVMap;
import org.jspecify.annotations.Nullable;

/**
 * A collection, stored as a map from position to BSON document. A position is a number that increases with each insert.
 * New documents are thus appended, and random IDs scatter only the small index entries.
 *
 * <p>Writes run one at a time (see {@link StoreFile}). Reads take no lock, and skip documents that were deleted
 * concurrently.
 */
final class StoreCollection extends AbstractMongoCollection<Long> {

    /** The maximum BSON size of a result or of the input to a sort, because both are held in memory. */
    static final long MAX_RESULT_BYTES = 16 << 20;

    private static final int DELETE_BATCH_SIZE = 1_000;
    private static final int DOCUMENTS_PER_DEADLINE_CHECK = 256;

    /**
     * An empty document that is stored after a large document, until the next insert overwrites it. The placeholder
     * makes H2 split the page at once. Otherwise the next insert would go to the large document's page, and H2 would
     * write that document again.
     */
    private static final byte[] PLACEHOLDER = Bson.encode(new Document());

    private final StoreFile file;
    private final MVMap<Long, byte[]> documents;
    private final MVMap<String, Long> metadata;
    /** The metadata key under which the total size of the documents is stored, in bytes. */
    private final String sizeKey;
    /** The indexes that are completely built, and that queries may therefore use. */
    private volatile List<StoreIndex> readyIndexes = List.of();

    private long nextPosition;

    StoreCollection(
            MongoDatabase database,
            String name,
            CollectionOptions options,
            CursorRegistry cursors,
            StoreFile file,
            String mapName) {
        super(database, name, options, cursors);
        this.file = file;
        this.documents = file.openDocumentMap(mapName);
        this.metadata = file.metadata();
        this.sizeKey = sizeKeyOf(mapName);
        Long lastPosition = documents.lastKey();
        // Positions start at 1. The next document overwrites a trailing placeholder.
        this.nextPosition = lastPosition == null ? 1 : endsWithPlaceholder() ? lastPosition : lastPosition + 1;
    }

    private boolean endsWithPlaceholder() {
        Long lastPosition = documents.lastKey();
        return lastPosition != null && Arrays.equals(documents.get(lastPosition), PLACEHOLDER);
    }

    static String sizeKeyOf(String mapName) {
        return "size/" + mapName;
    }

    /** A document with its position and encoded size. */
    private record StoredDocument(Document document, long position, int sizeBytes) {}

    @Override
    protected QueryResult queryDocuments(
            Document query, @Nullable Document orderBy, int skip, int limit, int batchSize, @Nullable Document fields) {
        boolean isNaturalOrder = orderBy != null && orderBy.containsKey("$natural");
        IndexScan scan = IndexScan.plan(readyIndexes, query, isNaturalOrder ? null : orderBy);
        boolean isPresorted = isNaturalOrder || (scan != null && scan.isOrdered());
        AtomicLong resultBytes = new AtomicLong();
        Stream<Document> matches = findMatches(query, scan, isNaturalDescending(orderBy))
                .peek(stored -> {
                    if (resultBytes.addAndGet(stored.sizeBytes()) > MAX_RESULT_BYTES) {
                        throw resultTooLargeError();
                    }
                })
                .map(StoredDocument::document);
        // The stream is already filtered, so pass an empty query. The superclass only sorts, limits and projects.
        return matchDocumentsFromStream(
                matches, new Document(), isPresorted ? null : orderBy, skip, limit, batchSize, fields);
    }

    private static MongoServerError resultTooLargeError() {
        return new MongoServerError(
                292,
                "QueryExceededMemoryLimitNoDiskUseAllowed",
                "the result of this query is larger than " + (MAX_RESULT_BYTES >> 20)
                        + " MiB; add a limit, or sort by an indexed field");
    }

    private Stream<StoredDocument> findMatches(Document query, @Nullable IndexScan scan, boolean isReversed) {
        return findCandidates(scan, isReversed).filter(stored -> documentMatchesQuery(stored.document(), query));
    }

    /**
     * Streams the documents of an index scan. Without a scan, streams all documents in insertion order or its reverse.
     */
    private Stream<StoredDocument> findCandidates(@Nullable IndexScan scan, boolean isReversed) {
        Stream<Long> positions;
        if (scan != null) {
            positions = scan.positions();
        } else if (isReversed) {
            positions = IndexScan.stream(documents.cursor(documents.lastKey(), null, true));
        } else {
            positions = IndexScan.stream(documents.keyIterator(null));
        }
        long[] readCount = {0};
        return positions.<StoredDocument>mapMulti((position, out) -> {
            if (++readCount[0] % DOCUMENTS_PER_DEADLINE_CHECK == 0) {
                Deadline.check();
            }
            byte[] bson = documents.get(position);
            if (bson != null && !Arrays.equals(bson, PLACEHOLDER)) {
                out.accept(new StoredDocument(Bson.decode(bson), position, bson.length));
            }
        });
    }

    @Override
    public int count(@Nullable Document query, int skip, int limit) {
        if (query == null || query.isEmpty()) {
            return super.count(query, skip, limit);
        }
        Stream<StoredDocument> matches = findMatches(query, IndexScan.plan(readyIndexes, query, null), false)
                .skip(skip);
        return (int) (limit > 0 ? matches.limit(limit) : matches).count();
    }

    /** Returns the name of the index that a query would use, or {@code null} for a full scan. */
    @Nullable
    String indexFor(Document query, @Nullable Document orderBy) {
        IndexScan scan = IndexScan.plan(readyIndexes, query, orderBy);
        return scan == null ? null : scan.index().getName();
    }

    @Override
    protected Long addDocumentInternal(Document document) {
        long position = nextPosition++;
        byte[] bson = Bson.encode(document);
        documents.put(position, bson);
        if (bson.length > OrderedFileStore.PAGE_BYTES) {
            documents.put(nextPosition, PLACEHOLDER);
        }
        addSize(bson.length);
        return position;
    }

    @Override
    protected void handleUpdate(Long position, Document oldDocument, Document newDocument) {
        byte[] bson = Bson.encode(newDocument);
        byte[] oldBson = documents.put(position, bson);
        addSize(bson.length - (oldBson == null ? 0 : oldBson.length));
    }

    @Override
    public void removeDocument(Document document) {
        Long position = positionOf(document);
        if (position != null) {
            remove(document, position);
        }
    }

    private @Nullable Long positionOf(Document document) {
        for (StoreIndex index : readyIndexes) {
            Long position = index.getPosition(document);
            if (position != null) {
                return position;
            }
        }
        return findDocumentPosition(document);
    }

    private void remove(Document document, long position) {
        readyIndexes.forEach(index -> index.remove(document, position));
        removeDocument((Long) position);
    }

    @Override
    protected void removeDocument(Long position) {
        byte[] oldBson = documents.remove(position);
        addSize(oldBson == null ? 0 : -oldBson.length);
    }

    /** Deletes in batches, so that the changes of a large deletion need not fit in memory. */
    @Override
    public int deleteDocuments(Document selector, int limit, Oplog oplog) {
        int deleted = 0;
        while (limit <= 0 || deleted < limit) {
            int batchSize = limit <= 0 ? DELETE_BATCH_SIZE : Math.min(DELETE_BATCH_SIZE, limit - deleted);
            List<StoredDocument> batch = findMatches(selector, IndexScan.plan(readyIndexes, selector, null), false)
                    .limit(batchSize)
                    .toList();
            batch.forEach(stored -> remove(stored.document(), stored.position()));
            deleted += batch.size();
            if (batch.size() < batchSize) {
                break;
            }
            file.commitIfLarge();
        }
        return deleted;
    }

    @Override
    public void addIndex(Index<Long> index) {
        if (readyIndexes.stream().anyMatch(existing -> existing.getName().equals(index.getName()))) {
            super.addIndex(index); // Throws if the existing index has a different definition.
            return;
        }
        super.addIndex(index);
        StoreIndex added = (StoreIndex) index;
        added.markComplete();
        readyIndexes = Stream.concat(readyIndexes.stream(), Stream.of(added)).toList();
    }

    @Override
    public void dropIndex(String indexName) {
        readyIndexes = readyIndexes.stream()
                .filter(index -> !index.getName().equals(indexName))
                .toList();
        super.dropIndex(indexName);
    }

    /** Streams all documents, for building an index. */
    @Override
    protected Stream<DocumentWithPosition<Long>> streamAllDocumentsWithPosition() {
        return findCandidates(null, false)
                .map(stored -> new DocumentWithPosition<>(stored.document(), stored.position()));
    }

    @Override
    protected Document getDocument(Long position) {
        return Bson.decode(Objects.requireNonNull(documents.get(position), () -> "no document at " + position));
    }

    @Override
    public int count() {
        return documents.size() - (endsWithPlaceholder() ? 1 : 0);
    }

    @Override
    public Document getStats() {
        long size = metadata.getOrDefault(sizeKey, 0L);
        Document stats = super.getStats();
        stats.put("size", size);
        stats.put("avgObjSize", count() == 0 ? 0L : size / count());
        stats.put("storageSize", file.fileBytes());
        return stats;
    }

    private void addSize(long bytes) {
        metadata.put(sizeKey, metadata.getOrDefault(sizeKey, 0L) + bytes);
    }

    @Override
    protected boolean tracksDataSize() {
        return false; // This class tracks the size itself, without encoding documents twice.
    }

    @Override
    protected void updateDataSize(int sizeDelta) {
        addSize(sizeDelta);
    }

    @Override
    protected int getDataSize() {
        return (int) Math.min(Integer.MAX_VALUE, metadata.getOrDefault(sizeKey, 0L));
    }

    @Override
    protected QueryResult matchDocuments(
            Document query, Document orderBy, int skip, int limit, int batchSize, Document fields) {
        return queryDocuments(query, orderBy, skip, limit, batchSize, fields);
    }
}
