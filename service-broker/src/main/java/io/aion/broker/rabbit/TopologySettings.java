package io.aion.broker.rabbit;

import io.aion.broker.topology.TopologyLimits;
import io.aion.spring.AionHome;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * What the owner of a topology needs to know.
 *
 * @param managementUrl RabbitMQ's management API, with user and password
 * @param home AION's folder
 * @param amqpAddr {@code host:port} at which microservices reach RabbitMQ without TLS; empty: as the service broker does
 * @param limits how much may wait where
 * @param spillBytes the most that all spills may take together
 * @param resync how often RabbitMQ is looked at when nothing was heard
 * @param drainQuiet how long a removed queue must stay empty before it goes
 * @param newQueuePause how long nothing is bound to a queue that was just declared
 * @param requestTimeout longest wait for an answer
 */
public record TopologySettings(
        URI managementUrl,
        AionHome home,
        String amqpAddr,
        TopologyLimits limits,
        long spillBytes,
        Duration resync,
        Duration drainQuiet,
        Duration newQueuePause,
        Duration requestTimeout) {

    /** Where the password of the microservices' user is kept. */
    Path passwordFile() {
        return home.root().resolve("rabbitmq-password");
    }

    /** Without the url, which holds a password. */
    @Override
    public String toString() {
        return "TopologySettings[limits=" + limits + ", resync=" + resync + ", drainQuiet=" + drainQuiet + "]";
    }
}
