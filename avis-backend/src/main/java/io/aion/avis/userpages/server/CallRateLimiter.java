package io.aion.avis.userpages.server;

import java.util.function.LongSupplier;

/** A token bucket that limits calls per second. It allows a burst of one second's calls. */
final class CallRateLimiter {

    private final int callsPerSecond;
    private final LongSupplier nanoClock;
    private double tokens;
    private long lastRefillNanos;

    CallRateLimiter(int callsPerSecond, LongSupplier nanoClock) {
        this.callsPerSecond = callsPerSecond;
        this.nanoClock = nanoClock;
        tokens = callsPerSecond;
        lastRefillNanos = nanoClock.getAsLong();
    }

    /** Takes a token, and returns whether one was available. */
    synchronized boolean tryAcquire() {
        long now = nanoClock.getAsLong();
        tokens = Math.min(callsPerSecond, tokens + (now - lastRefillNanos) / 1e9 * callsPerSecond);
        lastRefillNanos = now;
        if (tokens < 1) {
            return false;
        }
        tokens--;
        return true;
    }
}
