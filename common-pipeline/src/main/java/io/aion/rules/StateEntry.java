package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a rule remembers under one name, such as one value of {@code by}.
 *
 * @param value JSON values, as in a kanban's metadata. Nobody changes them
 * @param due when to wake the rule for it, on the caller's clock; or {@link #NEVER}
 * @param evictable whether it may go to make room for another: no output waits in it
 */
public record StateEntry(Map<String, @Nullable Object> value, long due, boolean evictable) {

    /** The time of an entry that waits for nothing. */
    public static final long NEVER = Long.MAX_VALUE;
}
