package io.aion.broker.topology;

import java.time.Duration;

/**
 * The waiting times of a topology plan.
 *
 * @param drainQuietPeriod how long a removed queue must stay empty before it is deleted
 * @param newQueueDelay how long a new quorum queue stays unbound; see {@link NewQueues}
 */
public record PlanDelays(Duration drainQuietPeriod, Duration newQueueDelay) {}
