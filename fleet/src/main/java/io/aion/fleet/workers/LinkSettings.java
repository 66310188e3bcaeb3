package io.aion.fleet.workers;

import java.time.Duration;

/**
 * The timeouts of the connection between a worker and its master. {@code SendAnythingProperties} explains the defaults.
 *
 * @param connectTimeout the connection timeout
 * @param idleTimeout idle time after which a connection counts as lost
 * @param maxBackoff the maximum delay between two attempts
 */
public record LinkSettings(Duration connectTimeout, Duration idleTimeout, Duration maxBackoff) {

    Duration heartbeatInterval() {
        return idleTimeout.dividedBy(3);
    }
}
