package io.aion.send.files;

import io.aion.cache.PayloadGone;
import io.aion.cache.Payloads;
import io.aion.send.protocol.ChunkFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Packs a kanban's files into chunks for the transfer to another device, combining small files and omitting the holes
 * of sparse files. Chunk boundaries depend only on names, sizes and holes, so a resumed transfer can skip chunks
 * without reading any file.
 *
 * <p>A cached payload is binary data of the kanban that is kept in Redis instead of on disk. It is packed like a file.
 */
public final class ChunkPacker implements AutoCloseable {

    /** A file is split across chunks only if at least this many bytes fit into the current one. */
    private static final int MIN_SEGMENT_BYTES = 16 * 1024;

    /**
     * Limits how many large cached payloads are in memory at once. A payload takes up to 16 MiB, and is read in one
     * piece.
     */
    private static final Semaphore LARGE_PAYLOAD_PERMITS = new Semaphore(2);
    /** Medium payloads have their own permits, so that they do not wait behind slow large ones. */
    private static final Semaphore MEDIUM_PAYLOAD_PERMITS = new Semaphore(2);

    private static final int LARGE_PAYLOAD_BYTES = 4 << 20;
    private static final int MEDIUM_PAYLOAD_BYTES = 1 << 20;

    private final OutgoingFiles files;
    private final Payloads payloads;
    private int entryIndex;
    private long entryOffset;
    /** Index of the next hole of the current file. */
    private int holeIndex;

    private long chunkCount;
    private long byteCount;
    private @Nullable FileChannel openFile;
    private byte @Nullable [] cachedPayload;
    /** The semaphore from which the current payload holds a permit; null if it needs none. */
    private @Nullable Semaphore heldPermit;

    /**
     * Creates a packer.
     *
     * @param payloads reads the payloads that are in the cache
     */
    public ChunkPacker(OutgoingFiles files, Payloads payloads) {
        this.files = files;
        this.payloads = payloads;
    }

    /**
     * Skips all chunks before {@code firstChunk}.
     *
     * @return false if there are fewer chunks
     */
    public boolean skipTo(long firstChunk, ChunkFrame chunk) throws IOException, UnsendableException {
        while (chunkCount < firstChunk) {
            if (!pack(chunk, false)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Packs the next chunk.
     *
     * @return false if no data is left
     */
    public boolean pack(ChunkFrame chunk) throws IOException, UnsendableException {
        return pack(chunk, true);
    }

    /** Returns the number of chunks packed or skipped. */
    public long chunkCount() {
        return chunkCount;
    }

    /** Returns the number of file bytes packed or skipped. */
    public long byteCount() {
        return byteCount;
    }

    /**
     * Fills one chunk with segments. A segment ends at a hole, at the end of its file, or at the end of the chunk.
     *
     * @param shouldRead false to only advance the position, without reading any data
     */
    private boolean pack(ChunkFrame chunk, boolean shouldRead) throws IOException, UnsendableException {
        ByteBuffer out = chunk.begin();
        while (entryIndex < files.entries().size()) {
            OutgoingEntry entry = files.entries().get(entryIndex);
            byte[] name = entry.name().getBytes(StandardCharsets.UTF_8);
            List<FileHole> holes = entry.holes();
            boolean isAtHole = holeIndex < holes.size() && holes.get(holeIndex).start() == entryOffset;
            long from = isAtHole ? holes.get(holeIndex).end() : entryOffset;
            int nextHoleIndex = isAtHole ? holeIndex + 1 : holeIndex;
            long remaining =
                    (nextHoleIndex < holes.size() ? holes.get(nextHoleIndex).start() : entry.size()) - from;
            // Skipping a hole takes a second header, for the empty segment below.
            int capacity = out.remaining() - FileSegment.headerSize(name) * (isAtHole ? 2 : 1);
            if (capacity < Math.min(remaining, MIN_SEGMENT_BYTES) || capacity < 0) {
                break;
            }
            if (isAtHole) {
                // Before skipping the hole, send an empty segment at its start. When the receiver opens or reopens a
                // file, it requires the segment's offset to be within the file's current length.
                packSegment(entry, name, out, 0, shouldRead);
            }
            entryOffset = from;
            holeIndex = nextHoleIndex;
            packSegment(entry, name, out, (int) Math.min(remaining, capacity), shouldRead);
            if (entryOffset == entry.size()) {
                finishEntry(entry, shouldRead);
            }
        }
        if (chunk.isEmpty()) {
            return false;
        }
        chunkCount++;
        return true;
    }

    private void packSegment(OutgoingEntry entry, byte[] name, ByteBuffer out, int length, boolean shouldRead)
            throws IOException, UnsendableException {
        if (shouldRead) {
            FileSegment.writeHeader(out, name, entry.isFolder(), entry.size(), entryOffset, length);
            read(entry, out, length);
        } else {
            out.position(out.position() + FileSegment.headerSize(name) + length);
        }
        entryOffset += length;
        byteCount += length;
    }

    private void read(OutgoingEntry entry, ByteBuffer out, int length) throws IOException, UnsendableException {
        if (length == 0) {
            return;
        }
        Path source = entry.localPath();
        if (source == null) {
            out.put(loadCachedPayload(entry), (int) entryOffset, length);
            return;
        }
        FileChannel in = openFile;
        if (in == null) {
            in = entry.open();
            openFile = in;
        }
        int limit = out.limit();
        out.limit(out.position() + length);
        for (long from = entryOffset; out.hasRemaining(); ) {
            int bytesRead = in.read(out, from);
            if (bytesRead < 0) {
                throw OutgoingEntry.modifiedError(source);
            }
            from += bytesRead;
        }
        out.limit(limit);
    }

    private byte[] loadCachedPayload(OutgoingEntry entry) throws UnsendableException {
        byte[] bytes = cachedPayload;
        if (bytes == null) {
            if (entry.size() > MEDIUM_PAYLOAD_BYTES) {
                Semaphore permits = entry.size() > LARGE_PAYLOAD_BYTES ? LARGE_PAYLOAD_PERMITS : MEDIUM_PAYLOAD_PERMITS;
                permits.acquireUninterruptibly();
                heldPermit = permits;
            }
            try {
                bytes = files.readCached(entry, payloads);
            } catch (PayloadGone e) {
                throw new UnsendableException(String.valueOf(e.getMessage()));
            }
            cachedPayload = bytes;
        }
        return bytes;
    }

    private void finishEntry(OutgoingEntry entry, boolean wasRead) throws IOException, UnsendableException {
        close();
        entryIndex++;
        entryOffset = 0;
        holeIndex = 0;
        if (wasRead && !entry.isFolder()) {
            entry.checkUnchanged();
        }
    }

    /** Releases the current file or payload. The packer stays usable, and calls this itself after each entry. */
    @Override
    public void close() throws IOException {
        cachedPayload = null;
        if (heldPermit != null) {
            heldPermit.release();
            heldPermit = null;
        }
        if (openFile != null) {
            openFile.close();
            openFile = null;
        }
    }
}
