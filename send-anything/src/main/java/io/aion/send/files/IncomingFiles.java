package io.aion.send.files;

import static io.aion.send.files.FileSegment.shortened;

import io.aion.send.plan.TransferPaths;
import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.ProtocolViolationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/**
 * Receives the files of one kanban. They are written to a staging folder, and moved to their final location once all
 * are on disk.
 *
 * <p>The data arrives in numbered chunks. Each chunk holds segments, which are byte ranges of files. A progress file
 * counts the written and the synced chunks, so that an interrupted transfer can resume.
 */
public final class IncomingFiles implements AutoCloseable {

    /** The bytes between two syncs. This limits both the data to resend after a power cut and the final sync. */
    private static final long BATCH_BYTES = 64L << 20;

    /** A file that is being written. */
    private record OpenFile(String name, long size, FileChannel channel) {}

    private final Path owner;
    private final String key;
    private final Path folder;
    private final ReceivingDisk disk;
    private final ProgressFile progress;
    private volatile long announced;
    /** Chunks below this number may have been partly written before a crash, so their files may already exist. */
    private final long unverifiedBelow;

    private DiskSyncer.SyncBatch batch;
    private @Nullable OpenFile openFile;
    /** The bytes received on this connection. */
    private volatile long bytes;

    private long batchStart;
    /** An estimate of the bytes received on earlier connections. */
    private final long earlierBytes;

    private volatile boolean closed;

    /**
     * Starts a transfer, or resumes an interrupted one.
     *
     * @param owner the folder of the receiving instance
     * @param key identifies the transfer; must be a valid folder name
     * @param fingerprint a hash of the sender's file list; earlier progress counts only if the hash is unchanged
     * @param announced the total size of the files
     * @param fresh whether the sender starts with the first chunk regardless of earlier progress
     */
    IncomingFiles(
            Path owner, String key, long fingerprint, long announced, boolean fresh, DiskSyncer syncer, long keepFree)
            throws IOException {
        this.owner = owner;
        this.key = key;
        this.announced = announced;
        folder = FilePlacement.stage(owner, key);
        disk = new ReceivingDisk(Files.getFileStore(folder), keepFree);
        ProgressFile saved = ProgressFile.open(folder.resolve(IncomingFileStore.PROGRESS), fingerprint);
        if (!saved.stored() && (fresh || saved.written() == 0)) {
            saved.restart();
            FileSystemUtils.deleteRecursively(folder.resolve(TransferPaths.FILES));
            FileSystemUtils.deleteRecursively(folder.resolve(TransferPaths.PAYLOADS));
        }
        progress = saved;
        unverifiedBelow = saved.unverifiedBelow();
        earlierBytes = Math.min(announced, saved.written() * ChunkFrame.CAPACITY);
        batch = syncer.begin();
    }

    ReceivingDisk disk() {
        return disk;
    }

    /** Returns whether the transfer is already complete. */
    public boolean isStored() {
        return progress.stored();
    }

    /** Returns the number of the first missing chunk. */
    public synchronized long nextChunk() {
        return progress.written();
    }

    /** Estimates the remaining bytes. */
    public long remainingBytes() {
        return closed || progress.stored() ? 0 : Math.max(0, announced - earlierBytes - bytes);
    }

    /** Increases the announced total size. */
    void announce(long more) {
        announced += more;
    }

    /** Writes a single segment from aion-core, the original AION. Such a transfer cannot be resumed. */
    synchronized void write(FileSegment segment) throws IOException {
        if (!closed) {
            write(segment, segment.folder());
            // Such a transfer has no numbered chunks, so it records 0 of them.
            endFullBatch(0);
        }
    }

    /** Writes a chunk, unless another connection has taken over. */
    public synchronized void write(ChunkFrame chunk) throws IOException {
        if (closed) {
            return;
        }
        if (chunk.number() != progress.written()) {
            throw new ProtocolViolationException(
                    "chunk " + chunk.number() + " came, where " + progress.written() + " was expected");
        }
        ByteBuffer segments = chunk.segments();
        while (segments.hasRemaining()) {
            write(FileSegment.next(segments), chunk.number() < unverifiedBelow);
        }
        progress.written(chunk.number() + 1);
        endFullBatch(chunk.number() + 1);
    }

    /**
     * Validates and writes a segment. Unless {@code mayExist}, an existing file or folder means that two names collide.
     */
    private void write(FileSegment segment, boolean mayExist) throws IOException {
        String fault = TransferPaths.validate(segment.name());
        if (!fault.isEmpty()) {
            throw new ProtocolViolationException(
                    "a file can't be called '" + shortened(segment.name()) + "' here: " + fault);
        }
        Path target = folder.resolve(segment.name());
        if (segment.folder()) {
            makeFolder(target, mayExist);
            return;
        }
        int length = segment.data().remaining();
        bytes += length;
        if (segment.offset() < 0 || segment.offset() + length > segment.size() || bytes > announced) {
            throw new ProtocolViolationException(
                    "more bytes came of file " + shortened(segment.name()) + " than were announced");
        }
        OpenFile file = openFile;
        if (file == null || !file.name().equals(segment.name())) {
            checkComplete();
            file = new OpenFile(segment.name(), segment.size(), open(target, segment, mayExist));
            openFile = file;
        }
        // Skip a long segment of zeros, so that it becomes a hole. A disk without sparse files needs space for the gap.
        FileSegment written = segment.withoutZeros();
        long position = written.offset();
        if (!disk.supportsHoles() && position > file.channel().size()) {
            disk.requireSpace(position - file.channel().size(), 0);
        }
        while (written.data().hasRemaining()) {
            position += file.channel().write(written.data(), position);
        }
        if (position == segment.size()) {
            openFile = null;
            batch.finish(file.channel(), folder);
        }
    }

    private void makeFolder(Path target, boolean mayExist) throws IOException {
        Files.createDirectories(target.getParent());
        try {
            Files.createDirectory(target);
        } catch (FileAlreadyExistsException e) {
            if (!mayExist) {
                throw nameCollision(target);
            }
        }
    }

    /**
     * Creates the file for a segment at offset 0. For a later offset, reopens the file and checks that the earlier
     * bytes exist.
     */
    private FileChannel open(Path target, FileSegment segment, boolean mayExist) throws IOException {
        Set<java.nio.file.OpenOption> options = segment.offset() > 0
                ? Set.of(StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)
                : Set.of(
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS,
                        mayExist ? StandardOpenOption.CREATE : StandardOpenOption.CREATE_NEW);
        FileChannel channel;
        try {
            channel = FileChannel.open(target, options);
        } catch (FileAlreadyExistsException e) {
            throw nameCollision(target);
        } catch (NoSuchFileException e) {
            if (segment.offset() > 0) {
                throw new ProtocolViolationException(
                        "file " + shortened(segment.name()) + " does not begin at its beginning");
            }
            Files.createDirectories(target.getParent());
            channel = FileChannel.open(target, options);
        }
        if (channel.size() < segment.offset()) {
            channel.close();
            throw new ProtocolViolationException("a part of file " + shortened(segment.name()) + " is missing");
        }
        // Runs of zeros are not written, so cut off any old data that an attempt before a crash left beyond this
        // offset.
        return channel.truncate(segment.offset());
    }

    private ProtocolViolationException nameCollision(Path target) {
        return new ProtocolViolationException(
                "two files are called " + shortened(folder.relativize(target).toString())
                        + " on the disk there, which does not tell capital letters or forms of Unicode apart; rename one");
    }

    private void checkComplete() throws ProtocolViolationException {
        if (openFile != null) {
            throw new ProtocolViolationException(
                    "file " + shortened(openFile.name()) + " ended before its " + openFile.size() + " bytes had come");
        }
    }

    /**
     * Starts a sync if at least {@link #BATCH_BYTES} have been written since the last one. After the sync, records the
     * given number of chunks as durable.
     */
    private void endFullBatch(long chunks) {
        if (bytes - batchStart < BATCH_BYTES) {
            return;
        }
        batchStart = bytes;
        if (openFile != null) {
            // The file is not complete yet, so it stays open (false).
            batch.force(openFile.channel(), false);
        }
        DiskSyncer.SyncBatch ended = batch;
        batch = ended.end(() -> {
            try {
                if (ended.failure() == null) {
                    progress.synced(chunks);
                }
            } catch (IOException e) {
                // The next batch records its progress. Until then, a power cut only causes more resending.
            }
        });
    }

    /**
     * Syncs the files and moves them into place, after the last chunk.
     *
     * @param callback receives null on success, or the failure
     */
    public void finish(long chunks, Consumer<@Nullable IOException> callback) throws IOException {
        DiskSyncer.SyncBatch last = complete(chunks);
        // Run outside the lock, because the callback may need it.
        last.end(() -> callback.accept(last.failure() == null ? moveIntoPlace() : last.failure()));
    }

    private synchronized DiskSyncer.SyncBatch complete(long chunks) throws IOException {
        checkActive();
        checkComplete();
        if (chunks != progress.written()) {
            throw new ProtocolViolationException(progress.written() + " of " + chunks + " chunks have come");
        }
        // After a resume, the files of earlier attempts may not be synced yet, so they are included.
        DiskSyncer.forceAll(folder, batch, unverifiedBelow > 0);
        return batch;
    }

    private void checkActive() throws IOException {
        if (closed) {
            throw new IOException("another connection goes on with it");
        }
    }

    private synchronized @Nullable IOException moveIntoPlace() {
        try {
            checkActive();
            progress.resetSynced();
            FilePlacement.move(folder, owner, key);
            progress.markStored();
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    /** Stops accepting data, and keeps the staged files for a resumed transfer. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (openFile != null) {
            openFile.channel().close();
        }
        batch.discard();
        progress.close();
    }

    /** Stops accepting data, and deletes the staged files. */
    void discard() throws IOException {
        close();
        FileSystemUtils.deleteRecursively(folder);
    }
}
