package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.topology.TopologyEffects.Change;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.QueueDepths;
import io.aion.messaging.connection.QueueDepths.Depth;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.ReadingBatch;
import io.aion.messaging.message.RoutingHeaders;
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
    public static final String DELIVERED_IN_HEADER = "aion-delivered-in";

    /**
     * The maximum number of messages to move before waiting for confirms. {@link DeliveryBuffer} also ends a batch once
     * it has reached 1 MiB.
     */
    private static final int BATCH_SIZE = 64;

    /**
     * The highest prefetch count that any consumer uses. A move must fetch at once all kanban that the previous
     * consumer requeued. Otherwise their order would change, because a quorum queue puts newly requeued kanban behind
     * those that were requeued earlier.
     */
    private static final int PREFETCH_COUNT = 2_000;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    /**
     * The number of empty polls after which the remaining kanban are assumed to be held or blocked by another consumer.
     */
    private static final int MAX_EMPTY_POLLS = 50;

    private static final String NO_ANSWER_SUFFIX = " did not respond; AION will retry";

    private final ConnectionFactory connectionFactory;
    private final Duration confirmTimeout;
    private final Duration timeLimit;

    /**
     * Creates a mover.
     *
     * @param confirmTimeout the maximum wait for publisher confirms
     * @param timeLimit the time limit of one move after its first 2,000 messages; the rest is left for the next call
     */
    public KanbanMover(ConnectionFactory connectionFactory, Duration confirmTimeout, Duration timeLimit) {
        this.connectionFactory = connectionFactory;
        this.confirmTimeout = confirmTimeout;
        this.timeLimit = timeLimit;
    }

    /** The destination of moved kanban. */
    public interface MoveDestination {
        String exchange();

        String routingKey();

        /** Returns the target of one kanban, or empty if it needs no further delivery. */
        default Optional<PublishTarget> target(Envelope envelope) {
            return Optional.of(new PublishTarget(exchange(), routingKey()));
        }

        /**
         * Returns whether to keep waiting after the confirms have timed out. If the move gives up, the last batch may
         * be duplicated.
         */
        default boolean shouldKeepWaiting() {
            return false;
        }

        /**
         * Returns the headers of a moved kanban. The CC and BCC keys and RabbitMQ's delivery counts have already been
         * removed.
         */
        default Map<String, Object> adaptHeaders(Map<String, Object> headers) {
            return headers;
        }
    }

    /** A queue that is addressed through the default exchange. */
    record QueueDestination(String routingKey) implements MoveDestination {
        @Override
        public String exchange() {
            return "";
        }
    }

    /**
     * The result of a move.
     *
     * @param count the number of kanban moved
     * @param incompleteReason why the move is incomplete. An empty string means that only new arrivals remain, or that the queue
     *     was skipped because it has a consumer
     * @param hasBacklog whether the move is incomplete because the destination took too few kanban
     */
    public record MoveResult(int count, String incompleteReason, boolean hasBacklog) {
        public MoveResult(int count, String incompleteReason) {
            this(count, incompleteReason, false);
        }
    }

    /**
     * Moves the waiting kanban of a queue.
     *
     * @param skipIfConsumed whether a queue that has a consumer is skipped silently instead of being reported as a
     *     problem
     * @throws IOException if RabbitMQ is unreachable
     */
    public MoveResult move(String from, MoveDestination to, boolean skipIfConsumed)
            throws IOException, InterruptedException {
        return move(from, to, skipIfConsumed, () -> false);
    }

    /**
     * Moves the waiting kanban, and opens the bypass once the queue is nearly empty. Consumption continues meanwhile,
     * to minimize reordering.
     *
     * @param bypass reroutes new kanban around the queue
     */
    MoveResult move(String from, MoveDestination to, boolean skipIfConsumed, Change bypass)
            throws IOException, InterruptedException {
        Channel channel = openChannel();
        try {
            Optional<Depth> depth = QueueDepths.readBeforeConsuming(channel, from);
            if (depth.isEmpty()) {
                return new MoveResult(0, from + NO_ANSWER_SUFFIX);
            }
            if (depth.get().consumers() > 0) {
                return new MoveResult(
                        0,
                        skipIfConsumed
                                ? ""
                                : from + " still has a consumer; AION moves the kanban when that consumer disconnects");
            }
            // Consume even if the queue seems empty, because only a consumer gets a reliable answer.
            return move(channel, from, to, depth.get().ready(), bypass);
        } catch (IOException e) {
            if (BrokerConnection.isNotFound(e)) {
                return new MoveResult(0, from + " no longer exists");
            }
            throw e;
        } catch (ShutdownSignalException e) {
            throw new IOException("the channel for moving the kanban of " + from + " was closed: " + e.getMessage(), e);
        } finally {
            // Requeues the kanban that were not moved at the head of the queue, in order.
            channel.abort();
        }
    }

    /**
     * Moves kanban until the queue is nearly empty, and then opens the bypass. If that changed a route, the time limit
     * is doubled, so that the rest can be moved.
     *
     * @param initialDepth the number of ready messages at the start
     */
    private MoveResult move(Channel channel, String from, MoveDestination to, int initialDepth, Change bypass)
            throws IOException, InterruptedException {
        DeliveryBuffer buffer = new DeliveryBuffer();
        ConfirmedPublisher publisher = new ConfirmedPublisher(channel);
        channel.basicQos(PREFETCH_COUNT);
        BufferingConsumer consumer = new BufferingConsumer(channel, from, buffer);
        String consumerTag = channel.basicConsume(from, false, consumer);
        int prefetchedCount = consumer.awaitDeliveries(Math.min(initialDepth, PREFETCH_COUNT));
        long deadline = System.nanoTime() + timeLimit.toNanos();
        int kanbanCount = 0;
        int messageCount = 0;
        int emptyPolls = 0;
        boolean isBypassOpen = false;
        // Always move all messages that were prefetched at the start, so that the next call does not have to fetch them
        // again.
        while (messageCount < prefetchedCount
                || System.nanoTime() < deadline + (isBypassOpen ? timeLimit.toNanos() : 0)) {
            List<Delivery> batch = buffer.nextBatch(POLL_INTERVAL, BATCH_SIZE);
            if (batch.isEmpty()) {
                OptionalInt remaining = QueueDepths.readWhileConsuming(channel, from);
                boolean isEmpty = remaining.isPresent() && remaining.getAsInt() == 0 && buffer.isEmpty();
                // RabbitMQ's count excludes messages in transit to this consumer. Trust "empty" only once the expected
                // number of messages has arrived, or on the last poll.
                if (isEmpty && (messageCount >= initialDepth || emptyPolls == MAX_EMPTY_POLLS)) {
                    if (isBypassOpen || !bypass.apply()) {
                        return finish(consumer, consumerTag, to, publisher, kanbanCount);
                    }
                    isBypassOpen = true;
                }
                if (++emptyPolls > MAX_EMPTY_POLLS) {
                    return new MoveResult(
                            kanbanCount,
                            from
                                    + (remaining.isEmpty()
                                            ? NO_ANSWER_SUFFIX
                                            : " has kanban that another consumer is handling; AION will retry"));
                }
                continue;
            }
            emptyPolls = 0;
            String error = moveBatch(channel, publisher, batch, to);
            if (!error.isEmpty()) {
                return new MoveResult(kanbanCount, from + " was not moved: " + error, !publisher.hasReturns());
            }
            if (messageCount < prefetchedCount) {
                // Start the time limit only after the messages that were prefetched at the start have been moved. That
                // leaves time for the kanban that arrive while the bypass opens.
                deadline = System.nanoTime() + timeLimit.toNanos();
            }
            messageCount += batch.size();
            kanbanCount += ReadingBatch.countKanban(batch);
            // With a continuous sender, the queue is never empty. It is therefore enough that less than one batch is
            // left.
            if (!isBypassOpen
                    && messageCount >= initialDepth
                    && buffer.isEmpty()
                    && QueueDepths.readWhileConsuming(channel, from).orElse(BATCH_SIZE) < BATCH_SIZE) {
                if (!bypass.apply()) {
                    return finish(consumer, consumerTag, to, publisher, kanbanCount);
                }
                isBypassOpen = true;
            }
        }
        return new MoveResult(kanbanCount, from + " is being moved (" + kanbanCount + " kanban so far)", true);
    }

    /**
     * Cancels the subscription and moves the last deliveries. Just closing the channel takes effect asynchronously, so
     * the next move could still see this consumer or overtake its kanban.
     */
    private MoveResult finish(
            BufferingConsumer consumer,
            String consumerTag,
            MoveDestination to,
            ConfirmedPublisher publisher,
            int countSoFar)
            throws IOException, InterruptedException {
        Channel channel = consumer.getChannel();
        channel.basicCancel(consumerTag);
        boolean _ = consumer.cancelled.await(confirmTimeout.toMillis(), TimeUnit.MILLISECONDS);
        int kanbanCount = countSoFar;
        while (!consumer.buffer.isEmpty()) {
            List<Delivery> batch = consumer.buffer.nextBatch(Duration.ZERO, BATCH_SIZE);
            if (!moveBatch(channel, publisher, batch, to).isEmpty()) {
                break;
            }
            kanbanCount += ReadingBatch.countKanban(batch);
        }
        return new MoveResult(kanbanCount, "");
    }

    /** Buffers deliveries. The RabbitMQ client reports a cancellation only after the last delivery. */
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
        private int awaitDeliveries(int expectedCount) throws InterruptedException {
            int arrived = 0;
            while (arrived < expectedCount && arrivals.tryAcquire(1, TimeUnit.SECONDS)) {
                arrived++;
            }
            return arrived;
        }

        @Override
        public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
            Map<String, Object> headers = copyHeaders(properties);
            // Only the input queue of an instance has an instance number above 0.
            if (envelope.isRedeliver() && Names.instanceOf(queue).number() > 0) {
                headers.putIfAbsent(DELIVERED_IN_HEADER, queue);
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

    /**
     * Publishes a batch, and acknowledges it once RabbitMQ has confirmed the copies. Returns the reason for a failure, or
     * an empty string.
     */
    String moveBatch(Channel source, ConfirmedPublisher publisher, List<Delivery> batch, MoveDestination to)
            throws IOException, InterruptedException {
        for (Delivery delivery : batch) {
            if (to.target(delivery.getEnvelope()).orElse(null) instanceof PublishTarget(String exchange, String key)) {
                for (Delivery kanban : ReadingBatch.unpack(delivery)) {
                    publisher.publish(exchange, key, copyProperties(kanban.getProperties(), to), kanban.getBody());
                }
            }
        }
        String description = to.exchange().isEmpty() ? to.routingKey() : to.exchange() + " " + to.routingKey();
        long lastTag = batch.getLast().getEnvelope().getDeliveryTag();
        while (true) {
            try {
                return switch (publisher.acknowledgeIfConfirmed(source, lastTag, confirmTimeout)) {
                    case CONFIRMED -> "";
                    case NACKED -> description + " is full";
                    case RETURNED -> description + " routes to no queue";
                };
            } catch (TimeoutException e) {
                if (!to.shouldKeepWaiting()) {
                    return description + " did not confirm within " + confirmTimeout.toSeconds() + " s";
                }
            }
        }
    }

    /**
     * Copies the properties and makes the message persistent (delivery mode 2). Omits the properties that RabbitMQ
     * would act on again: the CC and BCC keys, the user ID, the delivery counts and the expiration. An expiration would
     * remove the kanban from the dead-letter queue.
     */
    static AMQP.BasicProperties copyProperties(AMQP.BasicProperties properties, MoveDestination to) {
        Map<String, Object> headers = copyHeaders(properties);
        RoutingHeaders.removeFrom(headers);
        headers.remove("x-delivery-count");
        headers.remove("x-acquired-count");
        return properties
                .builder()
                .headers(to.adaptHeaders(headers))
                .userId(null)
                .expiration(null)
                .deliveryMode(2)
                .build();
    }

    private static Map<String, Object> copyHeaders(AMQP.BasicProperties properties) {
        return new HashMap<>(properties.getHeaders() == null ? Map.of() : properties.getHeaders());
    }

    Channel openChannel() throws IOException {
        return RabbitConnections.openUncachedChannel(connectionFactory);
    }
}
