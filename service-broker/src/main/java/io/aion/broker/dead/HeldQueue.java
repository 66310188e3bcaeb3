package io.aion.broker.dead;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.TrailHeaders;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Receives each message of a dead-letter queue once, copies it to a file, and leaves it unacknowledged. RabbitMQ still
 * counts such a message as queued, and requeues it when the channel closes. Requeuing after each inspection would be
 * harmful: on RabbitMQ 3.10, every way of requeuing raises the delivery count. The caller makes one call at a time.
 *
 * <p>A subscription takes only as many messages as RabbitMQ should load at once. A full subscription is
 * cancelled, and the next one starts. RabbitMQ requeues their messages in the original order, as long as
 * there are at most 32 subscriptions with ascending tags. With {@code basic.get}, each message would count as one.
 */
final class HeldQueue extends DefaultConsumer {

    private static final int MAX_PREFETCH = 2_000;
    /** RabbitMQ loads all messages that it may deliver into its memory at once. */
    private static final long PREFETCH_BYTES = 16 << 20;
    /** A held message takes about 200 bytes of the heap, but 1 kB in RabbitMQ, which blocks all senders at 400 MB. */
    private static final int MAX_HELD = 50_000;
    /** How long to wait for requeued messages. RabbitMQ may drop some at the queue's limits. */
    private static final long REQUEUE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** At that limit, reading resumes after this many removals, so that there are few subscriptions. */
    private static final int RESUME_STEP = 5_000;

    /**
     * What stays in memory of a held message.
     *
     * @param tag the delivery tag, which ascends in the order of the queue
     * @param id the unique ID in the API
     * @param flowHash the hash code of its flow ID
     * @param offset where its copy starts
     * @param length the length of its copy
     */
    record Letter(HeldQueue queue, long tag, String id, Route route, int flowHash, long offset, int length, int bytes) {
        /** Reads the copy. This works on any thread, until the queue is released. */
        GetResponse read() {
            return queue.copies.read(offset, length);
        }
    }

    /**
     * Where a message came from and went to.
     *
     * @param service the microservice that failed on it, or else its sender; empty if neither is known
     * @param device the other device from which it came; otherwise empty
     * @param sentMicros when it was sent, or arrived from that device
     */
    record Route(String service, String device, long sentMicros) {}

    /** A message that has no unique ID yet. */
    private record Arrival(String baseId, Function<String, Letter> withId) {}

    final ParkedQueue source;
    /** Each microservice's letters by ID, oldest first. A microservice without letters has no entry. */
    final Map<String, LinkedHashMap<String, Letter>> byService = new HashMap<>();
    /** The number of messages that wait behind the held ones, because a limit is reached. */
    int unreadCount;

    final ParkedCopies copies;

    private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
    private final DeadLetterSettings settings;
    private final AtomicLong heldBytes = new AtomicLong();
    private volatile long receivedCount;
    private volatile boolean wasCancelled;
    private volatile @Nullable IOException writeFailure;
    private volatile long writeFailedAtNanos;
    private long removedCount;
    private long removedLength;
    private int subscriptionCount;
    /** The current subscription's tag, or empty if there is none. */
    private String subscription = "";
    /** The {@link #receivedCount} at which the current subscription may be full. */
    private long subscriptionEnd;

    HeldQueue(ParkedCopies copies, Channel channel, ParkedQueue source, DeadLetterSettings settings) {
        super(channel);
        this.copies = copies;
        this.source = source;
        this.settings = settings;
        // A message may arrive after its subscription was cancelled.
        channel.setDefaultConsumer(this);
    }

    /**
     * Adds the messages that have arrived since the last call.
     *
     * @param isIdInUse whether a message of any queue already has the given ID
     */
    synchronized void refresh(Predicate<String> isIdInUse) throws IOException {
        long expectedCount = 0;
        long startNanos = System.nanoTime();
        while (((countReady() > 0 && hasRoom()) || receivedCount < expectedCount)
                && System.nanoTime() - startNanos < settings.confirmTimeout().toNanos()) {
            if (unreadCount > 0 && receivedCount >= subscriptionEnd && hasRoom()) {
                expectedCount = Math.min(receivedCount + unreadCount, subscribe());
                startNanos = System.nanoTime();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        // The deliveries that were under way arrive before this reply.
        countReady();
        if (writeFailure instanceof IOException e) {
            // The copies may have filled the disk, and are of no use now.
            copies.close();
            throw new IOException("could not copy its messages to " + settings.folder() + ": " + e.getMessage(), e);
        }
        Map<String, Integer> suffixes = new HashMap<>();
        for (Arrival arrival = arrivals.poll(); arrival != null; arrival = arrivals.poll()) {
            String id = arrival.baseId();
            while (isIdInUse.test(id)) {
                id = arrival.baseId() + "~" + (suffixes.merge(arrival.baseId(), 1, Integer::sum) + 1);
            }
            Letter letter = arrival.withId().apply(id);
            byService
                    .computeIfAbsent(letter.route().service(), _ -> new LinkedHashMap<>())
                    .put(id, letter);
        }
    }

    /** Runs on the connection's own thread, so it must not wait for RabbitMQ. */
    @Override
    public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
        long number = envelope.getDeliveryTag();
        var trail = TrailHeaders.read(properties, Clock.systemUTC());
        var failure = DeadHeaders.read(Objects.requireNonNullElse(properties.getHeaders(), Map.of()));
        String service = (failure.service().isEmpty() ? trail.service() : failure.service()).intern();
        String device = TrailHeaders.stringValue(properties, TrailHeaders.FROM_DEVICE);
        Route route = new Route(service, device.intern(), trail.sent());
        // The ID must fit in one URL path segment, whatever a third-party sender has set.
        String id = Objects.requireNonNullElse(properties.getMessageId(), "").replaceAll("[^A-Za-z0-9._:@+-]", "_");
        try {
            long offset = copies.size();
            int length = copies.append(envelope, properties, body);
            int flowHash = trail.flow().hashCode();
            int bytes = body.length;
            arrivals.add(new Arrival(
                    id.isEmpty() ? "unnamed~" + number : id,
                    unique -> new Letter(this, number, unique, route, flowHash, offset, length, bytes)));
        } catch (IOException e) {
            if (writeFailure == null) {
                writeFailedAtNanos = System.nanoTime();
                writeFailure = e;
            }
        }
        receivedCount = number;
        // RabbitMQ's limit on the queue's size ignores unacknowledged messages, so it applies only once this stops.
        long excess = heldBytes.addAndGet(body.length) - settings.maxHeldBytes();
        if (excess >= 0 && excess < body.length) {
            Thread.startVirtualThread(this::unsubscribe);
        }
    }

    @Override
    public void handleCancel(String tag) {
        wasCancelled = true;
    }

    /** Acknowledges a message, which removes it from the queue. */
    void remove(Letter letter) throws IOException {
        if (!getChannel().isOpen()) {
            throw new IOException(
                    "could not remove the kanban from its queue, because the RabbitMQ channel was closed");
        }
        getChannel().basicAck(letter.tag(), false);
        heldBytes.addAndGet(-letter.bytes());
        copies.markRemoved(letter.offset(), letter.length());
        removedLength += letter.length();
        removedCount++;
        Objects.requireNonNull(byService.get(letter.route().service())).remove(letter.id());
        byService.remove(letter.route().service(), Map.of());
    }

    /**
     * Returns whether the queue must be read anew: after a failure, or to free the copies of removed messages. A failed
     * write is retried only after a minute, because each attempt counts towards the messages' delivery limit.
     */
    boolean isSpent() {
        return !getChannel().isOpen()
                || wasCancelled
                || (removedCount > 0 && removedCount == receivedCount)
                || removedLength > Math.max(settings.maxHeldBytes(), copies.size() / 2)
                || (writeFailure != null && System.nanoTime() - writeFailedAtNanos > TimeUnit.MINUTES.toNanos(1));
    }

    /**
     * Requeues all held messages at the head of the queue, in order. Since RabbitMQ 4.0, a nack does this without
     * counting a failed delivery. In earlier versions, a nack moves the messages to the tail, so this method closes
     * the channel instead. Blocks for up to 5 s, until the messages are back in the queue.
     */
    void release() {
        unsubscribe();
        Object version = getChannel().getConnection().getServerProperties().get("version");
        long expectedCount;
        try {
            try (Channel channel = getChannel()) {
                copies.close();
                expectedCount = countReady() + receivedCount - removedCount;
                if (!String.valueOf(version).startsWith("3.")) {
                    // Delivery tag 0 with `multiple` and `requeue` requeues all unacknowledged messages.
                    channel.basicNack(0, true, true);
                }
            }
            // RabbitMQ requeues after it has closed the channel. A reader that came first would get the newer messages.
            try (Channel channel = getChannel().getConnection().createChannel()) {
                long deadlineNanos = System.nanoTime() + REQUEUE_TIMEOUT_NANOS;
                while (channel.messageCount(source.name()) < expectedCount && System.nanoTime() - deadlineNanos < 0) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
                }
            }
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            // The queue is gone, or the channel is closed, which requeues the messages too.
        }
    }

    private long room() {
        return MAX_HELD + removedCount / RESUME_STEP * RESUME_STEP - receivedCount;
    }

    private boolean hasRoom() {
        return writeFailure == null && room() > 0 && heldBytes.get() < settings.maxHeldBytes();
    }

    private int countReady() throws IOException {
        return unreadCount = getChannel().queueDeclarePassive(source.name()).getMessageCount();
    }

    /** Starts the next subscription, and returns its {@link #subscriptionEnd}. */
    private long subscribe() throws IOException {
        unsubscribe();
        // The average size so far starts with one imagined message of 1 MB, so that the first batches are small.
        long fitting = PREFETCH_BYTES * (receivedCount + 1) / (copies.size() + (1 << 20));
        int prefetch = Math.clamp(Math.min(fitting, room()), 1, MAX_PREFETCH);
        subscriptionEnd = receivedCount + prefetch;
        getChannel().basicQos(prefetch);
        subscription =
                getChannel().basicConsume(source.name(), false, "aion-%09d".formatted(++subscriptionCount), this);
        return subscriptionEnd;
    }

    private synchronized void unsubscribe() {
        try {
            if (!subscription.isEmpty()) {
                getChannel().basicCancel(subscription);
            }
        } catch (IOException | ShutdownSignalException e) {
            wasCancelled = true;
        }
        subscription = "";
        subscriptionEnd = 0;
    }
}
