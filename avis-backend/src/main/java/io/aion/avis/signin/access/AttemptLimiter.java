package io.aion.avis.signin.access;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Limits password attempts per address and per user. */
public final class AttemptLimiter {

    /** A user's limit is this multiple of an address's limit, so that one address can't lock the user out. */
    private static final int USER_LIMIT_FACTOR = 3;

    private final AttemptLimits limits;
    private final Supplier<Instant> clock;
    /** The attempt times by address or user, with the most recently active last. */
    private final Map<String, Deque<Instant>> attemptTimes = new LinkedHashMap<>();

    /**
     * The limits for failed attempts.
     *
     * @param maxFailures the failures allowed per address within the window; a user is allowed three times as many
     * @param window how long a failure counts
     * @param maxTracked the maximum number of tracked addresses and users; the least recently active is dropped first
     */
    public record AttemptLimits(int maxFailures, Duration window, int maxTracked) {}

    /** Creates a limiter that uses the monotonic clock {@code clock}. */
    public AttemptLimiter(AttemptLimits limits, Supplier<Instant> clock) {
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * Starts an attempt. It counts as failed until {@link #recordSuccess} is called, so concurrent attempts can't bypass
     * the limit.
     *
     * @param address the caller's address, or empty if unknown. Without an address, only the user's limit applies.
     *     Otherwise one caller could block all other callers whose address is unknown
     * @return whether the password may be checked
     */
    public synchronized boolean tryBegin(String address, String user) {
        if (!address.isEmpty() && countRecent(addressKey(address)) >= limits.maxFailures()
                || countRecent(userKey(user)) >= USER_LIMIT_FACTOR * limits.maxFailures()) {
            return false;
        }
        if (!address.isEmpty()) {
            recordAttempt(addressKey(address));
        }
        recordAttempt(userKey(user));
        return true;
    }

    /**
     * Removes the failure that {@link #tryBegin} has counted in advance. Earlier failures still count. Otherwise an
     * attacker could reset the limit by signing in to an account of their own.
     */
    public synchronized void recordSuccess(String address, String user) {
        removeLast(addressKey(address));
        removeLast(userKey(user));
    }

    private int countRecent(String key) {
        Deque<Instant> times = attemptTimes.get(key);
        if (times == null) {
            return 0;
        }
        Instant cutoff = clock.get().minus(limits.window());
        while (!times.isEmpty() && !times.getFirst().isAfter(cutoff)) {
            times.removeFirst();
        }
        return times.size();
    }

    private void recordAttempt(String key) {
        // Remove and insert the key again, so that it moves to the end of the map.
        Deque<Instant> times = attemptTimes.remove(key);
        while (attemptTimes.size() >= limits.maxTracked()) {
            attemptTimes.remove(attemptTimes.keySet().iterator().next());
        }
        Deque<Instant> updated = times == null ? new ArrayDeque<>(2) : times;
        updated.addLast(clock.get());
        attemptTimes.put(key, updated);
    }

    private void removeLast(String key) {
        Deque<Instant> times = attemptTimes.get(key);
        if (times != null) {
            times.pollLast();
            if (times.isEmpty()) {
                attemptTimes.remove(key);
            }
        }
    }

    private static String addressKey(String address) {
        return "from " + address;
    }

    private static String userKey(String user) {
        return "of " + user;
    }
}
