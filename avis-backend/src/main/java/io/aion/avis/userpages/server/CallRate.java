package io.aion.avis.userpages.server;

import java.util.function.LongSupplier;

/** A token bucket: so many calls a second, and as many at once after a quiet second. */
final class CallRate {

    private final int perSecond;
    private final LongSupplier nanos;
    private double tokens;
    private long filled;

    CallRate(int perSecond, LongSupplier nanos) {
        this.perSecond = perSecond;
        this.nanos = nanos;
        tokens = perSecond;
        filled = nanos.getAsLong();
    }

    /** Whether one more call is allowed now. */
    synchronized boolean take() {
        long now = nanos.getAsLong();
        tokens = Math.min(perSecond, tokens + (now - filled) / 1e9 * perSecond);
        filled = now;
        if (tokens < 1) {
            return false;
        }
        tokens--;
        return true;
    }
}
