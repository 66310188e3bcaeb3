package io.aion.avis.logs.store;

import static org.springframework.data.mongodb.core.query.Criteria.where;
import static org.springframework.data.mongodb.core.query.Query.query;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockDecoder;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.spring.mongo.StoreDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.dao.DataAccessException;
import org.springframework.data.annotation.Id;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.BulkOperations;
import org.springframework.data.mongodb.core.BulkOperations.BulkMode;
import org.springframework.data.mongodb.core.FindAndReplaceOptions;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.query.Query;

/**
 * Stores blocks of log lines in MongoDB. A block holds consecutive lines of one service.
 *
 * <p>The collection {@code logs.lines} holds the lines, and {@code logs} holds the metadata. The metadata is written
 * last and commits the block, so a crash leaves no partial block. Separate collections also let startup load the
 * metadata without the lines.
 */
public final class LogStore implements AutoCloseable {

    private static final String ID_FIELD = "id";
    private static final int PAGE_SIZE = 5_000;

    /** A block with its compressed lines. */
    public record CompressedBlock(Block block, byte[] lines) {}

    @Document("logs.lines")
    private record Lines(@Id long id, byte[] data) {}

    private final StoreDatabase database;

    /** Creates a store that closes the database when it is closed. */
    public LogStore(StoreDatabase database) {
        this.database = database;
    }

    /** Returns the database, for access to other collections. */
    public StoreDatabase database() {
        return database;
    }

    /**
     * Loads the metadata of all blocks.
     *
     * @throws DataAccessException if the store is unreachable
     */
    List<Block> load() {
        List<Block> blocks = new ArrayList<>();
        long lastId = 0;
        int readInPage;
        do {
            readInPage = 0;
            // Read in pages, because the embedded store limits the size of a result.
            Query page =
                    query(where(ID_FIELD).gt(lastId)).with(Sort.by(ID_FIELD)).limit(PAGE_SIZE);
            for (BlockDocument document : database.template().find(page, BlockDocument.class)) {
                Block block = document.toBlock();
                blocks.add(block);
                lastId = block.id();
                readInPage++;
            }
        } while (readInPage == PAGE_SIZE);
        // Delete the lines of blocks that a crash left uncommitted.
        database.template().remove(query(where(ID_FIELD).gt(lastId)), Lines.class);
        return blocks;
    }

    /**
     * Inserts or replaces blocks, and waits until they are on disk.
     *
     * @throws DataAccessException if the store is unreachable; the call can safely be repeated
     */
    void write(List<CompressedBlock> blocks) {
        upsert(
                database.template(),
                blocks.stream()
                        .map(item -> new Lines(item.block().id(), item.lines()))
                        .toList(),
                Lines::id);
        upsert(
                database.durableTemplate(),
                blocks.stream().map(item -> BlockDocument.of(item.block())).toList(),
                BlockDocument::id);
    }

    private static <T> void upsert(MongoOperations mongo, List<T> documents, Function<T, Long> idOf) {
        if (!documents.isEmpty()) {
            // Keep the order. A block records how far its source has been read. If it were stored before an earlier
            // block, a crash could lose that earlier block's lines for good.
            BulkOperations writes =
                    mongo.bulkOps(BulkMode.ORDERED, documents.getFirst().getClass());
            documents.forEach(item -> writes.replaceOne(
                    query(where(ID_FIELD).is(idOf.apply(item))),
                    item,
                    FindAndReplaceOptions.options().upsert()));
            writes.execute();
        }
    }

    /**
     * Deletes the blocks in {@code deleted} completely. Those in {@code emptied} lose only their lines, because their
     * metadata records how far their source has been read.
     *
     * @throws DataAccessException if the store is unreachable
     */
    void remove(List<Block> deleted, List<Block> emptied) {
        List<Long> ids =
                Stream.concat(deleted.stream(), emptied.stream()).map(Block::id).toList();
        database.template().remove(query(where(ID_FIELD).in(ids)), Lines.class);
        upsert(
                database.durableTemplate(),
                emptied.stream().map(BlockDocument::of).toList(),
                BlockDocument::id);
        database.durableTemplate()
                .remove(query(where(ID_FIELD).in(deleted.stream().map(Block::id).toList())), BlockDocument.class);
    }

    /**
     * Passes a block's lines to the consumer, oldest first. Does nothing if the block was deleted.
     *
     * @throws DataAccessException if the store is unreachable
     */
    public void read(Block block, Consumer<StoredLine> out) {
        Lines found = database.template().findById(block.id(), Lines.class);
        if (found != null) {
            BlockDecoder.read(block, found.data(), out);
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
