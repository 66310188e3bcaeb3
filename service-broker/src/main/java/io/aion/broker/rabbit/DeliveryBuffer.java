package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.Envelope;
import io.aion.messaging.connection.Spool;
import io.aion.messaging.message.ReadingBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Passes a RabbitMQ consumer's deliveries to another thread, which moves them to another queue. The {@link Spool} keeps
 * bodies in temporary files if necessary, so that large prefetched messages do not fill the heap.
 */
final class DeliveryBuffer {
    /** A batch ends with the delivery that brings its total size to this limit. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private record SpooledDelivery(Envelope envelope, AMQP.BasicProperties properties, Spool.SpooledBody body) {}

    private final Spool spool = new Spool();
    private final BlockingQueue<SpooledDelivery> deliveries = new LinkedBlockingQueue<>();

    void add(Delivery delivery) {
        deliveries.add(
                new SpooledDelivery(delivery.getEnvelope(), delivery.getProperties(), spool.store(delivery.getBody())));
    }

    int size() {
        return deliveries.size();
    }

    boolean isEmpty() {
        return deliveries.isEmpty();
    }

    /** Returns the next batch of deliveries in order, or an empty list if nothing arrives within the timeout. */
    List<Delivery> nextBatch(Duration timeout) throws InterruptedException {
        return nextBatch(timeout, Integer.MAX_VALUE);
    }

    /** Returns the next batch, with at most the given number of deliveries. */
    List<Delivery> nextBatch(Duration timeout, int maxCount) throws InterruptedException {
        List<Delivery> batch = new ArrayList<>();
        long bytes = 0;
        SpooledDelivery spooled = deliveries.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        while (spooled != null) {
            byte[] body = spooled.body().readAndRelease();
            batch.add(new Delivery(spooled.envelope(), spooled.properties(), body));
            bytes += body.length;
            // A ReadingBatch (a single message that holds many kanban) is always the last delivery of the list. This
            // keeps the number of kanban in the list small. If the caller fails to move the list, it sends all of it
            // again, and a receiver remembers only a limited number of IDs to detect duplicates.
            spooled = bytes < MAX_BATCH_BYTES && !ReadingBatch.isBatch(spooled.properties()) && batch.size() < maxCount
                    ? deliveries.poll()
                    : null;
        }
        return batch;
    }
}
