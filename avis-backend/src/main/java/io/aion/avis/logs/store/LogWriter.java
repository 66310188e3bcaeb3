package io.aion.avis.logs.store;

import io.aion.avis.logs.lines.BlockBuilder;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.Retention;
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
    private static final long FIRST_RETRY_MILLIS = 100;
    private static final long MAX_RETRY_MILLIS = 5_000;
    /** The interval at which expired lines are deleted. */
    private static final long SWEEP_NANOS = TimeUnit.MINUTES.toNanos(10);

    /**
     * The position up to which an instance's output has been read.
     *
     * @param instance the instance's name
     * @param position the opaque position from the source
     */
    public record SourcePosition(String instance, String position) {}

    private final LogStore store;
    private final BlockIndex index;
    private final Retention retention;
    private final Clock clock;
    private final Consumer<List<StoredLine>> listener;
    private final Semaphore freeBytes = new Semaphore(BUFFER_BYTES, true);
    /** The next batch. Guarded by this object's lock, like {@link #blocks}. */
    private WriteBatch pending = new WriteBatch();

    private final List<Runnable> tasks = new ArrayList<>();
    /** Null until the index has been loaded. */
    private @Nullable OpenBlocks blocks;

    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private final Thread thread;
    /** The batch that is being written. Only the writer thread sets it. */
    private volatile WriteBatch writing = new WriteBatch();

    private long lastWrite;
    private long lastSweep;
    private volatile String problem = "";
    private volatile boolean closed;

    /** Creates the writer. {@code listener} receives all lines in order, before they are stored. */
    public LogWriter(
            LogStore store, BlockIndex index, Retention retention, Clock clock, Consumer<List<StoredLine>> listener) {
        this.store = store;
        this.index = index;
        this.retention = retention;
        this.clock = clock;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("log-writer").unstarted(this::run);
        writing.stored.complete(null);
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
        int weight = (int)
                Math.min(BUFFER_BYTES, lines.stream().mapToLong(LogLine::weight).sum());
        freeBytes.acquire(weight);
        synchronized (this) {
            while (blocks == null && !closed) {
                wait();
            }
            if (blocks == null || closed) {
                freeBytes.release(weight);
                throw new InterruptedException("avis-backend ends");
            }
            List<StoredLine> numbered = new ArrayList<>(lines.size());
            blocks.add(lines, position, numbered);
            listener.accept(numbered);
            // The first lines of a batch set its deadline. The first lines without a read position shorten the
            // deadline, because they can't be read again after a crash.
            boolean deadlineChanges = pending.bytes == 0 || position == null && !pending.unrepeatable;
            pending.bytes += weight;
            pending.unrepeatable |= position == null;
            // Wake the writer thread only if its deadline changes or the batch is full.
            if (deadlineChanges || pending.bytes >= BlockBuilder.FULL_BYTES) {
                notifyAll();
            }
        }
    }

    /** Requests an early write. Returns a future that completes when all lines added so far are stored. */
    public synchronized CompletableFuture<Void> flush() {
        if (pending.bytes == 0) {
            return writing.stored;
        }
        if (!pending.awaited) {
            pending.awaited = true;
            notifyAll();
        }
        return pending.stored;
    }

    /**
     * Runs a task on the writer thread between two writes. Closes the open blocks first, so that no stored block grows.
     */
    public synchronized void runBetweenWrites(Runnable task) {
        tasks.add(task);
        notifyAll();
    }

    /** Returns a future that completes when the index has been loaded. */
    public CompletableFuture<Void> loaded() {
        return loaded;
    }

    /** Returns the reason why lines can't be stored, or an empty string. */
    public String problem() {
        return problem;
    }

    private void run() {
        try {
            retry(() -> store.load().forEach(index::put));
            RetentionClock retentionClock = new RetentionClock(index, clock);
            OpenBlocks open = open();
            loaded.complete(null);
            // Backdate both times, so that the first retention check and the first awaited write are due at once.
            lastSweep = System.nanoTime() - SWEEP_NANOS;
            lastWrite = System.nanoTime() - WriteBatch.PAUSE_NANOS;
            do {
                sweep(retentionClock);
                await();
                lastWrite = System.nanoTime();
                store(open);
            } while (!closed || hasPending());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("no logs are stored until avis-backend restarts", e);
            problem = "no logs are stored until avis-backend restarts: " + e;
        } finally {
            cancel();
        }
    }

    private synchronized OpenBlocks open() {
        OpenBlocks open = new OpenBlocks(index);
        blocks = open;
        notifyAll();
        return open;
    }

    private synchronized boolean hasPending() {
        return pending.bytes > 0;
    }

    /** Waits until a write, a task or a retention check is due. */
    private synchronized void await() throws InterruptedException {
        long end = System.nanoTime() + SWEEP_NANOS;
        while (!closed && pending.bytes < BlockBuilder.FULL_BYTES && tasks.isEmpty()) {
            long remaining = (pending.bytes == 0 ? end : lastWrite + pending.intervalNanos()) - System.nanoTime();
            if (remaining <= 0) {
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
    }

    /** Writes the pending batch, and then runs the pending tasks. */
    private void store(OpenBlocks open) throws InterruptedException {
        List<LogStore.Packed> packed;
        List<Runnable> dueTasks;
        synchronized (this) {
            writing = pending;
            pending = new WriteBatch();
            packed = open.takeChanged(clock.millis());
            dueTasks = List.copyOf(tasks);
            if (!dueTasks.isEmpty()) {
                tasks.clear();
                open.close();
            }
        }
        if (!packed.isEmpty()) {
            retry(() -> store.write(packed));
            synchronized (this) {
                packed.forEach(one -> index.put(one.block()));
                open.releaseWritten();
            }
        }
        writing.stored.complete(null);
        freeBytes.release(writing.bytes);
        dueTasks.forEach(Runnable::run);
    }

    /** Deletes old blocks if the size limit is exceeded, or the periodic check is due. */
    private void sweep(RetentionClock retentionClock) throws InterruptedException {
        if (index.bytes() <= retention.maxBytes() && System.nanoTime() - lastSweep < SWEEP_NANOS) {
            return;
        }
        Retention.Plan plan = retention.plan(index, retentionClock.now());
        if (!plan.isEmpty()) {
            retry(() -> store.remove(plan.gone(), plan.emptied()));
            plan.gone().forEach(index::remove);
            plan.emptied().forEach(index::put);
        }
        lastSweep = System.nanoTime();
    }

    private void retry(Runnable write) throws InterruptedException {
        for (long pause = FIRST_RETRY_MILLIS; ; pause = Math.min(2 * pause, MAX_RETRY_MILLIS)) {
            try {
                write.run();
                if (!problem.isEmpty()) {
                    LOG.info("logs are stored again");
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
                    LOG.warn("logs can't be stored, so who sends them waits: {}", e.getMessage());
                }
                problem = "MongoDB does not take logs: " + e.getMessage();
            }
            Thread.sleep(pause);
        }
    }

    /** Fails the unwritten batches, and unblocks the waiting senders. */
    private synchronized void cancel() {
        closed = true;
        for (WriteBatch batch : List.of(writing, pending)) {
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
        if (!loaded.isDone() || !problem.isEmpty() || !Threads.join(thread, CLOSE_TIMEOUT)) {
            thread.interrupt();
        }
    }
}
