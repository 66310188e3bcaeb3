package io.aion.broker.dead;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import io.aion.broker.rabbit.RabbitConnections;
import io.aion.messaging.BrokerAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.core.task.support.ExecutorServiceAdapter;

/**
 * Opens one connection per virtual host on first use, for access to the dead letters ("parked" kanban) in that host.
 * Not thread-safe.
 */
final class ParkedConnections {

    private final BrokerAddress address;
    private final Duration timeout;
    private final Map<String, CachingConnectionFactory> factories = new HashMap<>();

    ParkedConnections(BrokerAddress address, Duration timeout) {
        this.address = address;
        this.timeout = timeout;
    }

    Channel openChannel(String virtualHost) throws IOException {
        return RabbitConnections.openUncachedChannel(
                factories.computeIfAbsent(virtualHost, this::createConnectionFactory));
    }

    private CachingConnectionFactory createConnectionFactory(String virtualHost) {
        ConnectionFactory factory = address.connections();
        factory.setVirtualHost(virtualHost);
        CachingConnectionFactory result = RabbitConnections.createFactory(factory, "dead letters", timeout);
        // Handle deliveries on the thread that reads the socket, so that they can't pile up in the heap.
        result.setExecutor(new ExecutorServiceAdapter(Runnable::run));
        return result;
    }

    /** Closes the connections to all other virtual hosts. */
    void retain(List<String> virtualHosts) {
        factories.forEach((host, factory) -> {
            if (!virtualHosts.contains(host)) {
                factory.destroy();
            }
        });
        factories.keySet().retainAll(virtualHosts);
    }
}
