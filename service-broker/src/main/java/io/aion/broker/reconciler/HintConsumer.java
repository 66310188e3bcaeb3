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
    private final Set<String> cancelledServices = ConcurrentHashMap.newKeySet();
    private @Nullable Channel channel;

    /** Subscribes to the hints of exactly these services, and restores subscriptions that RabbitMQ has ended. */
    void listen(Connection connection, Set<String> services, Consumer<String> onHint) {
        try {
            Channel currentChannel = channel;
            if (currentChannel == null || !currentChannel.isOpen()) {
                consumerTags.clear();
                deliveryTags.clear();
                cancelledServices.clear();
                currentChannel = connection.createChannel();
                channel = currentChannel;
                if (currentChannel == null) {
                    return;
                }
                currentChannel.basicQos(1);
            }
            cancelledServices.forEach(consumerTags::remove);
            cancelledServices.clear();
            for (String subscribedService : Set.copyOf(consumerTags.keySet())) {
                if (!services.contains(subscribedService)) {
                    currentChannel.basicCancel(consumerTags.remove(subscribedService));
                    release(subscribedService);
                }
            }
            for (String service : services) {
                if (!consumerTags.containsKey(service) && hintQueueExists(connection, service)) {
                    consumerTags.put(service, consume(currentChannel, service, onHint));
                }
            }
        } catch (IOException | TimeoutException | RuntimeException e) {
            LOG.warn(
                    "could not subscribe to the RabbitMQ queues that trigger the start of on-demand microservices ({}). AION polls instead, so those microservices may start late",
                    e.toString());
        }
    }

    /** Checks for the queue on a separate channel, because consuming a missing queue would close the shared one. */
    private static boolean hintQueueExists(Connection connection, String service) throws IOException, TimeoutException {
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

    private String consume(Channel currentChannel, String service, Consumer<String> onHint) throws IOException {
        return currentChannel.basicConsume(
                Names.activationQueue(service),
                // Manual acknowledgement: the hint is acknowledged in release().
                false,
                (tag, delivery) -> {
                    deliveryTags.put(service, delivery.getEnvelope().getDeliveryTag());
                    onHint.accept(service);
                },
                tag -> cancelledServices.add(service));
    }

    /** Acknowledges the hint of a service, so that its next hint can be delivered. */
    void release(String service) {
        Long tag = deliveryTags.remove(service);
        Channel currentChannel = channel;
        if (tag == null || currentChannel == null || !currentChannel.isOpen()) {
            return;
        }
        try {
            currentChannel.basicAck(tag, false);
        } catch (IOException | RuntimeException e) {
            LOG.debug(
                    "could not acknowledge the RabbitMQ message that triggers the start of the microservice {}: {}",
                    service,
                    e.toString());
        }
    }

    /** Requeues the held hints and stops consuming until {@link #listen} is called again. */
    void standBy() {
        Channel currentChannel = channel;
        channel = null;
        if (currentChannel != null && currentChannel.isOpen()) {
            try {
                currentChannel.abort();
            } catch (IOException | RuntimeException e) {
                LOG.debug(
                        "could not close a RabbitMQ channel while this service broker switched to standby: {}",
                        e.toString());
            }
        }
    }
}
