package io.aion.broker.rabbit;

import io.aion.messaging.BrokerAddress;
import io.aion.testing.TestVirtualHost;
import java.time.Duration;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;

/**
 * Provides a mover that empties a queue in one call. The mover of a test's reconciler stops after one resync interval,
 * which a slow confirm can exceed.
 */
public final class UnhurriedMover implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final CachingConnectionFactory connections;

    public UnhurriedMover(TestVirtualHost host) {
        connections = new CachingConnectionFactory(new BrokerAddress(host.amqp()).connections());
    }

    public KanbanMover get() {
        return new KanbanMover(connections, LIMIT, LIMIT);
    }

    @Override
    public void close() {
        connections.destroy();
    }
}
