package io.aion.broker.instances;

import java.time.Duration;

/**
 * The timing and retry limits for instances.
 *
 * @param initialBackoff the backoff after the first failure
 * @param maxBackoff the maximum backoff
 * @param stableAfter how long a run must last to reset the backoff
 * @param maxAttempts how many runs may fail to acknowledge the same kanban before that kanban moves to the dead-letter
 *     queue. Even a value of 1 takes two runs, because the first failure only identifies the kanban
 * @param drainQuietPeriod how long the queue of a removed instance must be empty before the instance is stopped
 * @param disconnectTimeout how long to wait after a run for RabbitMQ to notice the closed connection
 * @param pollInterval the poll interval for states that change within milliseconds
 */
public record InstanceLimits(
        Duration initialBackoff,
        Duration maxBackoff,
        Duration stableAfter,
        int maxAttempts,
        Duration drainQuietPeriod,
        Duration disconnectTimeout,
        Duration pollInterval) {

    /**
     * The default limits. RabbitMQ notices a closed socket within tens of milliseconds, so a disconnect timeout of two
     * seconds is ample.
     */
    public static final InstanceLimits DEFAULT = new InstanceLimits(
            Duration.ofSeconds(1),
            Duration.ofMinutes(5),
            Duration.ofSeconds(60),
            5,
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            Duration.ofMillis(50));

    /** Returns the backoff after the given number of consecutive failures. */
    Duration backoff(int failures) {
        return new DoublingBackoff(initialBackoff, maxBackoff).delay(failures);
    }
}
