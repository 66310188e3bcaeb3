package io.aion.broker.rabbit;

import io.aion.broker.topology.TopologyLimits;
import io.aion.spring.AionHome;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of {@link TopologyReconciler}, which keeps RabbitMQ's queues and exchanges in line with services.yml.
 *
 * @param managementUrl the URL of RabbitMQ's management API, with user and password
 * @param home AION's folder
 * @param amqpHostAndPort the {@code host:port} at which microservices reach RabbitMQ without TLS, or empty to use the
 *     same as the service broker
 * @param limits the size limits of queues
 * @param maxSpillBytes the maximum total size of the disk buffers that hold messages for stalled receivers
 * @param resyncInterval the interval between reconciliations if nothing triggers one earlier
 * @param drainQuietPeriod how long an obsolete queue must stay empty before it is deleted. A receiver also counts as
 *     stalled only after this long without progress
 * @param newQueuePause how long a new queue stays unbound, because RabbitMQ can lose its messages in a crash just after
 *     the declaration
 * @param requestTimeout the maximum wait for a response
 */
public record TopologySettings(
        URI managementUrl,
        AionHome home,
        String amqpHostAndPort,
        TopologyLimits limits,
        long maxSpillBytes,
        Duration resyncInterval,
        Duration drainQuietPeriod,
        Duration newQueuePause,
        Duration requestTimeout) {

    /** Returns the file that stores the password of the microservices' user. */
    Path passwordFile() {
        return home.root().resolve("rabbitmq-password");
    }

    /** Omits the URL, which contains a password. */
    @Override
    public String toString() {
        return "TopologySettings[limits=" + limits + ", resync=" + resyncInterval + ", drainQuiet=" + drainQuietPeriod
                + "]";
    }
}
