package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.GetResponse;
import io.aion.broker.rabbit.ConfirmedPublisher.Outcome;
import io.aion.broker.topology.SpillPlan;
import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.messaging.connection.QueueDepths;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Performs the RabbitMQ operations of one spill. A spill is a disk buffer for a stalled receiver.
 *
 * <p>New kanban arrive in the spill's intake queue. They are then stored in a second queue as packs, which are
 * compressed batches. Unacknowledged messages are requeued in order when the channel closes. Not thread-safe.
 */
final class SpillChannel {
    /** How long to wait for a previous channel to requeue its pack. Only one channel at a time may serve a spill. */
    private static final Duration HANDOVER_WAIT = Duration.ofSeconds(1);

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private final Channel channel;
    private final ConfirmedPublisher publisher;
    private final Spill spill;
    private final long packBytes;
    private final Duration confirmTimeout;
    private final DeliveryBuffer buffer = new DeliveryBuffer();
    /** The oldest kanban of the intake queue, received but not yet acknowledged. */
    private final List<Delivery> unacknowledged = new ArrayList<>();

    private String consumerTag = "";
    private volatile boolean isCancelled;

    SpillChannel(Channel channel, Spill spill, long packBytes, Duration confirmTimeout) throws IOException {
        this.channel = channel;
        this.publisher = new ConfirmedPublisher(channel);
        this.spill = spill;
        this.packBytes = packBytes;
        this.confirmTimeout = confirmTimeout;
    }

    /** Subscribes to the intake queue, and fails unless this channel is its only consumer. */
    void subscribe() throws IOException, InterruptedException {
        // Prefetch enough kanban for two packs.
        channel.basicQos(2 * SpillPlan.MAX_KANBAN_PER_PACK);
        if (channel.consumerCount(spill.intakeQueue()) == 0) {
            consumerTag = channel.basicConsume(
                    spill.intakeQueue(), false, (_, delivery) -> buffer.add(delivery), _ -> isCancelled = true);
            Thread.sleep(HANDOVER_WAIT);
        }
        if (consumerTag.isEmpty() || channel.consumerCount(spill.intakeQueue()) != 1) {
            throw new IOException("another consumer reads " + spill.intakeQueue());
        }
    }

    /** Cancels the subscription explicitly, because closing the channel removes the consumer only asynchronously. */
    void unsubscribe() throws IOException {
        channel.basicCancel(consumerTag);
    }

    /**
     * Receives more kanban, unless there are enough for a pack already. Returns the size of the new kanban in bytes.
     */
    long receive(Duration timeout) throws IOException, InterruptedException {
        if (isCancelled || !channel.isOpen()) {
            throw new IOException("RabbitMQ cancelled the subscription to " + spill.intakeQueue());
        }
        if (hasFullPack()) {
            Thread.sleep(timeout);
            return 0;
        }
        List<Delivery> received = buffer.nextBatch(timeout);
        unacknowledged.addAll(received);
        return totalBytes(received);
    }

    /** Returns whether enough kanban have been received to fill a pack. */
    boolean hasFullPack() {
        return unacknowledged.size() >= SpillPlan.MAX_KANBAN_PER_PACK || totalBytes(unacknowledged) >= packBytes;
    }

    /** Returns whether all kanban that this channel has received from the intake queue have been acknowledged. */
    boolean isEmpty() {
        return unacknowledged.isEmpty() && buffer.isEmpty();
    }

    /** Returns the oldest unacknowledged kanban, as many as fit into one pack. */
    List<Delivery> oldestKanban() {
        int count = 0;
        for (long bytes = 0;
                count < Math.min(SpillPlan.MAX_KANBAN_PER_PACK, unacknowledged.size()) && bytes < packBytes;
                count++) {
            bytes += unacknowledged.get(count).getBody().length;
        }
        return List.copyOf(unacknowledged.subList(0, count));
    }

    /** Removes the kanban returned by {@link #oldestKanban} from the intake queue. */
    void acknowledge(List<Delivery> oldest) throws IOException {
        channel.basicAck(oldest.getLast().getEnvelope().getDeliveryTag(), true);
        unacknowledged.subList(0, oldest.size()).clear();
    }

    /**
     * Fetches the oldest pack. An empty result proves that no pack is waiting. A message count of 0 would not prove
     * that, because RabbitMQ also reports 0 for a queue that does not respond in time.
     *
     * <p>Acknowledge the pack before calling {@link #acknowledge(List)}. That method acknowledges all earlier
     * deliveries on the channel, which could include the pack.
     */
    Optional<GetResponse> fetchOldestPack() throws IOException {
        return Optional.ofNullable(channel.basicGet(spill.packQueue(), false));
    }

    void acknowledge(GetResponse pack) throws IOException {
        channel.basicAck(pack.getEnvelope().getDeliveryTag(), false);
    }

    /** Stores a pack and waits for the confirm. */
    void store(byte[] pack) throws IOException, InterruptedException {
        publisher.publish("", spill.packQueue(), KanbanPack.PROPERTIES, pack);
        if (!awaitConfirms(spill.packQueue())) {
            throw new IOException(spill.packQueue()
                    + " refuses kanban; check whether one of your RabbitMQ policies limits that queue");
        }
    }

    /** Publishes kanban to a queue, retrying until all are confirmed. */
    void send(List<Delivery> kanban, String queue) throws IOException, InterruptedException {
        if (publish(kanban, queue)) {
            return;
        }
        // The queue rejected a kanban, because it has a lower limit than AION's or another sender has filled it. Send
        // them all again one by one. The receiver discards the duplicates.
        for (Delivery delivery : kanban) {
            while (!publish(List.of(delivery), queue)) {
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    /** Returns whether a queue has at most the given number of ready kanban. */
    boolean hasAtMost(String queue, long maxCount) throws IOException {
        return QueueDepths.readBeforeConsuming(channel, queue)
                .filter(depth -> depth.ready() <= maxCount)
                .isPresent();
    }

    /**
     * Waits until every kanban that was routed to the intake queue has been counted there or delivered here. A
     * temporary subscription serves as a barrier. The queue processes the subscription after those kanban, and RabbitMQ
     * confirms the cancellation after their deliveries.
     */
    void awaitRouted() throws IOException, InterruptedException {
        CountDownLatch cancelOk = new CountDownLatch(1);
        channel.basicCancel(channel.basicConsume(spill.intakeQueue(), false, new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
                buffer.add(new Delivery(envelope, properties, body));
            }

            @Override
            public void handleCancelOk(String tag) {
                cancelOk.countDown();
            }
        }));
        if (!cancelOk.await(confirmTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException(spill.intakeQueue() + " does not answer");
        }
    }

    static long totalBytes(List<Delivery> kanban) {
        return kanban.stream().mapToLong(delivery -> delivery.getBody().length).sum();
    }

    /** Publishes kanban as mandatory, and returns whether the queue has accepted all of them. */
    private boolean publish(List<Delivery> kanban, String queue) throws IOException, InterruptedException {
        KanbanMover.MoveDestination to = new KanbanMover.QueueDestination(queue);
        for (Delivery delivery : kanban) {
            publisher.publish("", queue, KanbanMover.copyProperties(delivery.getProperties(), to), delivery.getBody());
        }
        return awaitConfirms(queue);
    }

    private boolean awaitConfirms(String queue) throws IOException, InterruptedException {
        try {
            Outcome outcome = publisher.awaitConfirms(confirmTimeout);
            if (publisher.hasReturns()) {
                throw new IOException(queue + " does not exist");
            }
            return outcome == Outcome.CONFIRMED;
        } catch (TimeoutException e) {
            throw new IOException(queue + " did not confirm within " + confirmTimeout.toSeconds() + " s", e);
        }
    }
}
