package io.aion.sweeper.watch;

import io.aion.log.LogPosition;
import io.aion.spring.AtomicFile;
import io.aion.sweeper.waiting.LastUses;
import io.aion.sweeper.waiting.WaitingKanbanIndex;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Stores the data-sweeper's view of the kanban log in a file, so that it survives a restart. The file records which
 * files are still needed by queued kanban, when each file was last needed, and how far the log has been read.
 */
record KanbanCheckpoint(Path file) {

    private static final int VERSION = 2;
    /** The earlier format, which lacks the last uses of files. */
    private static final int VERSION_WITHOUT_LAST_USES = 1;

    /**
     * The reading progress in the log.
     *
     * @param position the last entry that was read
     * @param unseenBefore when the data-sweeper last missed kanban, as after a gap in the log, in epoch milliseconds. Those
     *     kanban may need any older file
     */
    record ReadProgress(LogPosition position, long unseenBefore) {}

    /**
     * Loads the checkpoint into an empty index. Throws if the file is missing or corrupt.
     *
     * @param monotonicNow the current monotonic time in milliseconds
     * @param wallNow the current wall-clock time in epoch milliseconds
     */
    ReadProgress read(WaitingKanbanIndex index, LastUses lastUses, long monotonicNow, long wallNow) throws IOException {
        try (var in = new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)), new CRC32())) {
            DataInputStream data = new DataInputStream(in);
            int version = data.readInt();
            if (version != VERSION && version != VERSION_WITHOUT_LAST_USES) {
                throw new IOException("the file has an unsupported format version");
            }
            ReadProgress progress = new ReadProgress(new LogPosition(data.readLong(), data.readUTF()), data.readLong());
            index.read(data, monotonicNow);
            if (version == VERSION) {
                lastUses.read(data, wallNow);
            } else {
                // The last uses are unknown, so assume that every file was needed until now.
                lastUses.recordUseOfAll(wallNow);
            }
            long checksum = in.getChecksum().getValue();
            if (data.readLong() != checksum) {
                throw new IOException("it is damaged");
            }
            return progress;
        }
    }

    /** Writes a temporary file, which {@link #commit} then moves into place. */
    void writeTempFile(ReadProgress progress, WaitingKanbanIndex index, LastUses lastUses) throws IOException {
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(tempFile());
        try (var out = new CheckedOutputStream(
                new BufferedOutputStream(Files.newOutputStream(tempFile(), StandardOpenOption.CREATE_NEW)),
                new CRC32())) {
            DataOutputStream data = new DataOutputStream(out);
            data.writeInt(VERSION);
            data.writeLong(progress.position().offset());
            data.writeUTF(progress.position().id());
            data.writeLong(progress.unseenBefore());
            index.write(data);
            lastUses.write(data);
            data.writeLong(out.getChecksum().getValue());
        }
    }

    void commit() throws IOException {
        AtomicFile.fsync(tempFile());
        Files.move(tempFile(), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes the temporary file after a failed write, because the disk may be full. */
    void discard() {
        tempFile().toFile().delete();
    }

    private Path tempFile() {
        return file.resolveSibling("." + file.getFileName() + ".new");
    }
}
