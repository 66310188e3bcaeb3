package io.aion.store;

import de.bwaldvogel.mongo.MongoCollection;
import de.bwaldvogel.mongo.MongoDatabase;
import de.bwaldvogel.mongo.backend.AbstractSynchronizedMongoDatabase;
import de.bwaldvogel.mongo.backend.CollectionOptions;
import de.bwaldvogel.mongo.backend.CursorRegistry;
import de.bwaldvogel.mongo.backend.Index;
import de.bwaldvogel.mongo.backend.IndexKey;
import de.bwaldvogel.mongo.oplog.Oplog;
import java.util.List;

/** A MongoDB database that stores each collection and each index in its own map of the data file. */
final class FileBackedDatabase extends AbstractSynchronizedMongoDatabase<Long> {

    /** Maps are named {@code documents/<database>.<collection>} and {@code index/<database>.<collection>/<index>}. */
    static final String DOCUMENTS_PREFIX = "documents/";

    static final String INDEX_PREFIX = "index/";

    private final StoreFile file;

    FileBackedDatabase(String databaseName, StoreFile file, CursorRegistry cursors) {
        super(databaseName, cursors);
        this.file = file;
        initializeNamespacesAndIndexes();
    }

    @Override
    protected Index<Long> openOrCreateUniqueIndex(
            String collectionName, String indexName, List<IndexKey> keys, boolean sparse) {
        // The argument `true` makes the index unique.
        return new StoreIndex(file, indexMapName(collectionName, indexName), indexName, keys, true, sparse);
    }

    @Override
    protected Index<Long> openOrCreateSecondaryIndex(
            String collectionName, String indexName, List<IndexKey> keys, boolean sparse) {
        return new StoreIndex(file, indexMapName(collectionName, indexName), indexName, keys, false, sparse);
    }

    private String indexMapName(String collectionName, String indexName) {
        return INDEX_PREFIX + getFullCollectionNamespace(collectionName) + "/" + indexName;
    }

    @Override
    protected MongoCollection<Long> openOrCreateCollection(String collectionName, CollectionOptions options) {
        return new StoreCollection(
                this,
                collectionName,
                options,
                cursorRegistry,
                file,
                DOCUMENTS_PREFIX + getFullCollectionNamespace(collectionName));
    }

    @Override
    protected void dropIndex(MongoCollection<Long> collection, String indexName) {
        super.dropIndex(collection, indexName);
        file.removeMap(indexMapName(collection.getCollectionName(), indexName));
    }

    @Override
    public void dropCollection(String collectionName, Oplog oplog) {
        super.dropCollection(collectionName, oplog);
        String mapName = DOCUMENTS_PREFIX + getFullCollectionNamespace(collectionName);
        file.removeMap(mapName);
        file.metadata().remove(StoreCollection.sizeKeyOf(mapName));
    }

    @Override
    public void drop(Oplog oplog) {
        super.drop(oplog);
        for (String name : file.mapNames()) {
            if (name.startsWith(DOCUMENTS_PREFIX + databaseName + ".")
                    || name.startsWith(INDEX_PREFIX + databaseName + ".")) {
                file.removeMap(name);
            }
        }
    }

    @Override
    public void moveCollection(MongoDatabase oldDatabase, MongoCollection<?> collection, String newCollectionName) {
        // The collection's name is part of several map names, and a partial rename would lose data. AION never renames
        // a collection.
        throw new de.bwaldvogel.mongo.exception.MongoServerError(
                115, "CommandNotSupported", "this store can't rename a collection; copy it instead");
    }

    @Override
    protected long getStorageSize() {
        return file.fileBytes();
    }

    @Override
    protected long getFileSize() {
        return file.fileBytes();
    }
}
