package io.aion.fleet.workers;

import java.time.Duration;

/**
 * The timeouts of the connection between a worker and its master. {@code SendAnythingProperties} explains the defaults.
 *
 * @param connectWithin the connection timeout
 * @param silence idle time after which a connection counts as lost
 * @param longestPause the maximum delay between two attempts
 */
public record LinkSettings(Duration connectWithin, Duration silence, Duration longestPause) {

    Duration heartbeat() {
        return silence.dividedBy(3);
    }
}
