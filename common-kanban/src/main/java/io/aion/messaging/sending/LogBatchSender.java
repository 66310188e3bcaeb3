package io.aion.messaging.sending;

import io.aion.messaging.KanbanRefused;
import io.aion.messaging.connection.AckBatch;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.PublishTarget;
import io.aion.threads.Monitors;
import io.aion.threads.Threads;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends copies of in-memory kanban to the kanban log. A kanban is in-memory if its receiver has {@code inMemory: yes}.
 * For speed, RabbitMQ neither writes such a kanban to disk nor routes it to the log.
 *
 * <p>The copies are collected in a {@link LogBatch}. A batch is sent when it is full, or {@link #LINGER} after the
 * previous batch. The first kanban after an idle period is thus logged immediately.
 */
final class LogBatchSender implements AutoCloseable {

    /** The batching interval. It is short enough that users notice no delay in the live status. */
    static final Duration LINGER = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(LogBatchSender.class);

    /** The number of kanban in a full batch. Logging then costs RabbitMQ one message per hundred kanban. */
    private static final int FULL_BATCH_KANBAN_COUNT = 100;

    private static final int FULL_BATCH_BYTES = 256 << 10;

    private final KanbanSender sender;
    private final Names.Instance instance;
    private final PublishTarget target;

    private PendingBatch openBatch = new PendingBatch();
    private long lastSentNanos = System.nanoTime() - LINGER.toNanos();
    /** Whether the background thread is running. It exits when no copies are left. */
    private boolean isSenderThreadRunning;

    private static final class PendingBatch {
        final List<LogBatch.KanbanCopy> copies = new ArrayList<>();
        final CompletableFuture<Void> logged = new CompletableFuture<>();
        int bodyBytes;
        boolean flushRequested;

        /** Returns whether the collected copies would fill this many batches, by number or by size. */
        boolean fillsBatches(int count) {
            return copies.size() >= count * FULL_BATCH_KANBAN_COUNT || bodyBytes >= count * FULL_BATCH_BYTES;
        }
    }

    /**
     * Creates an instance that owns the given sender.
     *
     * @param sender has its own connection, so that no kanban waits behind a batch
     */
    LogBatchSender(KanbanSender sender, Names.Instance instance) {
        this.sender = sender;
        this.instance = instance;
        target = new PublishTarget(Names.afterExchange(instance.service()), Names.batchKey(instance.number()));
    }

    /**
     * Adds a copy. Blocks while the pending copies would fill two batches, which means that the log is stalled.
     *
     * @return completes when RabbitMQ has confirmed the batch
     */
    synchronized CompletableFuture<Void> add(LogBatch.KanbanCopy copy) throws InterruptedException {
        while (openBatch.fillsBatches(2)) {
            wait();
        }
        openBatch.copies.add(copy);
        openBatch.bodyBytes += copy.body().length;
        if (!isSenderThreadRunning) {
            isSenderThreadRunning = true;
            Threads.start("log batch", this::sendAll);
        } else if (openBatch.fillsBatches(1)) {
            notifyAll();
        }
        return openBatch.logged;
    }

    /** Sends the current batch without waiting for more kanban. */
    synchronized void flush() {
        openBatch.flushRequested = !openBatch.copies.isEmpty();
        notifyAll();
    }

    private void sendAll() {
        for (PendingBatch batch = takeDueBatch(); batch != null; batch = takeDueBatch()) {
            send(batch);
        }
    }

    /** Waits until the open batch is due, and takes it. Returns null if the batch is empty. */
    private synchronized @Nullable PendingBatch takeDueBatch() {
        isSenderThreadRunning = !openBatch.copies.isEmpty();
        try {
            Duration remaining = LINGER.minusNanos(System.nanoTime() - lastSentNanos);
            Monitors.await(
                    this,
                    remaining,
                    () -> !isSenderThreadRunning || openBatch.flushRequested || openBatch.fillsBatches(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        notifyAll();
        if (!isSenderThreadRunning) {
            return null;
        }
        PendingBatch batch = openBatch;
        openBatch = new PendingBatch();
        lastSentNanos = System.nanoTime();
        return batch;
    }

    private void send(PendingBatch batch) {
        try {
            byte[] body = LogBatch.write(batch.copies);
            sender.sendNotice(target, instance.service(), instance.number(), LogBatch.CONTENT_TYPE, body)
                    .whenComplete((done, failure) -> complete(batch, failure));
        } catch (InterruptedException | RuntimeException | Error e) {
            complete(batch, e);
        }
    }

    private static void complete(PendingBatch batch, @Nullable Throwable failure) {
        if (failure != null) {
            LOG.warn(
                    "{} sent kanban may be missing from the kanban log: {}", batch.copies.size(), failure.getMessage());
        }
        // A refused batch counts as logged, because RabbitMQ would refuse a retry too.
        if (failure == null || failure instanceof KanbanRefused) {
            AckBatch.run(() -> batch.logged.complete(null));
        } else {
            batch.logged.completeExceptionally(failure);
        }
    }

    /** Sends the last batch, and waits for its confirm as {@link KanbanSender#close} does. */
    @Override
    public void close() {
        flush();
        awaitSent();
        sender.close();
    }

    /** Waits up to 2 s for the last batch to be written. The write is delayed only while the sender is blocked. */
    private synchronized void awaitSent() {
        Threads.runUntilInterrupted(() -> Monitors.await(this, Duration.ofSeconds(2), () -> !isSenderThreadRunning));
    }
}
