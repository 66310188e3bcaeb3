package io.aion.send.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * Stores the progress of an incoming file transfer, so that it can resume. The files arrive in numbered chunks. After a
 * process crash, the transfer resumes after the last written chunk. After a reboot, it resumes after the last chunk
 * that was synced to disk. A changed boot ID reveals the reboot.
 *
 * <p>The file holds six longs: the fingerprint, the two halves of the boot ID, the number of written chunks, the number
 * of synced chunks, and a flag that is 1 once the transfer is complete.
 *
 * @param rebootMarker a marker file that records a reboot during the transfer. After a reboot, any unsynced chunk may
 *     or may not have survived on disk. /
 */
record ProgressFile(FileChannel file, ByteBuffer fields, Path rebootMarker) implements AutoCloseable {

    private static final Path BOOT_ID_FILE = Path.of("/proc/sys/kernel/random/boot_id");
    private static final int WRITTEN_OFFSET = 3 * Long.BYTES;
    private static final int SYNCED_OFFSET = WRITTEN_OFFSET + Long.BYTES;
    private static final int COMPLETE_OFFSET = SYNCED_OFFSET + Long.BYTES;
    private static final int FILE_BYTES = COMPLETE_OFFSET + Long.BYTES;

    /**
     * Opens or creates the file.
     *
     * @param fingerprint identifies the expected files; a different value resets the progress
     */
    static ProgressFile open(Path path, long fingerprint) throws IOException {
        FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        ByteBuffer fields = ByteBuffer.allocate(FILE_BYTES);
        file.read(fields, 0);
        UUID bootId = bootId();
        Path rebootMarker = path.resolveSibling("rebooted");
        boolean isSameTransfer = !fields.hasRemaining() && fields.getLong(0) == fingerprint;
        if (!isSameTransfer) {
            fields.clear().put(new byte[FILE_BYTES]);
            fields.putLong(0, fingerprint);
        } else if (fields.getLong(Long.BYTES) != bootId.getMostSignificantBits()
                || fields.getLong(2 * Long.BYTES) != bootId.getLeastSignificantBits()) {
            // The boot ID has changed, so only the synced chunks count as written.
            fields.putLong(WRITTEN_OFFSET, fields.getLong(SYNCED_OFFSET));
            if (fields.getLong(SYNCED_OFFSET) > 0) {
                Files.write(rebootMarker, new byte[0]);
            }
        }
        fields.putLong(Long.BYTES, bootId.getMostSignificantBits())
                .putLong(2 * Long.BYTES, bootId.getLeastSignificantBits());
        file.write(fields.clear(), 0);
        return new ProgressFile(file, fields, rebootMarker);
    }

    /** Returns whether the file records a completed transfer. */
    static boolean recordsCompletion(Path path) {
        try {
            byte[] bytes = Files.readAllBytes(path);
            return bytes.length == FILE_BYTES && ByteBuffer.wrap(bytes).getLong(COMPLETE_OFFSET) != 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the kernel's boot ID. Without one, returns a random ID, so that a reboot is assumed. */
    private static UUID bootId() throws IOException {
        try {
            return UUID.fromString(Files.readString(BOOT_ID_FILE).strip());
        } catch (NoSuchFileException | IllegalArgumentException e) {
            return UUID.randomUUID();
        }
    }

    long writtenChunks() {
        return fields.getLong(WRITTEN_OFFSET);
    }

    /**
     * Returns the number of the first chunk that no earlier attempt can have written to disk, even in part. After a
     * process crash, only the chunk after the written ones may be partly on disk. After a reboot, any chunk may be, so
     * the result is {@link Long#MAX_VALUE}. Returns 0 for a transfer that starts from the beginning.
     */
    long partialChunksBelow() {
        return writtenChunks() == 0 ? 0 : Files.exists(rebootMarker) ? Long.MAX_VALUE : writtenChunks() + 1;
    }

    /** Records the number of written chunks, without syncing the file. */
    void recordWritten(long chunks) throws IOException {
        put(WRITTEN_OFFSET, chunks);
    }

    /** Durably records the number of synced chunks. */
    void recordSynced(long chunks) throws IOException {
        put(SYNCED_OFFSET, chunks);
        file.force(false);
    }

    /**
     * Resets the synced count before the files are moved to their destination, so that a reboot during the move
     * restarts the transfer. The written count still applies after a process crash.
     */
    void resetSynced() throws IOException {
        if (fields.getLong(SYNCED_OFFSET) > 0) {
            recordSynced(0);
        }
    }

    /** Resets all progress. */
    void restart() throws IOException {
        resetSynced();
        put(WRITTEN_OFFSET, 0);
        Files.deleteIfExists(rebootMarker);
    }

    boolean isComplete() {
        return fields.getLong(COMPLETE_OFFSET) != 0;
    }

    /** Marks the transfer as complete. If a power cut loses this mark, the files are sent again. */
    void markComplete() throws IOException {
        put(COMPLETE_OFFSET, 1);
    }

    private synchronized void put(int offset, long value) throws IOException {
        fields.putLong(offset, value);
        file.write(fields.duplicate().limit(offset + Long.BYTES).position(offset), offset);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
