package io.aion.fleet.workers;

import java.time.Duration;

/**
 * The timeouts of the connection between a worker and its master. {@code SendAnythingProperties} explains the defaults.
 *
 * @param connectTimeout the connection timeout
 * @param idleTimeout idle time after which a connection counts as lost
 * @param maxBackoff the maximum delay between a worker's attempts to connect. The master also waits this long before it
 *     resends a worker's services.yml
 */
public record LinkSettings(Duration connectTimeout, Duration idleTimeout, Duration maxBackoff) {

    Duration heartbeatInterval() {
        return idleTimeout.dividedBy(3);
    }
}
