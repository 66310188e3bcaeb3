package io.aion.store;

import de.bwaldvogel.mongo.MongoCollection;
import de.bwaldvogel.mongo.backend.Index;
import de.bwaldvogel.mongo.backend.IndexKey;
import de.bwaldvogel.mongo.backend.KeyValue;
import de.bwaldvogel.mongo.backend.Missing;
import de.bwaldvogel.mongo.backend.Utils;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.exception.DuplicateKeyError;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.h2.mvstore.MVMap;
import org.jspecify.annotations.Nullable;

/**
 * An index, stored as a map from encoded key to document position. A non-unique index appends the position to the key.
 * Sort directions are not stored, because a range can be scanned from either end.
 */
final class StoreIndex extends Index<Long> {

    private final MVMap<byte[], Long> entries;
    private final MVMap<String, Long> metadata;
    private final String mapName;
    private final boolean unique;
    /** See {@link #isMultikey}. Stored as the metadata key {@code several/<mapName>}. */
    private volatile boolean multikey;

    StoreIndex(StoreFile file, String mapName, String name, List<IndexKey> keys, boolean unique, boolean sparse) {
        super(name, keys, sparse);
        this.entries = file.openIndexMap(mapName);
        this.metadata = file.metadata();
        this.mapName = mapName;
        this.unique = unique;
        this.multikey = metadata.containsKey("several/" + mapName);
    }

    /** A range of keys, both ends included. */
    record Range(byte[] from, byte[] to) {}

    List<String> fields() {
        return keys();
    }

    boolean isSparseIndex() {
        return isSparse();
    }

    /**
     * Returns whether a document has had several keys in this index, as for an array. A range may then contain a
     * position twice.
     */
    boolean isMultikey() {
        return multikey;
    }

    /** Counts the entries in a range, using the counts in the upper levels of the B-tree. */
    long count(Range range) {
        return rank(range.to()) - rank(range.from());
    }

    /** Returns the number of smaller keys. For an absent key, H2 returns {@code -insertionPoint - 1}. */
    private long rank(byte[] key) {
        long index = entries.getKeyIndex(key);
        return index >= 0 ? index : -index - 1;
    }

    Iterator<Long> positions(Range range, boolean isReversed) {
        var cursor = isReversed
                ? entries.cursor(range.to(), range.from(), true)
                : entries.cursor(range.from(), range.to(), false);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return cursor.hasNext();
            }

            @Override
            public Long next() {
                cursor.next();
                return cursor.getValue();
            }
        };
    }

    /**
     * Returns whether the index must be built: mongo-java-server builds an index if this method returns true. Also
     * clears the entries of an index whose build was interrupted by a crash.
     */
    @Override
    public boolean isEmpty() {
        if (metadata.containsKey("complete/" + mapName)) {
            return false;
        }
        entries.clear();
        return true;
    }

    void markComplete() {
        metadata.put("complete/" + mapName, 1L);
    }

    @Override
    public void add(Document document, Long position, MongoCollection<Long> collection) {
        if (shouldOmit(document)) {
            return;
        }
        Set<KeyValue> values = getKeyValues(document);
        if (values.size() > 1 && !multikey) {
            multikey = true;
            metadata.put("several/" + mapName, 1L);
        }
        for (KeyValue value : values) {
            entries.put(keyOf(value, position), position);
        }
    }

    @Override
    public void checkAdd(Document document, MongoCollection<Long> collection) {
        checkUnique(document, null, collection);
    }

    /**
     * Checks for duplicate keys. It also runs for non-unique indexes, so that a document that cannot be indexed (two
     * parallel arrays) fails before anything is stored.
     */
    private void checkUnique(Document document, @Nullable Long ownPosition, MongoCollection<Long> collection) {
        if (shouldOmit(document)) {
            return;
        }
        for (KeyValue value : getKeyValues(document)) {
            byte[] key = keyOf(value, 0);
            Long existingPosition = unique ? entries.get(key) : null;
            if (existingPosition != null && !existingPosition.equals(ownPosition)) {
                throw new DuplicateKeyError(this, collection, getKeys(), value);
            }
        }
    }

    @Override
    public void checkUpdate(Document oldDocument, Document newDocument, MongoCollection<Long> collection) {
        checkUnique(newDocument, getPosition(oldDocument), collection);
    }

    @Override
    public void updateInPlace(
            Document oldDocument, Document newDocument, Long position, MongoCollection<Long> collection) {
        if (!nullAwareEqualsKeys(oldDocument, newDocument)) {
            remove(oldDocument, position);
            add(newDocument, position, collection);
        }
    }

    void remove(Document document, long position) {
        if (!shouldOmit(document)) {
            getKeyValues(document).forEach(value -> entries.remove(keyOf(value, position)));
        }
    }

    /** Returns the position stored for the document's key, or null if there is none or the index is not unique. */
    @Override
    public @Nullable Long getPosition(Document document) {
        if (!unique || shouldOmit(document)) {
            return null;
        }
        for (KeyValue value : getKeyValues(document)) {
            Long position = entries.get(keyOf(value, 0));
            if (position != null) {
                return position;
            }
        }
        return null;
    }

    /** Encodes an entry's key. A unique index ignores the position, so lookups pass 0. */
    private byte[] keyOf(KeyValue values, long position) {
        KeyBytes bytes = new KeyBytes();
        values.forEach(bytes::add);
        return unique ? bytes.toBytes() : bytes.addPosition(position).toBytes();
    }

    /** Returns whether this index is sparse and the document has none of its fields. */
    private boolean shouldOmit(Document document) {
        return isSparse()
                && keys().stream()
                        .allMatch(key -> Utils.getSubdocumentValueCollectionAware(document, key) instanceof Missing);
    }

    @Override
    public boolean isUnique() {
        return unique;
    }

    @Override
    public long getCount() {
        return entries.sizeAsLong();
    }

    @Override
    public long getDataSize() {
        return getCount();
    }

    @Override
    public void drop() {
        metadata.remove("complete/" + mapName);
        metadata.remove("several/" + mapName);
    }

    @Override
    public Long remove(Document document) {
        throw new UnsupportedOperationException("an entry is removed together with its document's position");
    }

    /** Unsupported, like {@link #getPositions}, because {@link IndexScan} plans the queries instead of the library. */
    @Override
    public boolean canHandle(Document query) {
        throw new UnsupportedOperationException("IndexScan plans queries");
    }

    @Override
    public Iterable<Long> getPositions(Document query) {
        throw new UnsupportedOperationException("IndexScan plans queries");
    }
}
