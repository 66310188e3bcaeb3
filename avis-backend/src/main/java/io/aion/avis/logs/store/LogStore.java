package io.aion.avis.logs.store;

import static org.springframework.data.mongodb.core.query.Criteria.where;
import static org.springframework.data.mongodb.core.query.Query.query;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.LineReader;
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
 * Blocks in MongoDB: the collection {@code logs.lines} has what they hold, {@code logs} what is known of them. A block counts
 * once it is in {@code logs}, which is written last; so a kill in between leaves nothing half. They are apart so that a
 * start reads a few hundred bytes of each instead of all.
 */
public final class LogStore implements AutoCloseable {

    private static final String ID = "id";
    private static final int PIECE = 5_000;

    /** A block with its lines as they are packed. */
    public record Packed(Block block, byte[] lines) {}

    @Document("logs.lines")
    private record Lines(@Id long id, byte[] data) {}

    private final StoreDatabase database;

    /** @param database closed with this */
    public LogStore(StoreDatabase database) {
        this.database = database;
    }

    /** For collections beside those of the lines. */
    public StoreDatabase database() {
        return database;
    }

    /** What is known of all blocks. @throws DataAccessException the store is away */
    List<Block> load() {
        List<Block> all = new ArrayList<>();
        long last = 0;
        int read;
        do {
            read = 0;
            // In pieces: the embedded store holds an answer in memory, and has a limit for it.
            Query piece = query(where(ID).gt(last)).with(Sort.by(ID)).limit(PIECE);
            for (BlockDocument document : database.template().find(piece, BlockDocument.class)) {
                Block block = document.block();
                all.add(block);
                last = block.id();
                read++;
            }
        } while (read == PIECE);
        // What a kill left of blocks that never counted.
        database.template().remove(query(where(ID).gt(last)), Lines.class);
        return all;
    }

    /**
     * Writes blocks, in the place of those that have their ids; on the disk when this returns.
     *
     * @throws DataAccessException the store is away; the same call again has the same effect
     */
    void write(List<Packed> packed) {
        replace(
                database.template(),
                packed.stream()
                        .map(one -> new Lines(one.block().id(), one.lines()))
                        .toList(),
                Lines::id);
        replace(
                database.durable(),
                packed.stream().map(one -> BlockDocument.of(one.block())).toList(),
                BlockDocument::id);
    }

    private static <T> void replace(MongoOperations mongo, List<T> documents, Function<T, Long> id) {
        if (!documents.isEmpty()) {
            // In order: a block may say how far an output is stored whose lines are in the blocks before it.
            BulkOperations writes =
                    mongo.bulkOps(BulkMode.ORDERED, documents.getFirst().getClass());
            documents.forEach(one -> writes.replaceOne(
                    query(where(ID).is(id.apply(one))),
                    one,
                    FindAndReplaceOptions.options().upsert()));
            writes.execute();
        }
    }

    /** Removes these blocks, and the lines of those. @throws DataAccessException the store is away */
    void remove(List<Block> gone, List<Block> emptied) {
        List<Long> ids =
                Stream.concat(gone.stream(), emptied.stream()).map(Block::id).toList();
        database.template().remove(query(where(ID).in(ids)), Lines.class);
        replace(database.durable(), emptied.stream().map(BlockDocument::of).toList(), BlockDocument::id);
        database.durable()
                .remove(query(where(ID).in(gone.stream().map(Block::id).toList())), BlockDocument.class);
    }

    /** Hands out the lines of a block, oldest first; none where it was removed meanwhile. @throws DataAccessException the store is away */
    public void read(Block block, Consumer<StoredLine> out) {
        Lines found = database.template().findById(block.id(), Lines.class);
        if (found != null) {
            LineReader.read(block, found.data(), out);
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
