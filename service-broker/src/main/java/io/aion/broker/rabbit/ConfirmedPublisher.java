package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/**
 * Publishes copies of messages, and acknowledges the originals only after a queue has accepted every copy. After a
 * nack, a return or a timeout, the originals stay unacknowledged, and RabbitMQ requeues them when their channel closes.
 * Not thread-safe.
 */
public final class ConfirmedPublisher {

    /** RabbitMQ's answer to the published messages. */
    public enum Outcome {
        /** A queue has accepted each message. */
        CONFIRMED,
        /** RabbitMQ has refused a message, usually because its queue is full. Takes precedence over a return. */
        NACKED,
        /** A message has reached no queue. All later messages of this publisher count as returned too. */
        RETURNED
    }

    private final Channel channel;
    private volatile boolean hasReturns;

    /** Enables publisher confirms on the channel. The caller still closes the channel. */
    public ConfirmedPublisher(Channel channel) throws IOException {
        this.channel = channel;
        channel.confirmSelect();
        channel.addReturnListener(_ -> hasReturns = true);
    }

    /** Publishes a message as mandatory, so that RabbitMQ returns it if it reaches no queue. Does not wait. */
    public void publish(String exchange, String key, AMQP.BasicProperties properties, byte[] body) throws IOException {
        channel.basicPublish(exchange, key, true, properties, body);
    }

    /**
     * Waits for the confirms of all published messages. RabbitMQ also confirms a returned message, but sends the return
     * first.
     *
     * @throws TimeoutException if a confirm is missing. The message may still arrive, and the caller may wait again
     */
    public Outcome awaitConfirms(Duration timeout) throws InterruptedException, TimeoutException {
        if (!channel.waitForConfirms(timeout.toMillis())) {
            return Outcome.NACKED;
        }
        return hasReturns ? Outcome.RETURNED : Outcome.CONFIRMED;
    }

    /**
     * Waits like {@link #awaitConfirms}, and acknowledges the originals if the outcome is {@link Outcome#CONFIRMED}.
     *
     * @param source the channel that delivered the originals
     * @param lastTag the delivery tag of the last original, or 0 for none. All earlier deliveries are acknowledged too
     */
    public Outcome acknowledgeIfConfirmed(Channel source, long lastTag, Duration timeout)
            throws IOException, InterruptedException, TimeoutException {
        Outcome outcome = awaitConfirms(timeout);
        // To RabbitMQ, the tag 0 means all deliveries.
        if (outcome == Outcome.CONFIRMED && lastTag > 0) {
            source.basicAck(lastTag, true);
        }
        return outcome;
    }

    /** Returns whether RabbitMQ has returned any message of this publisher. */
    boolean hasReturns() {
        return hasReturns;
    }
}
