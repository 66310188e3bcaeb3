package io.aion.broker.rabbit;

import io.aion.messaging.BrokerAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Runs one {@link QueueRelay} for each key, so that a relay that is stalled delays no other. */
final class QueueRelays<K> implements AutoCloseable {

    private final BrokerAddress address;
    private final Duration retryDelay;
    private final Duration timeout;
    private final Map<K, QueueRelay> relays = new HashMap<>();
    private final Function<K, QueueRelay.RelayRoute> routeFactory;
    private boolean closed;

    /**
     * Creates an empty set of relays.
     *
     * @param address the address of AION's own virtual host
     * @param retryDelay the delay before retrying after a failure
     * @param timeout the timeout of requests to RabbitMQ
     */
    QueueRelays(
            BrokerAddress address,
            Duration retryDelay,
            Duration timeout,
            Function<K, QueueRelay.RelayRoute> routeFactory) {
        this.routeFactory = routeFactory;
        this.address = address;
        this.retryDelay = retryDelay;
        this.timeout = timeout;
    }

    /** Starts and stops relays so that exactly the given keys have one. */
    synchronized void update(Set<K> keys) {
        for (K existingKey : Set.copyOf(relays.keySet())) {
            if (!keys.contains(existingKey) && relays.remove(existingKey) instanceof QueueRelay relay) {
                relay.close();
            }
        }
        if (!closed) {
            keys.forEach(key -> relays.computeIfAbsent(
                    key, _ -> QueueRelay.open(address, routeFactory.apply(key), retryDelay, timeout)));
        }
    }

    /** Stops all relays. Unconfirmed messages stay in their source queue. */
    @Override
    public synchronized void close() {
        closed = true;
        update(Set.of());
    }
}
