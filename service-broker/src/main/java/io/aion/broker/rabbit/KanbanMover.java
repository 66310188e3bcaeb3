package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.Return;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.QueueDepths;
import io.aion.messaging.connection.QueueDepths.Depth;
import io.aion.messaging.message.ReadingBatch;
import io.aion.messaging.message.PublishTarget;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;

/**
 * Moves kanban (messages) from a queue to another destination, in order. A message that packs several kanban
 * ({@link ReadingBatch}) is published as single kanban.
 *
 * <p>A message is acknowledged only after RabbitMQ has confirmed its copy. A crash in between creates a duplicate,
 * which is harmless because it has the same ID.
 */
public final class KanbanMover {

    /**
     * The header that marks a moved kanban as already delivered once, because the copy loses the {@code redelivered}
     * flag. Its value is the queue that delivered it.
     */
    public static final String DELIVERED_IN = "aion-delivered-in";

    /** The maximum number of messages, each of up to 1 MB, to move before waiting for confirms. */
    private static final int BATCH = 64;

    /**
     * The highest prefetch count of any consumer. A move must fetch all kanban that the previous consumer requeued.
     * Otherwise the order would change, because a quorum queue puts requeued kanban behind those that were requeued
     * earlier.
     */
    private static final int PREFETCH = 2_000;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    /**
     * The number of empty polls after which the remaining kanban are assumed to be held or blocked by another consumer.
     */
    private static final int MAX_EMPTY_POLLS = 50;

    private static final String NO_ANSWER = " does not answer; AION tries again";

    private final ConnectionFactory connections;
    private final Duration confirmTimeout;
    private final Duration timeLimit;

    /**
     * Creates a mover.
     *
     * @param confirmTimeout the maximum wait for publisher confirms
     * @param timeLimit the time limit of one move after its first 2,000 kanban; the rest is left for the next call
     */
    public KanbanMover(ConnectionFactory connections, Duration confirmTimeout, Duration timeLimit) {
        this.connections = connections;
        this.confirmTimeout = confirmTimeout;
        this.timeLimit = timeLimit;
    }

    /** The destination of moved kanban. */
    public interface Destination {
        String exchange();

        String key();

        /** Returns the target of one kanban, or empty if it needs no further delivery. */
        default Optional<PublishTarget> target(Envelope sent) {
            return Optional.of(new PublishTarget(exchange(), key()));
        }

        /**
         * Returns whether to keep waiting after the confirms have timed out. If the move gives up, the last batch may
         * be duplicated.
         */
        default boolean keepsWaiting() {
            return false;
        }

        /** Returns the headers of a moved kanban. RabbitMQ's own headers have already been removed. */
        default Map<String, Object> headers(Map<String, Object> headers) {
            return headers;
        }
    }

    /** A queue that is addressed through the default exchange. */
    record ToQueue(String key) implements Destination {
        @Override
        public String exchange() {
            return "";
        }
    }

    /**
     * The result of a move.
     *
     * @param count the number of kanban moved
     * @param trouble why the move is incomplete. An empty string means that only new arrivals remain, or that the queue
     *     was skipped because it has a consumer
     */
    public record MoveResult(int count, String trouble) {}

    /**
     * Moves the waiting kanban of a queue.
     *
     * @param skipIfConsumed whether a queue that has a consumer is skipped silently instead of being reported as a
     *     problem
     * @throws IOException if RabbitMQ is unreachable
     */
    public MoveResult move(String from, Destination to, boolean skipIfConsumed)
            throws IOException, InterruptedException {
        return move(from, to, skipIfConsumed, () -> false);
    }

    /** Reroutes new kanban around the queue that is being moved. */
    interface Bypass {
        /** Changes the routes and returns whether anything changed. */
        boolean open() throws IOException, InterruptedException;
    }

    /**
     * Moves the waiting kanban, and opens the bypass once the queue is nearly empty. Consumption continues meanwhile,
     * to minimize reordering.
     */
    MoveResult move(String from, Destination to, boolean skipIfConsumed, Bypass bypass)
            throws IOException, InterruptedException {
        Channel channel = channel();
        try {
            Optional<Depth> depth = QueueDepths.readBeforeConsuming(channel, from);
            if (depth.isEmpty()) {
                return new MoveResult(0, from + NO_ANSWER);
            }
            if (depth.get().consumers() > 0) {
                return new MoveResult(
                        0, skipIfConsumed ? "" : from + " still has a consumer; AION moves its kanban when that ends");
            }
            // Consume even if the queue seems empty, because only a consumer gets a reliable answer.
            return move(channel, from, to, depth.get().ready(), bypass);
        } catch (IOException e) {
            if (BrokerConnection.isNotFound(e)) {
                return new MoveResult(0, from + " no longer exists");
            }
            throw e;
        } catch (ShutdownSignalException e) {
            throw new IOException("the channel on which " + from + " is moved has ended: " + e.getMessage(), e);
        } finally {
            // Requeues the kanban that were not moved at the head of the queue, in order.
            channel.abort();
        }
    }

    /**
     * Moves kanban until the queue is nearly empty, and then opens the bypass. If that changed a route, the time limit
     * is doubled, so that the rest can be moved.
     *
     * @param waiting the number of ready messages at the start
     */
    private MoveResult move(Channel channel, String from, Destination to, int waiting, Bypass bypass)
            throws IOException, InterruptedException {
        DeliveryBuffer buffer = new DeliveryBuffer();
        AtomicReference<@Nullable Return> returned = new AtomicReference<>();
        channel.confirmSelect();
        channel.addReturnListener(returned::set);
        channel.basicQos(PREFETCH);
        BufferingConsumer receiver = new BufferingConsumer(channel, from, buffer);
        String consumerTag = channel.basicConsume(from, false, receiver);
        int prefetched = receiver.await(Math.min(waiting, PREFETCH));
        long deadline = System.nanoTime() + timeLimit.toNanos();
        int count = 0;
        int messages = 0;
        int emptyPolls = 0;
        boolean bypassed = false;
        // Always move the whole first prefetch, so that the next call does not have to fetch it again.
        while (messages < prefetched || System.nanoTime() < deadline + (bypassed ? timeLimit.toNanos() : 0)) {
            List<Delivery> batch = buffer.next(POLL_INTERVAL, BATCH);
            if (batch.isEmpty()) {
                OptionalInt left = QueueDepths.readWhileConsuming(channel, from);
                boolean empty = left.isPresent() && left.getAsInt() == 0 && buffer.isEmpty();
                // RabbitMQ's count excludes messages in transit to this consumer. So trust "empty" only once the
                // expected number has arrived, or after the last poll.
                if (empty && (messages >= waiting || emptyPolls == MAX_EMPTY_POLLS)) {
                    if (bypassed || !bypass.open()) {
                        return finish(receiver, consumerTag, to, returned, count);
                    }
                    bypassed = true;
                }
                if (++emptyPolls > MAX_EMPTY_POLLS) {
                    return new MoveResult(
                            count,
                            from
                                    + (left.isEmpty()
                                            ? NO_ANSWER
                                            : " has kanban that another consumer is handling; AION tries again"));
                }
                continue;
            }
            emptyPolls = 0;
            String trouble = publish(channel, batch, to, returned);
            if (!trouble.isEmpty()) {
                return new MoveResult(count, from + " was not moved: " + trouble);
            }
            channel.basicAck(batch.getLast().getEnvelope().getDeliveryTag(), true);
            if (messages < prefetched) {
                // Start the time limit only after the first prefetch has been moved. That leaves time for the kanban
                // that arrive while the bypass opens.
                deadline = System.nanoTime() + timeLimit.toNanos();
            }
            messages += batch.size();
            count += ReadingBatch.countKanban(batch);
            // With a continuous sender the queue is never empty, so it is enough to have caught up.
            if (!bypassed
                    && messages >= waiting
                    && buffer.isEmpty()
                    && QueueDepths.readWhileConsuming(channel, from).orElse(BATCH) < BATCH) {
                if (!bypass.open()) {
                    return finish(receiver, consumerTag, to, returned, count);
                }
                bypassed = true;
            }
        }
        return new MoveResult(count, from + " is being moved, " + count + " so far");
    }

    /**
     * Cancels the subscription and moves the last deliveries. Just closing the channel takes effect asynchronously, so
     * the next move could still see this consumer or overtake its kanban.
     */
    private MoveResult finish(
            BufferingConsumer receiver,
            String consumerTag,
            Destination to,
            AtomicReference<@Nullable Return> returned,
            int count)
            throws IOException, InterruptedException {
        Channel channel = receiver.getChannel();
        channel.basicCancel(consumerTag);
        boolean _ = receiver.cancelled.await(confirmTimeout.toMillis(), TimeUnit.MILLISECONDS);
        int moved = count;
        while (!receiver.buffer.isEmpty()) {
            List<Delivery> batch = receiver.buffer.next(Duration.ZERO, BATCH);
            if (!publish(channel, batch, to, returned).isEmpty()) {
                break;
            }
            channel.basicAck(batch.getLast().getEnvelope().getDeliveryTag(), true);
            moved += ReadingBatch.countKanban(batch);
        }
        return new MoveResult(moved, "");
    }

    /** Buffers deliveries. The client reports the cancellation only after the last of them. */
    private static final class BufferingConsumer extends DefaultConsumer {
        private final String queue;
        private final DeliveryBuffer buffer;
        private final CountDownLatch cancelled = new CountDownLatch(1);
        private final Semaphore arrivals = new Semaphore(0);

        private BufferingConsumer(Channel channel, String queue, DeliveryBuffer buffer) {
            super(channel);
            this.queue = queue;
            this.buffer = buffer;
        }

        /**
         * Waits for the given number of deliveries, or until none arrives for a second, and returns how many arrived.
         * Without this wait, a publisher confirm would queue behind the deliveries and could time out.
         */
        private int await(int kanban) throws InterruptedException {
            int arrived = 0;
            while (arrived < kanban && arrivals.tryAcquire(1, TimeUnit.SECONDS)) {
                arrived++;
            }
            return arrived;
        }

        @Override
        public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
            Map<String, Object> headers = headers(properties);
            // Only the input queue of an instance has an instance number above 0.
            if (envelope.isRedeliver() && Names.instanceOf(queue).number() > 0) {
                headers.putIfAbsent(DELIVERED_IN, queue);
            }
            buffer.add(
                    new Delivery(envelope, properties.builder().headers(headers).build(), body));
            arrivals.release();
        }

        @Override
        public void handleCancelOk(String tag) {
            cancelled.countDown();
        }
    }

    /** Publishes a batch and waits for the confirms. Returns the reason for a failure, or an empty string. */
    String publish(Channel channel, List<Delivery> batch, Destination to, AtomicReference<@Nullable Return> returned)
            throws IOException, InterruptedException {
        for (Delivery delivery : batch) {
            if (to.target(delivery.getEnvelope()).orElse(null) instanceof PublishTarget(String exchange, String key)) {
                for (Delivery kanban : ReadingBatch.unpack(delivery)) {
                    // Publish as mandatory, so that RabbitMQ returns a message that reaches no queue.
                    channel.basicPublish(exchange, key, true, properties(kanban.getProperties(), to), kanban.getBody());
                }
            }
        }
        String description = to.exchange().isEmpty() ? to.key() : to.exchange() + " " + to.key();
        while (true) {
            try {
                if (!channel.waitForConfirms(confirmTimeout.toMillis())) {
                    return description + " is full";
                }
                return returned.get() == null ? "" : description + " leads to no queue";
            } catch (TimeoutException e) {
                if (!to.keepsWaiting()) {
                    return description + " did not confirm within " + confirmTimeout.toSeconds() + " s";
                }
            }
        }
    }

    /**
     * Copies the properties for a persistent message. Omits those that RabbitMQ would act on again: CC and BCC keys,
     * the user ID, the delivery counts, and the expiration, which would remove the kanban from the dead-letter queue.
     */
    static AMQP.BasicProperties properties(AMQP.BasicProperties properties, Destination to) {
        Map<String, Object> headers = headers(properties);
        headers.keySet()
                .removeIf(name -> name.equals("CC")
                        || name.equals("BCC")
                        || name.equals("x-delivery-count")
                        || name.equals("x-acquired-count"));
        return properties
                .builder()
                .headers(to.headers(headers))
                .userId(null)
                .expiration(null)
                .deliveryMode(2)
                .build();
    }

    private static Map<String, Object> headers(AMQP.BasicProperties properties) {
        return new HashMap<>(properties.getHeaders() == null ? Map.of() : properties.getHeaders());
    }

    Channel channel() throws IOException {
        return Connections.uncachedChannel(connections);
    }
}
