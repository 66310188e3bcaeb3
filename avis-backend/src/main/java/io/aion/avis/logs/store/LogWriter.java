package io.aion.avis.logs.store;

import io.aion.avis.logs.lines.BlockBuilder;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.LogRetention;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.threads.Threads;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.bson.BSONException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Writes log lines in batches and applies the retention policy, on a single thread. Each line gets its sequence number
 * and reaches the listeners at once, before it is stored. While MongoDB is unreachable, nothing is acknowledged, and
 * senders block when the buffer is full.
 *
 * <p>MongoDB stores the lines in <em>blocks</em>: documents with consecutive lines of one service. A service's current
 * block is <em>open</em>, and grows with each write. The <em>index</em> lists all stored blocks in memory. A
 * <em>batch</em> consists of the lines that were added between two writes.
 */
public final class LogWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

    /** The buffer size in bytes, for the batch being written and the next one together. */
    private static final int BUFFER_BYTES = 2 << 20;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final long INITIAL_BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 5_000;
    /** The interval at which expired lines are deleted. */
    private static final long RETENTION_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

    /**
     * The position up to which an instance's output has been read.
     *
     * @param instance the instance's name
     * @param position the opaque position from the source
     */
    public record SourcePosition(String instance, String position) {}

    private final LogStore store;
    private final BlockIndex index;
    private final LogRetention retention;
    private final Clock clock;
    private final Consumer<List<StoredLine>> listener;
    private final Semaphore freeBytes = new Semaphore(BUFFER_BYTES, true);
    /** The next batch. Guarded by this object's lock, like {@link #openBlocks}. */
    private WriteBatch pendingBatch = new WriteBatch();

    private final List<Runnable> tasks = new ArrayList<>();
    /** Null until the index has been loaded. */
    private @Nullable OpenBlocks openBlocks;

    private final CompletableFuture<Void> indexLoaded = new CompletableFuture<>();
    private final Thread thread;
    /** The batch that is being written. Only the writer thread sets it. */
    private volatile WriteBatch inFlightBatch = new WriteBatch();

    private long lastWriteNanos;
    private long lastRetentionNanos;
    private volatile String problem = "";
    private volatile boolean closed;

    /** Creates the writer. {@code listener} receives all lines in order, before they are stored. */
    public LogWriter(
            LogStore store,
            BlockIndex index,
            LogRetention retention,
            Clock clock,
            Consumer<List<StoredLine>> listener) {
        this.store = store;
        this.index = index;
        this.retention = retention;
        this.clock = clock;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("log-writer").unstarted(this::run);
        inFlightBatch.stored.complete(null);
    }

    /** Starts the writer thread, without waiting for MongoDB. */
    public void start() {
        thread.start();
    }

    /** Adds lines, and returns a future that completes when they are stored. */
    public CompletableFuture<Void> write(List<LogLine> lines) throws InterruptedException {
        add(lines, null);
        return flush();
    }

    /**
     * Adds lines to the next batch. Blocks while the buffer is full.
     *
     * @param position the source's read position after these lines, or {@code null} if the source can't be read again
     * @throws InterruptedException if the thread is interrupted, or the writer is closed
     */
    public void add(List<LogLine> lines, @Nullable SourcePosition position) throws InterruptedException {
        // Cap the size, so that lines that exceed the whole buffer do not block forever.
        int bytes = (int) Math.min(
                BUFFER_BYTES, lines.stream().mapToLong(LogLine::estimatedBytes).sum());
        freeBytes.acquire(bytes);
        synchronized (this) {
            while (openBlocks == null && !closed) {
                wait();
            }
            if (openBlocks == null || closed) {
                freeBytes.release(bytes);
                throw new InterruptedException("avis-backend ends");
            }
            List<StoredLine> storedLines = new ArrayList<>(lines.size());
            openBlocks.add(lines, position, storedLines);
            listener.accept(storedLines);
            // The first lines of a batch set the deadline for writing it. The deadline is shortened when the batch
            // first gets lines without a read position, because such lines can't be read again after a crash.
            boolean deadlineChanges = pendingBatch.bytes == 0 || position == null && !pendingBatch.hasVolatileLines;
            pendingBatch.bytes += bytes;
            pendingBatch.hasVolatileLines |= position == null;
            // Wake the writer thread only if its deadline changes or the batch is full.
            if (deadlineChanges || pendingBatch.bytes >= BlockBuilder.FULL_BLOCK_BYTES) {
                notifyAll();
            }
        }
    }

    /** Requests an early write. Returns a future that completes when all lines added so far are stored. */
    public synchronized CompletableFuture<Void> flush() {
        if (pendingBatch.bytes == 0) {
            return inFlightBatch.stored;
        }
        if (!pendingBatch.isAwaited) {
            pendingBatch.isAwaited = true;
            notifyAll();
        }
        return pendingBatch.stored;
    }

    /**
     * Runs a task on the writer thread between two writes. Closes the open blocks first, so that no stored block grows.
     */
    public synchronized void runBetweenWrites(Runnable task) {
        tasks.add(task);
        notifyAll();
    }

    /** Returns a future that completes when the index has been loaded. */
    public CompletableFuture<Void> indexLoaded() {
        return indexLoaded;
    }

    /** Returns the reason why lines can't be stored, or an empty string. */
    public String problem() {
        return problem;
    }

    private void run() {
        try {
            runWithRetry(() -> store.load().forEach(index::put));
            RetentionClock retentionClock = new RetentionClock(index, clock);
            OpenBlocks blocks = initOpenBlocks();
            indexLoaded.complete(null);
            // Backdate both times, so that the first retention check is due at once. So is the first write that a
            // caller waits for.
            lastRetentionNanos = System.nanoTime() - RETENTION_INTERVAL_NANOS;
            lastWriteNanos = System.nanoTime() - WriteBatch.AWAITED_INTERVAL_NANOS;
            do {
                applyRetention(retentionClock);
                awaitWork();
                lastWriteNanos = System.nanoTime();
                writePendingBatch(blocks);
            } while (!closed || hasPending());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("log storage stopped after an error, and no logs are stored until you restart avis-backend", e);
            problem = "log storage stopped after an error, and no logs are stored until you restart avis-backend: " + e;
        } finally {
            cancelPendingWrites();
        }
    }

    private synchronized OpenBlocks initOpenBlocks() {
        OpenBlocks blocks = new OpenBlocks(index);
        openBlocks = blocks;
        notifyAll();
        return blocks;
    }

    private synchronized boolean hasPending() {
        return pendingBatch.bytes > 0;
    }

    /** Waits until a write, a task or a retention check is due. */
    private synchronized void awaitWork() throws InterruptedException {
        long idleDeadline = System.nanoTime() + RETENTION_INTERVAL_NANOS;
        while (!closed && pendingBatch.bytes < BlockBuilder.FULL_BLOCK_BYTES && tasks.isEmpty()) {
            long remaining = (pendingBatch.bytes == 0 ? idleDeadline : lastWriteNanos + pendingBatch.intervalNanos())
                    - System.nanoTime();
            if (remaining <= 0) {
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
    }

    /** Writes the pending batch, and then runs the pending tasks. */
    private void writePendingBatch(OpenBlocks blocks) throws InterruptedException {
        List<LogStore.CompressedBlock> changedBlocks;
        List<Runnable> dueTasks;
        synchronized (this) {
            inFlightBatch = pendingBatch;
            pendingBatch = new WriteBatch();
            changedBlocks = blocks.takeChanged(clock.millis());
            dueTasks = List.copyOf(tasks);
            if (!dueTasks.isEmpty()) {
                tasks.clear();
                blocks.closeAll();
            }
        }
        if (!changedBlocks.isEmpty()) {
            runWithRetry(() -> store.write(changedBlocks));
            synchronized (this) {
                changedBlocks.forEach(compressed -> index.put(compressed.block()));
                blocks.releaseWritten();
            }
        }
        inFlightBatch.stored.complete(null);
        freeBytes.release(inFlightBatch.bytes);
        dueTasks.forEach(Runnable::run);
    }

    /** Deletes old blocks if the size limit is exceeded, or the periodic check is due. */
    private void applyRetention(RetentionClock retentionClock) throws InterruptedException {
        if (index.totalBytes() <= retention.maxBytes()
                && System.nanoTime() - lastRetentionNanos < RETENTION_INTERVAL_NANOS) {
            return;
        }
        LogRetention.DeletionPlan plan = retention.plan(index, retentionClock.now());
        if (!plan.isEmpty()) {
            runWithRetry(() -> store.remove(plan.toDelete(), plan.toEmpty()));
            plan.toDelete().forEach(index::remove);
            plan.toEmpty().forEach(index::put);
        }
        lastRetentionNanos = System.nanoTime();
    }

    private void runWithRetry(Runnable operation) throws InterruptedException {
        for (long backoffMillis = INITIAL_BACKOFF_MILLIS;
                ;
                backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS)) {
            try {
                operation.run();
                if (!problem.isEmpty()) {
                    LOG.info("storing logs works again");
                }
                problem = "";
                return;
            } catch (DataAccessException | BSONException e) {
                // BSONException means a malformed response. Retry in this case too, because the store may be replaced
                // with a version that works.
                if (closed) {
                    throw new InterruptedException();
                }
                if (problem.isEmpty()) {
                    LOG.warn(
                            "could not write logs to MongoDB. Log senders are blocked until a retry succeeds: {}",
                            e.getMessage());
                }
                problem = "could not write logs to MongoDB: " + e.getMessage();
            }
            Thread.sleep(backoffMillis);
        }
    }

    /** Fails the unwritten batches, and unblocks the waiting senders. */
    private synchronized void cancelPendingWrites() {
        closed = true;
        for (WriteBatch batch : List.of(inFlightBatch, pendingBatch)) {
            batch.stored.completeExceptionally(new CancellationException("avis-backend ends"));
            freeBytes.release(batch.bytes);
        }
        notifyAll();
    }

    /**
     * Spends up to two seconds storing pending lines, because senders that do not wait for an acknowledgement will not
     * resend them.
     */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        if (!indexLoaded.isDone() || !problem.isEmpty() || !Threads.join(thread, CLOSE_TIMEOUT)) {
            thread.interrupt();
        }
    }
}
