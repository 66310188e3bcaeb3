package io.aion.broker.instances;

import java.time.Duration;

/**
 * The timing and retry limits for instances.
 *
 * @param firstPause the backoff after the first failure
 * @param longestPause the maximum backoff
 * @param stableAfter how long a run must last to reset the backoff
 * @param attempts how many runs may end without acknowledging the same kanban before it moves to the dead-letter queue.
 *     Even a value of 1 takes two runs, because the first failure only identifies the kanban
 * @param drainFor how long the queue of a removed instance must be empty before the instance is stopped
 * @param settle how long to wait after a run for RabbitMQ to notice the closed connection
 * @param look the poll interval for states that change within milliseconds
 */
public record Limits(
        Duration firstPause,
        Duration longestPause,
        Duration stableAfter,
        int attempts,
        Duration drainFor,
        Duration settle,
        Duration look) {

    /**
     * The default limits. RabbitMQ notices a closed socket within tens of milliseconds, so a disconnect timeout of two
     * seconds is ample.
     */
    public static final Limits DEFAULT = new Limits(
            Duration.ofSeconds(1),
            Duration.ofMinutes(5),
            Duration.ofSeconds(60),
            5,
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            Duration.ofMillis(50));

    /** Returns the backoff after the given number of consecutive failures. */
    Duration pause(int failures) {
        return new DoublingBackoff(firstPause, longestPause).delay(failures);
    }
}
