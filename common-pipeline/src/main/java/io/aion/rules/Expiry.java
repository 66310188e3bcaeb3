package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Implements a rule's setting {@code forgetAfter}. A state entry, such as that of one machine, expires if it gets no
 * kanban for that long. Times are on the caller's clock.
 *
 * <p>The expiry is stored in an entry's value, and not in its wake-up time {@link StateEntry#due}. After a downgrade of
 * AION, the earlier release would mistake such a wake-up time for one of its own timers.
 *
 * @param afterMillis how long an entry may be idle, or 0 if nothing expires
 */
record Expiry(long afterMillis) {

    /** The key of the expiry in an entry. */
    static final String KEY = "expiry";

    static final String SETTING = "forgetAfter";

    private static final String LAST_SEEN_KEY = "heard";
    private static final String EXPIRES_AT_KEY = "at";

    static Expiry of(RuleSettings settings) {
        // The fallback 1 tells an absent setting from an explicit 0.
        if (settings.millis(SETTING, 1) == 0) {
            settings.addError("'forgetAfter' must be longer than 0", "as in: 7d", SETTING);
        }
        return new Expiry(settings.millis(SETTING, 0));
    }

    /** Returns when an entry expires, or {@link StateEntry#NEVER}. */
    static long expiresAt(Map<String, @Nullable Object> entry) {
        return Metadata.getLong(Metadata.asObject(entry.get(KEY)), EXPIRES_AT_KEY, StateEntry.NEVER);
    }

    /** Returns how long an entry may be idle: the time from its last kanban to its expiry. */
    static long idleMillis(Map<String, @Nullable Object> entry) {
        return expiresAt(entry) - Metadata.getLong(Metadata.asObject(entry.get(KEY)), LAST_SEEN_KEY);
    }

    /** Returns the value to store under {@link #KEY} when a kanban arrives. */
    @Nullable
    Object renewedValue(long now) {
        return afterMillis == 0 ? null : Map.of(LAST_SEEN_KEY, now, EXPIRES_AT_KEY, now + afterMillis);
    }

    /**
     * Returns the value to store after the setting may have changed. If the entry had no expiry, its idle time counts
     * from now. If a shorter setting makes the entry overdue, it expires now and not in the past.
     */
    @Nullable
    Object adjustedValue(Map<String, @Nullable Object> entry, long now) {
        long lastSeen = Metadata.getLong(Metadata.asObject(entry.get(KEY)), LAST_SEEN_KEY, now);
        return afterMillis == 0
                ? null
                : Map.of(
                        LAST_SEEN_KEY,
                        lastSeen,
                        EXPIRES_AT_KEY,
                        Math.max(lastSeen + afterMillis, Math.min(now, expiresAt(entry))));
    }
}
