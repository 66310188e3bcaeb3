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

/**
 * Sends a rule's messages to RabbitMQ in order. A rule is a processing step built into AION, such as an alarm.
 * Connected rules share one thread, which a full queue must not block. The buffer therefore has its own channel and
 * thread.
 *
 * <p>A message stays in the buffer until RabbitMQ confirms it. The capacity is advisory: callers check {@link #isFull}
 * before they produce more.
 */
final class SendBuffer implements AutoCloseable {

    /**
     * The capacity in messages. Messages to a microservice with {@code inMemory: yes} are confirmed in batches, and the
     * buffer must hold two such batches.
     *
     * <p>It must also stay below {@link RuleInbox#PREFETCH}, the limit on unacknowledged inputs. A stateless rule
     * acknowledges an input only when its outputs are confirmed. With a larger buffer, one blocked destination could
     * therefore use up the prefetch, and the connected rules would get no input either.
     */
    private static final int MAX_MESSAGES = 200;
    /** The capacity in bytes, enough for two confirm batches of large messages. */
    private static final long MAX_BYTES = 512 << 10;

    /**
     * The limit for all buffers together. Above it, every non-empty buffer counts as full. An empty buffer still
     * accepts a message, so that a blocked rule can't stop the others.
     */
    private static final long MAX_TOTAL_BYTES = 4 << 20;

    /**
     * The buffer is stalled once its oldest message has waited longer than this. A queue that is not full confirms much
     * sooner.
     */
    private static final long STALL_THRESHOLD_MILLIS = 2_000;

    /** Publishes one message, and returns its confirm. */
    interface Message {
        CompletableFuture<Void> send(OutputSender sender) throws InterruptedException;
    }

    private final Supplier<OutputSender> senderFactory;
    private final ExecutorService executor = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("rule-send").factory());
    /** When each unconfirmed message was added. */
    private final Queue<Long> addTimes = new LinkedBlockingQueue<>();

    private final AtomicLong bufferedBytes = new AtomicLong();
    private final AtomicLong sharedBytes;
    private @Nullable OutputSender sender;

    /**
     * Creates a buffer.
     *
     * @param sharedBytes the shared byte count of all rules' buffers
     * @param senderFactory opens the sender on first use, because most buffers are never used
     */
    SendBuffer(AtomicLong sharedBytes, Supplier<OutputSender> senderFactory) {
        this.sharedBytes = sharedBytes;
        this.senderFactory = senderFactory;
    }

    /** Adds a message and returns the future of its confirm. Never blocks, even if the buffer is full. */
    synchronized CompletableFuture<Void> add(int sizeBytes, Message message) {
        addBytes(sizeBytes);
        OutputSender currentSender = sender == null ? senderFactory.get() : sender;
        sender = currentSender;
        addTimes.add(Uptime.millis());
        return CompletableFuture.supplyAsync(() -> send(message, currentSender), executor)
                .thenCompose(confirm -> confirm)
                .whenComplete((_, _) -> {
                    addTimes.remove();
                    addBytes(-sizeBytes);
                });
    }

    int size() {
        return addTimes.size();
    }

    boolean isEmpty() {
        return addTimes.isEmpty();
    }

    boolean isFull() {
        return addTimes.size() >= MAX_MESSAGES
                || bufferedBytes.get() >= MAX_BYTES
                || (!addTimes.isEmpty() && sharedBytes.get() >= MAX_TOTAL_BYTES);
    }

    /** Returns how long the oldest message has waited, in milliseconds. */
    long oldestAgeMillis() {
        return addTimes.peek() instanceof Long oldest ? Uptime.millis() - oldest : 0;
    }

    boolean isStalled() {
        return oldestAgeMillis() > STALL_THRESHOLD_MILLIS;
    }

    boolean isFullAndStalled() {
        return isFull() && isStalled();
    }

    @Override
    public synchronized void close() {
        executor.shutdownNow();
        addBytes(-bufferedBytes.get());
        if (sender != null) {
            // OutputSender does not close the KanbanSender that it wraps.
            sender.close();
            sender.sender().close();
        }
    }

    /**
     * Adjusts this buffer's byte count and the shared one. This buffer's count stops at 0, because {@link #close}
     * subtracts all messages at once, including those that complete afterwards.
     */
    private void addBytes(long delta) {
        long before = bufferedBytes.getAndUpdate(count -> Math.max(0, count + delta));
        sharedBytes.addAndGet(Math.max(-before, delta));
    }

    private static CompletableFuture<Void> send(Message message, OutputSender sender) {
        try {
            return message.send(sender);
        } catch (InterruptedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
