package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One named entry of a rule's state, such as the data for one machine.
 *
 * @param value the entry's content, made of JSON values as in a kanban's metadata; it must not be modified
 * @param due the due time of the entry's timer, in epoch milliseconds on the clock of the code that runs the rule;
 *     {@link #NEVER} if there is no timer
 * @param evictable whether the entry may be evicted when the state is full, because it has no pending output
 */
public record StateEntry(Map<String, @Nullable Object> value, long due, boolean evictable) {

    /** The due time of an entry without a timer. */
    public static final long NEVER = Long.MAX_VALUE;
}
