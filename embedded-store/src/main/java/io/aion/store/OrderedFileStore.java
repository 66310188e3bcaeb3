package io.aion.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.SingleFileStore;
import org.jspecify.annotations.Nullable;

/**
 * Writes H2's file in an order that survives a power cut. A disk may store the blocks between two syncs in any order,
 * and H2 syncs only after a commit. This class also syncs:
 *
 * <ul>
 *   <li>before the last block of a commit. H2 checks only a commit's first and last block, so it would not notice a
 *     missing block in between.
 *   <li>before the file's header. If the header points to an incomplete commit, H2 may recover an older commit than the
 *     last complete one.
 * </ul>
 */
class OrderedFileStore extends SingleFileStore {

    /** H2's block size. */
    static final int BLOCK_BYTES = 4096;

    /** The page size. A commit rewrites each changed page, so small pages reduce disk wear. H2's default is 16 KiB. */
    static final int PAGE_BYTES = BLOCK_BYTES;

    /**
     * Limits recovery time. Each commit adds a chunk, and H2 scans all chunks after a power cut, at about a thousand
     * per second on an SD card.
     */
    private static final int MAX_SMALL_CHUNKS = 500;

    /** A chunk with fewer blocks than this counts as small. */
    private static final int SMALL_CHUNK_BLOCKS = 64;

    private long bytesWritten;
    private @Nullable FileChannel syncChannel;

    OrderedFileStore(int cacheMegabytes) {
        super(Map.of("cacheSize", cacheMegabytes, "pageSplitSize", PAGE_BYTES));
    }

    /** Returns the bytes written since the file was opened. Call it only from the committing thread. */
    long bytesWritten() {
        return bytesWritten;
    }

    /** Returns whether compaction should merge small chunks, regardless of their fill rate. */
    boolean isFragmented() {
        return smallChunks().size() > MAX_SMALL_CHUNKS;
    }

    @Override
    public Collection<SFChunk> getRewriteCandidates() {
        return isFragmented() ? smallChunks() : getChunks().values();
    }

    private List<SFChunk> smallChunks() {
        return getChunks().values().stream()
                .filter(chunk -> chunk.len < SMALL_CHUNK_BLOCKS)
                .toList();
    }

    /**
     * Syncs only the data. H2 would also sync the file's timestamp, which writes 20 KB to the file system's journal.
     */
    @Override
    public void sync() {
        try {
            // Open only after H2 has locked the file: closing any channel to it releases this process's locks.
            if (syncChannel == null) {
                syncChannel = FileChannel.open(Path.of(getFileName()), StandardOpenOption.WRITE);
            }
            syncChannel.force(false);
        } catch (IOException e) {
            throw DataUtils.newMVStoreException(DataUtils.ERROR_WRITING_FAILED, "Could not sync {0}", getFileName(), e);
        }
    }

    @Override
    public void close() {
        try (FileChannel _ = syncChannel) {
            super.close();
        } catch (IOException e) {
            throw DataUtils.newMVStoreException(
                    DataUtils.ERROR_WRITING_FAILED, "Could not close {0}", getFileName(), e);
        }
    }

    @Override
    protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer bytes) {
        bytesWritten += bytes.remaining();
        // Write the body (all but the last block), sync, and then write the rest. The file's header, at position 0, is
        // written entirely after the sync: its blocks have checksums, so their order does not matter.
        int bodyLength = position == 0 ? 0 : Math.max(0, bytes.remaining() - BLOCK_BYTES);
        super.writeFully(chunk, position, bytes.slice(bytes.position(), bodyLength));
        if (bodyLength > 0 && position + bodyLength >= size()) {
            // Extend the file with an empty last block now, so that only the first of the commit's two syncs has to
            // write the file system's journal.
            super.writeFully(chunk, position + bodyLength, ByteBuffer.allocate(BLOCK_BYTES));
        }
        sync();
        super.writeFully(chunk, position + bodyLength, bytes.position(bytes.position() + bodyLength));
    }
}
