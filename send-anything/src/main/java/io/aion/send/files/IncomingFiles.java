package io.aion.send.files;

import static io.aion.send.files.FileSegment.shortened;

import io.aion.send.plan.TransferPaths;
import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.ProtocolViolation;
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
 * The files of one kanban while they arrive. They are written into a folder of their own, and moved to their place when all of
 * them are on the disk.
 */
public final class IncomingFiles implements AutoCloseable {

    /** After so many bytes, what was written is brought to the disk: less is sent again after a power cut, and the end is quick. */
    private static final long BATCH_BYTES = 64L << 20;

    /** A file that is being written. */
    private record OpenFile(String name, long size, FileChannel channel) {}

    private final Path owner;
    private final String key;
    private final Path folder;
    private final ReceivingDisk disk;
    private final ProgressFile progress;
    private volatile long announced;
    /** As {@link ProgressFile#doubtful()}. */
    private final long doubtful;

    private DiskSyncer.SyncBatch batch;
    private @Nullable OpenFile open;
    /** Bytes that came in this connection. */
    private volatile long bytes;

    private long batchStart;
    /** About as many are here from earlier ones. */
    private final long before;

    private volatile boolean closed;

    /**
     * Begins, or goes on where the last one stopped.
     *
     * @param owner folder of the instance whose files they will be
     * @param key of this transfer; a name that a folder can have
     * @param announced bytes of all files
     * @param fresh whether the sending device begins with the first chunk in any case
     */
    IncomingFiles(
            Path owner, String key, long fingerprint, long announced, boolean fresh, DiskSyncer syncer, long keepFree)
            throws IOException {
        this.owner = owner;
        this.key = key;
        this.announced = announced;
        folder = FilePlacement.stage(owner, key);
        disk = new ReceivingDisk(Files.getFileStore(folder), keepFree);
        ProgressFile found = ProgressFile.open(folder.resolve(IncomingFileStore.PROGRESS), fingerprint);
        if (!found.stored() && (fresh || found.written() == 0)) {
            found.restart();
            FileSystemUtils.deleteRecursively(folder.resolve(TransferPaths.FILES));
            FileSystemUtils.deleteRecursively(folder.resolve(TransferPaths.PAYLOADS));
        }
        progress = found;
        doubtful = found.doubtful();
        before = Math.min(announced, found.written() * ChunkFrame.CAPACITY);
        batch = syncer.begin();
    }

    ReceivingDisk disk() {
        return disk;
    }

    /** Whether all of it is here since an earlier time. */
    public boolean isStored() {
        return progress.stored();
    }

    /** The number of the first chunk that is missing. */
    public synchronized long next() {
        return progress.written();
    }

    /** About as many bytes are still to come. */
    public long left() {
        return closed || progress.stored() ? 0 : Math.max(0, announced - before - bytes);
    }

    /** So many bytes more are to come than was said. */
    void announce(long more) {
        announced += more;
    }

    /** Writes a segment that came without a chunk: nobody goes on with such a transfer after a break. */
    synchronized void write(FileSegment segment) throws IOException {
        if (!closed) {
            write(segment, segment.folder());
            endFullBatch(0);
        }
    }

    /** Writes a chunk, unless another connection has taken over. */
    public synchronized void write(ChunkFrame chunk) throws IOException {
        if (closed) {
            return;
        }
        if (chunk.number() != progress.written()) {
            throw new ProtocolViolation(
                    "chunk " + chunk.number() + " came, where " + progress.written() + " was expected");
        }
        ByteBuffer segments = chunk.segments();
        while (segments.hasRemaining()) {
            write(FileSegment.next(segments), chunk.number() < doubtful);
        }
        progress.written(chunk.number() + 1);
        endFullBatch(chunk.number() + 1);
    }

    private void write(FileSegment segment, boolean again) throws IOException {
        String fault = TransferPaths.fault(segment.name());
        if (!fault.isEmpty()) {
            throw new ProtocolViolation("a file can't be called '" + shortened(segment.name()) + "' here: " + fault);
        }
        Path target = folder.resolve(segment.name());
        if (segment.folder()) {
            makeFolder(target, again);
            return;
        }
        int length = segment.data().remaining();
        bytes += length;
        if (segment.offset() < 0 || segment.offset() + length > segment.size() || bytes > announced) {
            throw new ProtocolViolation(
                    "more bytes came of file " + shortened(segment.name()) + " than were announced");
        }
        OpenFile file = open;
        if (file == null || !file.name().equals(segment.name())) {
            checkComplete();
            file = new OpenFile(segment.name(), segment.size(), open(target, segment, again));
            open = file;
        }
        FileSegment written = segment.withoutZeros();
        long at = written.offset();
        if (!disk.keepsHoles() && at > file.channel().size()) {
            disk.require(at - file.channel().size(), 0);
        }
        while (written.data().hasRemaining()) {
            at += file.channel().write(written.data(), at);
        }
        if (at == segment.size()) {
            open = null;
            batch.finish(file.channel(), folder);
        }
    }

    private void makeFolder(Path target, boolean again) throws IOException {
        Files.createDirectories(target.getParent());
        try {
            Files.createDirectory(target);
        } catch (FileAlreadyExistsException e) {
            if (!again) {
                throw twice(target);
            }
        }
    }

    private FileChannel open(Path target, FileSegment segment, boolean again) throws IOException {
        Set<java.nio.file.OpenOption> how = segment.offset() > 0
                ? Set.of(StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)
                : Set.of(
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS,
                        again ? StandardOpenOption.CREATE : StandardOpenOption.CREATE_NEW);
        FileChannel channel;
        try {
            channel = FileChannel.open(target, how);
        } catch (FileAlreadyExistsException e) {
            throw twice(target);
        } catch (NoSuchFileException e) {
            if (segment.offset() > 0) {
                throw new ProtocolViolation("file " + shortened(segment.name()) + " does not begin at its beginning");
            }
            Files.createDirectories(target.getParent());
            channel = FileChannel.open(target, how);
        }
        if (channel.size() < segment.offset()) {
            channel.close();
            throw new ProtocolViolation("a part of file " + shortened(segment.name()) + " is missing");
        }
        // Zeros are not written, so nothing of an attempt before a crash may stay in their place.
        return channel.truncate(segment.offset());
    }

    private ProtocolViolation twice(Path target) {
        return new ProtocolViolation(
                "two files are called " + shortened(folder.relativize(target).toString())
                        + " on the disk there, which does not tell capital letters or forms of Unicode apart; rename one");
    }

    private void checkComplete() throws ProtocolViolation {
        if (open != null) {
            throw new ProtocolViolation(
                    "file " + shortened(open.name()) + " ended before its " + open.size() + " bytes had come");
        }
    }

    private void endFullBatch(long chunks) {
        if (bytes - batchStart < BATCH_BYTES) {
            return;
        }
        batchStart = bytes;
        if (open != null) {
            batch.force(open.channel(), false);
        }
        DiskSyncer.SyncBatch ended = batch;
        batch = ended.end(() -> {
            try {
                if (ended.failure() == null) {
                    progress.synced(chunks);
                }
            } catch (IOException e) {
                // The next one tells; until then more is sent again after a power cut.
            }
        });
    }

    /**
     * All chunks have come.
     *
     * @param then told when all is in its place, or why not
     */
    public void finish(long chunks, Consumer<@Nullable IOException> then) throws IOException {
        DiskSyncer.SyncBatch last = complete(chunks);
        // Without the lock: who is told may ask for it.
        last.end(() -> then.accept(last.failure() == null ? place() : last.failure()));
    }

    private synchronized DiskSyncer.SyncBatch complete(long chunks) throws IOException {
        checkActive();
        checkComplete();
        if (chunks != progress.written()) {
            throw new ProtocolViolation(progress.written() + " of " + chunks + " chunks have come");
        }
        DiskSyncer.forceAll(folder, batch, doubtful > 0);
        return batch;
    }

    private void checkActive() throws IOException {
        if (closed) {
            throw new IOException("another connection goes on with it");
        }
    }

    private synchronized @Nullable IOException place() {
        try {
            checkActive();
            progress.beginAgainAfterPowerCut();
            FilePlacement.move(folder, owner, key);
            progress.store();
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    /** Takes nothing more. What is there stays, for the next time. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (open != null) {
            open.channel().close();
        }
        batch.discard();
        progress.close();
    }

    /** The same, and nothing stays. */
    void discard() throws IOException {
        close();
        FileSystemUtils.deleteRecursively(folder);
    }
}
