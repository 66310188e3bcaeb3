package io.aion.messaging.connection;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores prefetched message bodies: on the heap up to a limit, and beyond that in unlinked temporary files.
 *
 * <p>This is needed because RabbitMQ's prefetch counts messages, not bytes. Pausing the socket would block all queues
 * on the connection, and RabbitMQ closes a connection that it cannot write to.
 */
public final class Spool {
    private static final Logger LOG = LoggerFactory.getLogger(Spool.class);

    /**
     * A body up to this size always stays on the heap, because it takes less space than the message's properties do
     * anyway.
     */
    private static final int SMALL_BODY_BYTES = 1 << 10;

    /**
     * The size at which a new file is started. A file's disk space is freed only when all its bodies are released. With
     * a single file, a lasting backlog would make that file grow forever.
     */
    private static final long ROLLOVER_BYTES = 8 << 20;

    private static final long HEAP_LIMIT_BYTES =
            Long.getLong("io.aion.spool.bytes", Runtime.getRuntime().maxMemory() / 48);

    private final long heapLimitBytes;
    private final Path folder;
    /**
     * Lets one thread at a time decode a body from a file. It is fair, so that one queue's backlog does not keep
     * another queue waiting.
     */
    private final Lock decodeLock = new ReentrantLock(true);

    private long heapBytes;
    private @Nullable SpoolFile currentFile;
    private boolean hasWarned;

    /** Creates a spool that uses 1/48 of the heap (a fixed size in AION's services) and the JVM's temporary folder. */
    public Spool() {
        this(HEAP_LIMIT_BYTES, Path.of(System.getProperty("java.io.tmpdir")));
    }

    Spool(long heapLimitBytes, Path folder) {
        this.heapLimitBytes = heapLimitBytes;
        this.folder = folder;
    }

    /** A stored body. Only the first call of {@link #release} or {@link #abandon} has an effect. */
    public interface SpooledBody {
        /**
         * Returns the bytes, which the caller must not modify.
         *
         * @throws UncheckedIOException if the file cannot be read, for example after {@link #release}
         */
        byte[] bytes();

        /** Returns the size without reading a file. */
        default int size() {
            return bytes().length;
        }

        /**
         * Applies the decoder. Bodies in files are decoded one at a time, because decoding needs several times their
         * size.
         */
        default <T> T decode(Function<byte[], T> decoder) {
            return decoder.apply(bytes());
        }

        /** Frees the storage. The body must not be read afterwards. */
        default void release() {}

        /**
         * Abandons a body that another thread may still be reading. If the body is in a file, that file stays open
         * until the garbage collector closes it.
         */
        default void abandon() {}

        /** Returns the bytes and releases the body. */
        default byte[] readAndRelease() {
            byte[] bytes = bytes();
            release();
            return bytes;
        }
    }

    /** Stores a body. It stays on the heap if no file can be written. */
    public synchronized SpooledBody store(byte[] bytes) {
        if (bytes.length <= SMALL_BODY_BYTES) {
            return () -> bytes;
        }
        // The first body on the heap may exceed the limit, so that a large kanban without a backlog needs no file.
        if (heapBytes > 0 && heapBytes + bytes.length > heapLimitBytes) {
            try {
                return writeToFile(bytes);
            } catch (IOException e) {
                if (!hasWarned) {
                    hasWarned = true;
                    LOG.warn(
                            "could not write a buffer file to {}, so waiting kanban stay in memory and may fill the heap: {}",
                            folder,
                            e.toString());
                }
            }
        }
        heapBytes += bytes.length;
        return new HeapBody(bytes);
    }

    private SpooledBody writeToFile(byte[] bytes) throws IOException {
        SpoolFile file = currentFile;
        if (file == null || file.bodyCount == 0 || file.size >= ROLLOVER_BYTES) {
            file = new SpoolFile(folder);
            currentFile = file;
        }
        SpooledBody body = new FileBody(file, bytes.length);
        try {
            file.content.seek(file.size);
            file.content.write(bytes);
        } catch (IOException e) {
            body.release();
            throw e;
        }
        file.size += bytes.length;
        return body;
    }

    private static final class SpoolFile {
        /** Not a FileChannel, which would be closed for all threads if one of them were interrupted. */
        final RandomAccessFile content;

        long size;
        int bodyCount;

        SpoolFile(Path folder) throws IOException {
            Path path = Files.createTempFile(folder, "aion-spool", "");
            try {
                content = new RandomAccessFile(path.toFile(), "rw");
            } finally {
                // The open file stays usable, and the system frees its space when the file is closed or the process
                // dies.
                Files.delete(path);
            }
        }
    }

    private final class HeapBody implements SpooledBody {
        private final byte[] bytes;
        private boolean released;

        HeapBody(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public byte[] bytes() {
            return bytes;
        }

        @Override
        public void release() {
            synchronized (Spool.this) {
                heapBytes -= released ? 0 : bytes.length;
                released = true;
            }
        }

        @Override
        public void abandon() {
            release();
        }
    }

    private final class FileBody implements SpooledBody {
        private final SpoolFile file;
        private final long offset;
        private final int length;
        private boolean released;

        FileBody(SpoolFile file, int length) {
            this.file = file;
            this.length = length;
            offset = file.size;
            file.bodyCount++;
        }

        @Override
        public int size() {
            return length;
        }

        @Override
        public <T> T decode(Function<byte[], T> decoder) {
            decodeLock.lock();
            try {
                return decoder.apply(bytes());
            } finally {
                decodeLock.unlock();
            }
        }

        @Override
        public byte[] bytes() {
            byte[] bytes = new byte[length];
            synchronized (Spool.this) {
                try {
                    file.content.seek(offset);
                    file.content.readFully(bytes);
                } catch (IOException e) {
                    throw new UncheckedIOException("a buffered kanban can't be read back from " + folder, e);
                }
            }
            return bytes;
        }

        @Override
        public void release() {
            synchronized (Spool.this) {
                if (!released && --file.bodyCount == 0) {
                    try {
                        file.content.close();
                    } catch (IOException e) {
                        LOG.debug("closing a file in {}: {}", folder, e.toString());
                    }
                }
                released = true;
            }
        }

        @Override
        public void abandon() {
            synchronized (Spool.this) {
                released = true;
                // The file's body count will never reach zero now, so let go of the file and start a new one.
                currentFile = null;
            }
        }
    }
}
