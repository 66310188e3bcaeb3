package io.aion.broker.reconciler;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.topology.Names;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes activation hints, which signal that a kanban was sent to a service, from the {@code activate.} queues. A
 * hint stays unacknowledged until it is released, so a busy service causes no further deliveries. Meanwhile, the
 * service's hint queue keeps only the newest hint, which it delivers after the release.
 */
final class HintConsumer {

    private static final Logger LOG = LoggerFactory.getLogger(HintConsumer.class);

    private final Map<String, String> consumerTags = new HashMap<>();
    private final Map<String, Long> deliveryTags = new ConcurrentHashMap<>();
    private final Set<String> cancelled = ConcurrentHashMap.newKeySet();
    private @Nullable Channel channel;

    /** Subscribes to the hints of exactly these services, and restores subscriptions that RabbitMQ has ended. */
    void listen(Connection connection, Set<String> services, Consumer<String> onHint) {
        try {
            Channel open = channel;
            if (open == null || !open.isOpen()) {
                consumerTags.clear();
                deliveryTags.clear();
                cancelled.clear();
                open = connection.createChannel();
                channel = open;
                if (open == null) {
                    return;
                }
                open.basicQos(1);
            }
            cancelled.forEach(consumerTags::remove);
            cancelled.clear();
            for (String consumed : Set.copyOf(consumerTags.keySet())) {
                if (!services.contains(consumed)) {
                    open.basicCancel(consumerTags.remove(consumed));
                    release(consumed);
                }
            }
            for (String service : services) {
                if (!consumerTags.containsKey(service) && exists(connection, service)) {
                    consumerTags.put(service, consume(open, service, onHint));
                }
            }
        } catch (IOException | TimeoutException | RuntimeException e) {
            LOG.warn(
                    "hints of waiting kanban can't be listened to for now ({}); queues are looked at all the same",
                    e.toString());
        }
    }

    /** Checks for the queue on a separate channel, because consuming a missing queue would close the shared one. */
    private static boolean exists(Connection connection, String service) throws IOException, TimeoutException {
        try (Channel probe = connection.createChannel()) {
            probe.queueDeclarePassive(Names.activationQueue(service));
            return true;
        } catch (IOException e) {
            if (BrokerConnection.isNotFound(e)) {
                return false;
            }
            throw e;
        } catch (com.rabbitmq.client.AlreadyClosedException e) {
            return false;
        }
    }

    private String consume(Channel open, String service, Consumer<String> onHint) throws IOException {
        return open.basicConsume(
                Names.activationQueue(service),
                false,
                (tag, delivery) -> {
                    deliveryTags.put(service, delivery.getEnvelope().getDeliveryTag());
                    onHint.accept(service);
                },
                tag -> cancelled.add(service));
    }

    /** Acknowledges the hint of a service, so that its next hint can be delivered. */
    void release(String service) {
        Long tag = deliveryTags.remove(service);
        Channel open = channel;
        if (tag == null || open == null || !open.isOpen()) {
            return;
        }
        try {
            open.basicAck(tag, false);
        } catch (IOException | RuntimeException e) {
            LOG.debug("hint of {} was not released: {}", service, e.toString());
        }
    }

    /** Requeues the held hints and stops consuming until {@link #listen} is called again. */
    void standBy() {
        Channel open = channel;
        channel = null;
        if (open != null && open.isOpen()) {
            try {
                open.abort();
            } catch (IOException | RuntimeException e) {
                LOG.debug("hints were not given back: {}", e.toString());
            }
        }
    }
}
