package io.aion.broker.rabbit;

import io.aion.broker.topology.Files;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.testing.TestVirtualHost;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/** Creates a {@link TopologyReconciler} for a test's virtual host, with shorter delays than in production. */
public final class Owners {

    private Owners() {}

    /** Opens a reconciler that binds new queues without a delay. */
    public static TopologyReconciler open(TestVirtualHost host, Path home) {
        return open(host, home, Duration.ZERO, Clock.systemUTC());
    }

    static TopologyReconciler open(TestVirtualHost host, Path home, Duration newQueuePause, Clock clock) {
        return TopologyReconciler.open(
                new BrokerAddress(host.amqp()), settings(host, home, newQueuePause), () -> 1, clock);
    }

    static TopologySettings settings(TestVirtualHost host, Path home, Duration newQueuePause) {
        return settings(host, home, newQueuePause, 0);
    }

    static TopologySettings settings(TestVirtualHost host, Path home, Duration newQueuePause, long spillBytes) {
        return new TopologySettings(
                URI.create(host.management()),
                new AionHome(home),
                "",
                Files.LIMITS,
                spillBytes,
                Duration.ofMillis(300),
                Duration.ofSeconds(1),
                newQueuePause,
                Duration.ofSeconds(10));
    }
}
