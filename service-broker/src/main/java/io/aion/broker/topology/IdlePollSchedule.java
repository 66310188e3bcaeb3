package io.aion.broker.topology;

import java.time.Duration;

/** Decides how often the service broker polls RabbitMQ while there is nothing to do. Each request costs RabbitMQ processor time. */
public final class IdlePollSchedule {

    /** The number of consecutive polls without work after which polling slows down. They take 30 s by default. */
    private static final int IDLE_AFTER_POLLS = 15;
    /**
     * The factor by which the poll interval grows while idle. The default interval of 2 s becomes 4 s. That is still
     * below RabbitMQ's statistics interval of 5 s, so no update is missed.
     */
    private static final int SLOWDOWN_FACTOR = 2;
    /** While idle, only one in this many polls reads the whole topology: every 28 s with the defaults. */
    private static final int POLLS_PER_FULL_POLL = 7;

    private long consecutiveIdlePolls;

    /** Records whether a poll found nothing to do and nothing to wait for. */
    public void recordPoll(boolean idle) {
        consecutiveIdlePolls = idle ? consecutiveIdlePolls + 1 : 0;
    }

    /**
     * Returns whether the next poll may skip exchanges, bindings and policies. The caller must not change the topology
     * based on such a poll.
     */
    public boolean canSkipRoutes() {
        return consecutiveIdlePolls >= IDLE_AFTER_POLLS && consecutiveIdlePolls % POLLS_PER_FULL_POLL != 0;
    }

    /** Returns the delay until the next poll. */
    public Duration nextDelay(Duration normalInterval) {
        return consecutiveIdlePolls >= IDLE_AFTER_POLLS ? normalInterval.multipliedBy(SLOWDOWN_FACTOR) : normalInterval;
    }
}
