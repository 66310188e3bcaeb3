package io.aion.messaging.state;

import io.aion.threads.Threads;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The append-only file with an instance's state. An appended record is immediately safe from a process crash. It is
 * safe from a power cut once it is synced to disk, about one second later. This class writes through {@code java.io},
 * because an interrupt would close a {@code FileChannel} in the middle of a record. Not thread-safe.
 */
public final class StateJournal {

    private static final Logger LOG = LoggerFactory.getLogger(StateJournal.class);

    /** Delays each sync, because a sync per kanban would wear out flash storage and slow the handler down. */
    private static final Executor SYNC_EXECUTOR =
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, task -> Threads.start("flush", task));
    /** The journal is compacted when it has doubled and grown by this many more bytes. */
    private static final int COMPACTION_SLACK_BYTES = 1 << 20;

    private final Path folder;
    private final Path path;
    private final AtomicBoolean hasUnsyncedRecords = new AtomicBoolean();
    /** The length in bytes of the complete records, which is where the next record starts. */
    private long size;

    /** The length in bytes after the last compaction; 0 before the first. */
    private long compactedSize;

    /**
     * Creates a journal.
     *
     * @param folder created with the first record
     */
    public StateJournal(Path folder) {
        this.folder = folder;
        path = folder.resolve("journal");
    }

    /** Syncs all appended records to disk. Any thread may call this. */
    public void sync() {
        if (hasUnsyncedRecords.getAndSet(false)) {
            try (FileChannel file = FileChannel.open(path);
                    FileChannel directory = FileChannel.open(folder)) {
                file.force(true);
                // Also sync the directory, so that a new file's name survives a power cut.
                directory.force(true);
            } catch (IOException e) {
                LOG.warn("could not sync {} to disk: {}", path, e.toString());
            }
        }
    }

    /** Applies all records up to the first incomplete one. If the file can't be read, no later {@link #append} succeeds. */
    void replay(Consumer<JournalRecord> consumer) {
        if (!Files.exists(path)) {
            return;
        }
        try {
            byte[] content = Files.readAllBytes(path);
            for (int end = 0; end < content.length; end++) {
                if (content[end] == '\n') {
                    Optional<JournalRecord> record = JournalRecord.read(Arrays.copyOfRange(content, (int) size, end));
                    if (record.isEmpty()) {
                        break;
                    }
                    consumer.accept(record.get());
                    size = end + 1L;
                }
            }
            if (size < content.length) {
                truncateDamaged(Arrays.copyOfRange(content, (int) size, content.length));
            }
        } catch (IOException e) {
            LOG.warn("the state in {} can't be read or repaired: {}", path, e.toString());
        }
    }

    /** Appends a record completely or not at all. */
    void append(JournalRecord record) throws IOException {
        byte[] line = toLine(record);
        if (size == 0) {
            Files.createDirectories(folder);
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            if (file.length() != size) {
                throw new IOException(path + " was changed by another process."
                        + " Only one process may use the state of an instance. Restart the instance");
            }
            try {
                file.seek(size);
                file.write(line);
            } catch (IOException e) {
                file.setLength(size);
                throw e;
            }
        }
        size += line.length;
        if (!hasUnsyncedRecords.getAndSet(true)) {
            SYNC_EXECUTOR.execute(this::sync);
        }
    }

    /**
     * Replaces the file with these records, if it exceeds twice its last compacted size plus {@link #COMPACTION_SLACK_BYTES}.
     */
    void compactIfDue(Supplier<List<JournalRecord>> records) {
        if (size <= 2 * compactedSize + COMPACTION_SLACK_BYTES) {
            return;
        }
        Path temp = folder.resolve("journal.new");
        try {
            try (FileOutputStream file = new FileOutputStream(temp.toFile());
                    OutputStream out = new BufferedOutputStream(file)) {
                for (JournalRecord record : records.get()) {
                    out.write(toLine(record));
                }
                out.flush();
                file.getFD().sync();
            }
            long newSize = Files.size(temp);
            Files.move(temp, path, StandardCopyOption.ATOMIC_MOVE);
            size = newSize;
        } catch (IOException e) {
            LOG.warn("{} can't be compacted: {}", path, e.toString());
        }
        compactedSize = size;
    }

    private void truncateDamaged(byte[] damagedTail) throws IOException {
        LOG.warn(
                "the last {} bytes of {} are an incomplete record, possibly from a power cut. Moving those bytes to the file journal.damaged",
                damagedTail.length,
                path);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(size);
        }
        Files.write(folder.resolve("journal.damaged"), damagedTail);
    }

    private static byte[] toLine(JournalRecord record) {
        byte[] json = record.write();
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }
}
