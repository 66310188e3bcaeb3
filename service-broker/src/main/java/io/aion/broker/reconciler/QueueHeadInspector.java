package io.aion.broker.reconciler;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import io.aion.broker.instances.Action;
import io.aion.broker.instances.HeadInspection;
import io.aion.broker.instances.HeadInspection.Head;
import io.aion.broker.rabbit.ConfirmedPublisher;
import io.aion.broker.rabbit.ConfirmedPublisher.Outcome;
import io.aion.messaging.connection.QueueDepths;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.DeadHeaders.FailureInfo;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.ReadingBatch;
import io.aion.programs.ContentHash;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects the first kanban of a queue whose instance has exited, in order to remove a kanban that crashes every run of
 * the program. If the request names that kanban and it has been delivered too often, it is moved to the dead-letter
 * queue ("parked"). The caller then closes the channel, which requeues the other fetched kanban.
 *
 * <p>When a run ends, RabbitMQ requeues its unacknowledged kanban. Fetching only the first of them would change their
 * order (see {@link #FETCH_SIZE}). This class therefore fetches in several steps, until it reaches a kanban that was
 * never delivered before.
 */
final class QueueHeadInspector {

    private static final Logger LOG = LoggerFactory.getLogger(QueueHeadInspector.class);
    /**
     * The timeout for a delivery. A delivery usually takes tens of milliseconds, but never comes if another consumer is
     * active.
     */
    private static final int DELIVERY_TIMEOUT_MILLIS = 1_000;

    /**
     * The size of the first fetch, which equals the prefetch of AION's clients. Further fetches double from 1 up to
     * this size.
     *
     * <p>RabbitMQ (tested on 4.3) puts a requeued kanban behind those requeued earlier. To keep the order, an
     * inspection must fetch and requeue all kanban that the last run requeued. It should not fetch more: if the next
     * run ends before receiving those extra kanban, they overtake the kanban which that run requeues.
     */
    private static final int FETCH_SIZE = 64;

    /** Enough fetches to cover the maximum prefetch of a quorum queue, 2,000. */
    private static final int MAX_FETCHES = 38;

    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);
    private static final String DELIVERY_COUNT_HEADER = "x-delivery-count";

    private final Channel channel;
    private final Action.InspectHead request;
    private final Clock clock;
    private final BlockingQueue<Delivery> firstDelivery = new ArrayBlockingQueue<>(1);
    /** For each step, whether its last kanban was redelivered. */
    private final BlockingQueue<Boolean> stepEndRedelivered = new LinkedBlockingQueue<>();

    /** The delivery tag of the last kanban of the current step. */
    private volatile long stepEndTag;

    QueueHeadInspector(Channel channel, Action.InspectHead request, Clock clock) {
        this.channel = channel;
        this.request = request;
        this.clock = clock;
    }

    HeadInspection inspect() throws IOException, InterruptedException, TimeoutException {
        String consumerTag = fetch(0);
        Delivery delivery = firstDelivery.poll(DELIVERY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        if (delivery == null) {
            OptionalInt remaining = QueueDepths.readWhileConsuming(channel, request.queue());
            if (remaining.isEmpty()) {
                return new HeadInspection.Failed(request.runId(), request.queue() + " does not answer");
            }
            return remaining.getAsInt() == 0
                    ? new HeadInspection.Empty(request.runId())
                    : new HeadInspection.Failed(request.runId(), "another consumer is reading " + request.queue());
        }
        for (int step = 1; step < MAX_FETCHES && mayHaveMoreRequeued(); step++) {
            channel.basicCancel(consumerTag);
            consumerTag = fetch(step);
        }
        Head head = toHead(delivery);
        // Never park a batch (a message with several kanban), because only its reader can tell which of them causes the
        // crashes. An unknown delivery count (-1) does not prevent parking.
        boolean shouldPark = !ReadingBatch.isBatch(delivery.getProperties())
                && request.suspectId().filter(head.id()::equals).isPresent()
                && (head.deliveryCount() < 0 || head.deliveryCount() > request.deliveryThreshold());
        if (!shouldPark) {
            return new HeadInspection.Found(request.runId(), head);
        }
        deadLetter(delivery);
        return new HeadInspection.DeadLettered(request.runId(), head);
    }

    /**
     * Fetches the kanban of a step with a new consumer, and returns the consumer tag. RabbitMQ 3.10 requeues in the
     * order of the consumer tags. Adding 100 gives all tags three digits, so that they sort by step.
     */
    private String fetch(int step) throws IOException {
        long fetchedCount = stepEndTag;
        // The sizes are 64, then 1, 2, 4 and so on, up to 64.
        int size = step == 0 ? FETCH_SIZE : Math.clamp(fetchedCount - FETCH_SIZE + 1, 1, FETCH_SIZE);
        stepEndTag = fetchedCount + size;
        channel.basicQos(size);
        return channel.basicConsume(
                request.queue(), false, "look-" + (100 + step), (_, delivery) -> onDelivery(delivery), _ -> {});
    }

    private void onDelivery(Delivery delivery) {
        long deliveryTag = delivery.getEnvelope().getDeliveryTag();
        if (deliveryTag == 1) {
            firstDelivery.add(delivery);
        } else if (deliveryTag == stepEndTag) {
            stepEndRedelivered.add(delivery.getEnvelope().isRedeliver());
        }
    }

    private boolean mayHaveMoreRequeued() throws IOException, InterruptedException {
        return QueueDepths.readWhileConsuming(channel, request.queue()).orElse(0) > 0
                && Boolean.TRUE.equals(stepEndRedelivered.poll(DELIVERY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
    }

    /**
     * Publishes the kanban to the exchange {@code dead}, and acknowledges the original once RabbitMQ confirms the copy.
     */
    private void deadLetter(Delivery delivery) throws IOException, InterruptedException, TimeoutException {
        AMQP.BasicProperties properties = DeadHeaders.toDeadLetterProperties(
                delivery.getProperties(),
                new FailureInfo(
                        request.reason(),
                        request.queue(),
                        request.instance().service(),
                        request.instance().number(),
                        clock.instant()));
        ConfirmedPublisher publisher = new ConfirmedPublisher(channel);
        publisher.publish(Names.DEAD, request.queue(), properties, delivery.getBody());
        // This is the channel's first delivery, so no other kanban is acknowledged with it.
        Outcome outcome =
                publisher.acknowledgeIfConfirmed(channel, delivery.getEnvelope().getDeliveryTag(), CONFIRM_TIMEOUT);
        if (outcome != Outcome.CONFIRMED) {
            throw new IOException(
                    outcome == Outcome.NACKED
                            ? "nacks received"
                            : "no queue is bound to the dead-letter exchange '" + Names.DEAD
                                    + "', so the kanban stays in its current queue");
        }
        KanbanLogLine.withIds(LOG.atWarn(), properties)
                .log(
                        "moved kanban {} of flow {} from {} to the dead-letter queue: {}",
                        properties.getMessageId(),
                        properties.getCorrelationId(),
                        request.queue(),
                        request.reason());
    }

    /**
     * Returns the ID and the delivery count of a kanban. The count is -1 (unknown) if the kanban was redelivered by a
     * queue that does not count deliveries.
     */
    private static Head toHead(Delivery delivery) {
        Map<String, Object> headers = delivery.getProperties().getHeaders();
        @Nullable Object count = headers == null ? null : headers.get(DELIVERY_COUNT_HEADER);
        long defaultCount = delivery.getEnvelope().isRedeliver() ? -1 : 0;
        @Nullable String id = delivery.getProperties().getMessageId();
        return new Head(
                id == null || id.isEmpty() ? ContentHash.shortHash(delivery.getBody()) : id,
                count instanceof Number number ? number.longValue() : defaultCount);
    }
}
