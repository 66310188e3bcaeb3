package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The setting {@code forgetAfter}. Its times are on the caller's clock. They stand in the value of an entry, and not in {@link
 * StateEntry#due}: after a rollback, an earlier release would wake its rule for that.
 *
 * @param after in milliseconds; 0 if nothing expires
 */
record Expiry(long after) {

    /** Its key in an entry. */
    static final String KEY = "expiry";

    static final String SETTING = "forgetAfter";

    private static final String HEARD = "heard";
    private static final String AT = "at";

    static Expiry of(RuleSettings settings) {
        if (settings.span(SETTING, 1) == 0) {
            settings.fault("'forgetAfter' must be longer than 0", "as in: 7d", SETTING);
        }
        return new Expiry(settings.span(SETTING, 0));
    }

    /** When an entry expires; {@link StateEntry#NEVER} if it does not. */
    static long at(Map<String, @Nullable Object> entry) {
        return Metadata.whole(Metadata.object(entry.get(KEY)), AT, StateEntry.NEVER);
    }

    /** For how long an entry has had no kanban when it expires. */
    static long silence(Map<String, @Nullable Object> entry) {
        return at(entry) - Metadata.whole(Metadata.object(entry.get(KEY)), HEARD);
    }

    /** What to store under {@link #KEY} for a kanban that comes now. */
    @Nullable
    Object renewed(long now) {
        return after == 0 ? null : Map.of(HEARD, now, AT, now + after);
    }

    /** The same for an entry that may be of another setting. If that had none, the time counts from now. */
    @Nullable
    Object adjusted(Map<String, @Nullable Object> entry, long now) {
        long heard = Metadata.whole(Metadata.object(entry.get(KEY)), HEARD, now);
        return after == 0 ? null : Map.of(HEARD, heard, AT, Math.max(heard + after, Math.min(now, at(entry))));
    }
}
