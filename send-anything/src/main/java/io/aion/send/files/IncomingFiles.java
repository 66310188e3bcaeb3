package io.aion.send.files;

import static io.aion.send.files.FileSegment.abbreviate;

import io.aion.send.plan.TransferPaths;
import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.ProtocolViolationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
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

    private final Path instanceFolder;
    private final String transferKey;
    private final Path stagingFolder;
    private final ReceivingDisk disk;
    private final ProgressFile progress;
    private volatile long announcedBytes;
    /**
     * Chunks with a lower number than this may have been partly written by an earlier attempt, so their files may
     * already exist.
     */
    private final long partialChunksBelow;

    private DiskSyncer.SyncBatch batch;
    private @Nullable OpenFile openFile;
    /** The bytes received on this connection. */
    private volatile long receivedBytes;

    /** The value of {@link #receivedBytes} when the current sync batch began. */
    private long batchStartBytes;
    /** An estimate of the bytes received on earlier connections. */
    private final long earlierBytes;

    private volatile boolean closed;

    /**
     * Starts a transfer, or resumes an interrupted one.
     *
     * @param instanceFolder the folder of the receiving instance
     * @param transferKey identifies the transfer; must be a valid folder name
     * @param fingerprint a hash of the sender's file list; earlier progress counts only if the hash is unchanged
     * @param announcedBytes the total size of the files
     * @param fromStart whether the sender starts with the first chunk regardless of earlier progress
     * @param syncers provides the syncer of a disk
     */
    IncomingFiles(
            Path instanceFolder,
            String transferKey,
            long fingerprint,
            long announcedBytes,
            boolean fromStart,
            Function<FileStore, DiskSyncer> syncers,
            long minFreeBytes)
            throws IOException {
        this.instanceFolder = instanceFolder;
        this.transferKey = transferKey;
        this.announcedBytes = announcedBytes;
        stagingFolder = FilePlacement.createStagingFolder(instanceFolder, transferKey);
        disk = new ReceivingDisk(Files.getFileStore(stagingFolder), minFreeBytes);
        ProgressFile savedProgress =
                ProgressFile.open(stagingFolder.resolve(IncomingFileStore.PROGRESS_FILE), fingerprint);
        if (!savedProgress.isComplete() && (fromStart || savedProgress.writtenChunks() == 0)) {
            savedProgress.restart();
            FileSystemUtils.deleteRecursively(stagingFolder.resolve(TransferPaths.FILES_FOLDER));
            FileSystemUtils.deleteRecursively(stagingFolder.resolve(TransferPaths.PAYLOAD_FOLDER));
        }
        progress = savedProgress;
        partialChunksBelow = savedProgress.partialChunksBelow();
        earlierBytes = Math.min(announcedBytes, savedProgress.writtenChunks() * ChunkFrame.CAPACITY_BYTES);
        batch = syncers.apply(disk.store()).firstBatch();
    }

    Path instanceFolder() {
        return instanceFolder;
    }

    ReceivingDisk disk() {
        return disk;
    }

    /** Returns whether the transfer is already complete. */
    public boolean isComplete() {
        return progress.isComplete();
    }

    /** Returns the number of the first missing chunk. */
    public long nextChunk() {
        return progress.writtenChunks();
    }

    /** Estimates the remaining bytes. */
    public long remainingBytes() {
        return closed || progress.isComplete() ? 0 : Math.max(0, announcedBytes - earlierBytes - receivedBytes);
    }

    /** Increases the announced total size. */
    void addAnnouncedBytes(long byteCount) {
        announcedBytes += byteCount;
    }

    /** Writes a single segment from aion-core, the original AION. Such a transfer cannot be resumed. */
    synchronized void write(FileSegment segment) throws IOException {
        if (!closed) {
            write(segment, segment.isFolder());
            // Such a transfer has no numbered chunks, so it records 0 of them.
            endBatchIfFull(0);
        }
    }

    /** Writes a chunk, unless another connection has taken over. Returns {@link #remainingBytes}. */
    public synchronized long write(ChunkFrame chunk) throws IOException {
        if (closed) {
            return 0;
        }
        if (chunk.chunkNumber() != progress.writtenChunks()) {
            throw new ProtocolViolationException(
                    "chunk " + chunk.chunkNumber() + " arrived, but " + progress.writtenChunks() + " was expected");
        }
        ByteBuffer segments = chunk.segments();
        while (segments.hasRemaining()) {
            write(FileSegment.read(segments), chunk.chunkNumber() < partialChunksBelow);
        }
        progress.recordWritten(chunk.chunkNumber() + 1);
        endBatchIfFull(chunk.chunkNumber() + 1);
        return remainingBytes();
    }

    /**
     * Validates and writes a segment. If {@code mayExist} is false, an existing file or folder means that two names
     * collide.
     */
    private void write(FileSegment segment, boolean mayExist) throws IOException {
        String nameError = TransferPaths.validationError(segment.name());
        if (!nameError.isEmpty()) {
            throw new ProtocolViolationException(
                    "a file can't be called '" + abbreviate(segment.name()) + "' here: " + nameError);
        }
        Path target = stagingFolder.resolve(segment.name());
        if (segment.isFolder()) {
            createNamed(segment.name(), () -> createFolder(target, mayExist));
            return;
        }
        int length = segment.data().remaining();
        receivedBytes += length;
        if (segment.offset() < 0 || segment.offset() + length > segment.fileSize() || receivedBytes > announcedBytes) {
            throw new ProtocolViolationException(
                    "received more bytes of file " + abbreviate(segment.name()) + " than were announced");
        }
        OpenFile file = openFile;
        if (file == null || !file.name().equals(segment.name())) {
            checkNoFileOpen();
            file = new OpenFile(
                    segment.name(),
                    segment.fileSize(),
                    createNamed(segment.name(), () -> open(target, segment, mayExist)));
            openFile = file;
        }
        // Skip a long segment of zeros, so that it becomes a hole. A disk without sparse files needs space for the gap.
        FileSegment trimmed = segment.withoutZeros();
        long position = trimmed.offset();
        if (!disk.supportsHoles() && position > file.channel().size()) {
            disk.requireSpace(position - file.channel().size(), 0);
        }
        while (trimmed.data().hasRemaining()) {
            position += file.channel().write(trimmed.data(), position);
        }
        if (position == segment.fileSize()) {
            openFile = null;
            batch.finishFile(file.channel(), stagingFolder);
        }
    }

    /**
     * Creates a file or folder, and refuses the transfer if the disk does not accept its name. The error code does not
     * show that: for a colon, exFAT reports EINVAL or ENOENT, depending on its driver. So the name counts as the cause if
     * it fails both before and after a plain name has worked.
     */
    private <T> T createNamed(String name, DiskCall<T> creation) throws IOException {
        try {
            return creation.call();
        } catch (FileSystemException e) {
            Path probe = stagingFolder.resolve("probe");
            FileSystemUtils.deleteRecursively(probe);
            Files.createFile(Files.createDirectory(probe).resolve("file"));
            FileSystemUtils.deleteRecursively(probe);
        }
        try {
            return creation.call();
        } catch (FileSystemException e) {
            throw new ProtocolViolationException("the receiving disk does not accept the name " + abbreviate(name)
                    + (e.getReason() == null ? "" : " (" + e.getReason() + ")")
                    + ". Rename the file or folder. FAT, exFAT and Windows shares do not allow \" * : < > ? \\ |");
        }
    }

    private Path createFolder(Path target, boolean mayExist) throws IOException {
        Files.createDirectories(target.getParent());
        try {
            Files.createDirectory(target);
        } catch (FileAlreadyExistsException e) {
            if (!mayExist) {
                throw nameCollision(target);
            }
        }
        return target;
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
                        "file " + abbreviate(segment.name()) + " does not start at offset 0");
            }
            Files.createDirectories(target.getParent());
            channel = FileChannel.open(target, options);
        }
        if (channel.size() < segment.offset()) {
            channel.close();
            throw new ProtocolViolationException("a part of file " + abbreviate(segment.name()) + " is missing");
        }
        // Runs of zeros are not written, so cut off any old data that an attempt before a crash left beyond this
        // offset.
        return channel.truncate(segment.offset());
    }

    private ProtocolViolationException nameCollision(Path target) {
        return new ProtocolViolationException(
                "two files are called "
                        + abbreviate(stagingFolder.relativize(target).toString())
                        + " on the receiving disk, because its file system treats names that differ only in case or Unicode normalization as equal. Rename one of the files");
    }

    private void checkNoFileOpen() throws ProtocolViolationException {
        if (openFile != null) {
            throw new ProtocolViolationException("file " + abbreviate(openFile.name()) + " ended before its "
                    + openFile.size() + " bytes had arrived");
        }
    }

    /**
     * Starts a sync if at least {@link #BATCH_BYTES} have been written since the last one. After the sync, records the
     * given number of chunks as durable.
     */
    private void endBatchIfFull(long chunkCount) {
        if (receivedBytes - batchStartBytes < BATCH_BYTES) {
            return;
        }
        batchStartBytes = receivedBytes;
        if (openFile != null) {
            // The file is not complete yet, so sync it without closing it.
            batch.syncInBackground(openFile.channel(), false);
        }
        DiskSyncer.SyncBatch endedBatch = batch;
        batch = endedBatch.end(() -> {
            try {
                if (endedBatch.failure() == null) {
                    progress.recordSynced(chunkCount);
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
    public void finish(long chunkCount, Consumer<@Nullable IOException> callback) throws IOException {
        DiskSyncer.SyncBatch lastBatch = prepareFinalSync(chunkCount);
        // Run outside the lock, because the callback may need it.
        lastBatch.end(() -> callback.accept(lastBatch.failure() == null ? moveIntoPlace() : lastBatch.failure()));
    }

    private synchronized DiskSyncer.SyncBatch prepareFinalSync(long chunkCount) throws IOException {
        checkActive();
        checkNoFileOpen();
        if (chunkCount != progress.writtenChunks()) {
            throw new ProtocolViolationException(
                    "the transfer ended after " + progress.writtenChunks() + " of " + chunkCount + " chunks");
        }
        // After a resume, the files of earlier attempts may not be synced yet, so they are included.
        DiskSyncer.syncTree(stagingFolder, batch, partialChunksBelow > 0);
        return batch;
    }

    private void checkActive() throws IOException {
        if (closed) {
            throw new IOException("another connection has taken over this transfer");
        }
    }

    private synchronized @Nullable IOException moveIntoPlace() {
        try {
            checkActive();
            // Reset the count of synced chunks, so that a reboot during the move restarts the transfer.
            progress.resetSynced();
            FilePlacement.moveIntoPlace(stagingFolder, instanceFolder, transferKey);
            progress.markComplete();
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
        FileSystemUtils.deleteRecursively(stagingFolder);
    }
}
