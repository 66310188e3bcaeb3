package io.aion.broker;

import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.spring.leadership.Leadership;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports the readiness of this service broker. Of several service brokers, one is the leader and the others stand by.
 * The leader is ready if it can reach RabbitMQ and if Kubernetes already routes requests to its pod. A standby is ready
 * if it knows which service broker is the leader.
 */
record BrokerHealth(TopologyReconciler topology, Leadership leadership) implements HealthIndicator {

    @Override
    public Health health() {
        if (!leadership.isLeader()) {
            String leader = leadership.leaderName();
            return leader.isEmpty()
                    ? Health.down()
                            .withDetail("reason", "the active service broker is unknown")
                            .build()
                    : Health.up().withDetail("standsByFor", leader).build();
        }
        if (!topology.isReachable()) {
            return Health.down()
                    .withDetail("reason", topology.status().trouble())
                    .build();
        }
        if (!leadership.receivesRequests()) {
            return Health.down()
                    .withDetail("reason", "the Kubernetes Service does not route to this pod yet")
                    .build();
        }
        return Health.up()
                .withDetail("settings", topology.status().settings())
                .withDetail("settingsNotSeen", topology.status().settingsNotSeen())
                .build();
    }
}
