package io.aion.status.rules.group;

import io.aion.messaging.sending.OutputSender;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends in order on a channel and a thread of its own, so that a full queue does not block the group's thread. */
final class SendBuffer implements AutoCloseable {

    /** Two batches of kanban that go in memory. Less than the prefetch, which the other rules of the group need too. */
    private static final int FULL = 200;
    /** Two such batches of large kanban. */
    private static final long FULL_BYTES = 512 << 10;

    /** Of all buffers together. Beyond it, each takes more only when it is empty, so a blocked rule stops no other. */
    private static final long ALL_FULL_BYTES = 4 << 20;

    /** In milliseconds. A queue that has room confirms much sooner. */
    private static final long STALLED_AFTER = 2_000;

    /** Publishes one message, and returns its confirm. */
    interface Message {
        CompletableFuture<Void> send(OutputSender sender) throws InterruptedException;
    }

    private final Supplier<OutputSender> open;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("rule-send").factory());
    /** When each unconfirmed message was added. */
    private final Queue<Long> added = new LinkedBlockingQueue<>();

    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong allBytes;
    private @Nullable OutputSender sender;

    /**
     * @param allBytes counts what the buffers of all rules hold
     * @param open called for the first message; most buffers never get one
     */
    SendBuffer(AtomicLong allBytes, Supplier<OutputSender> open) {
        this.allBytes = allBytes;
        this.open = open;
    }

    /** Returns at once, also if it is full. */
    synchronized CompletableFuture<Void> add(int size, Message message) {
        count(size);
        OutputSender current = sender == null ? open.get() : sender;
        sender = current;
        added.add(Uptime.millis());
        return CompletableFuture.supplyAsync(() -> send(message, current), thread)
                .thenCompose(confirm -> confirm)
                .whenComplete((_, _) -> {
                    added.remove();
                    count(-size);
                });
    }

    int size() {
        return added.size();
    }

    boolean isEmpty() {
        return added.isEmpty();
    }

    boolean isFull() {
        return added.size() >= FULL
                || bytes.get() >= FULL_BYTES
                || (!added.isEmpty() && allBytes.get() >= ALL_FULL_BYTES);
    }

    /** For how many milliseconds the oldest message has waited. */
    long waited() {
        return added.peek() instanceof Long oldest ? Uptime.millis() - oldest : 0;
    }

    boolean isStalled() {
        return waited() > STALLED_AFTER;
    }

    boolean isBlocked() {
        return isFull() && isStalled();
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
        count(-bytes.get());
        if (sender != null) {
            sender.close();
            sender.sender().close();
        }
    }

    /** A message that ends after the close has been subtracted already. */
    private void count(long change) {
        long before = bytes.getAndUpdate(held -> Math.max(0, held + change));
        allBytes.addAndGet(Math.max(-before, change));
    }

    private static CompletableFuture<Void> send(Message message, OutputSender sender) {
        try {
            return message.send(sender);
        } catch (InterruptedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
