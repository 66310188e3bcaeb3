package io.aion.broker.instances;

import java.time.Duration;

/**
 * An exponential backoff that doubles with each failure.
 *
 * @param initialDelay the delay after the first failure
 * @param maxDelay the maximum delay
 */
public record DoublingBackoff(Duration initialDelay, Duration maxDelay) {

    /** Returns the delay after the given number of consecutive failures. */
    public Duration delay(int failures) {
        Duration delay = initialDelay;
        for (int i = 1; i < failures && delay.compareTo(maxDelay) < 0; i++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(maxDelay) < 0 ? delay : maxDelay;
    }
}
