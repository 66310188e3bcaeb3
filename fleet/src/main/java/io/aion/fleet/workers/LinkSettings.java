package io.aion.fleet.workers;

import java.time.Duration;

/**
 * The times of a connection between worker and master; {@code SendAnythingProperties} has the reasons.
 *
 * @param connectWithin longest wait for a connection
 * @param silence after which a connection counts as lost
 * @param longestPause between two attempts
 */
public record LinkSettings(Duration connectWithin, Duration silence, Duration longestPause) {

    /** Each side sends something this often. */
    Duration heartbeat() {
        return silence.dividedBy(3);
    }
}
