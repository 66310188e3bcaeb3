package io.aion.broker.leadership;

import java.time.Duration;

/**
 * Tracks whether this service broker holds the lease, and so may act as the leader. It may act until the renew
 * deadline, counted from when it <em>sent</em> the last successful renewal. Other service brokers take over only after
 * they have seen the lease unchanged for the lease duration, which is longer than that deadline. Leaders therefore do
 * not overlap, despite slow responses, process pauses or clock changes.
 *
 * @param term the number of times that this service broker has become the leader
 * @param held whether this service broker held the lease according to the last response
 * @param renewed when the last successful renewal was sent
 */
public record HeldLease(long term, boolean held, ClockReading renewed) {

    /** Returns the state before the first term. */
    public static HeldLease none(ClockReading now) {
        return new HeldLease(Leadership.NONE, false, now);
    }

    /**
     * Returns the state after a successful renewal. If the term has expired in the meantime, a new one begins, since
     * another leader may have acted.
     *
     * @param sentAt when the request was sent
     * @param now when the response arrived
     */
    public HeldLease renewed(ClockReading sentAt, ClockReading now, Duration deadline) {
        return new HeldLease(isValidAt(now, deadline) ? term : term + 1, true, sentAt);
    }

    /** Returns the state after the loss of the lease. */
    public HeldLease lost() {
        return new HeldLease(term, false, renewed);
    }

    /** Returns the current term, or {@link Leadership#NONE} if this service broker may not act. */
    public long termAt(ClockReading now, Duration deadline) {
        return isValidAt(now, deadline) ? term : Leadership.NONE;
    }

    private boolean isValidAt(ClockReading now, Duration deadline) {
        return held && now.maxElapsedSince(renewed).compareTo(deadline) < 0;
    }
}
