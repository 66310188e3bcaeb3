package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the alarm list: an alarm that is raised, shelved (suppressed for a limited time), or cleared but
 * unacknowledged. Times are ISO 8601 strings in UTC, except for {@code measured}.
 *
 * @param state {@code raised}, {@code cleared} or {@code shelved}
 * @param priority {@code high}, {@code normal} or {@code low}
 * @param text the alarm's message
 * @param since when the alarm's condition began to hold
 * @param by the rule's grouping field with its value; empty for a rule without {@code by}
 * @param seen the acknowledgement; null if there is none
 * @param shelved who shelved it, and until when; null unless it is shelved
 * @param sender the microservice whose kanban raised it; empty if unknown
 * @param value the number or boolean that raised it; null if there is no single valid one
 * @param measured when that value was measured, in epoch milliseconds; null unless it comes from a machine's history
 */
public record ListedAlarm(
        String state,
        String priority,
        String text,
        String since,
        Map<String, Object> by,
        @Nullable Acknowledgement seen,
        @Nullable Shelving shelved,
        String sender,
        @Nullable Object value,
        @Nullable Long measured) {

    /** Who acknowledged an alarm, and when. The user is empty if the operator's web page has no sign-in. */
    public record Acknowledgement(String user, String at) {}

    /** Who has shelved an alarm, until when, and why. */
    public record Shelving(String user, String until, String reason) {}
}
