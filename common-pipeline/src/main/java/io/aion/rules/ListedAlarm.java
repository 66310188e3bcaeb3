package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the alarm list. An alarm is listed while it is raised, shelved, or cleared but unacknowledged. Shelving
 * suppresses an alarm for a limited time. Times are ISO 8601 strings in UTC, except for {@code measured}.
 *
 * @param state {@code raised}, {@code cleared} or {@code shelved}
 * @param priority {@code high}, {@code normal} or {@code low}
 * @param text the alarm's message
 * @param since the start time, at which the alarm's condition began to hold
 * @param by the fields that identify the alarm within its rule: the grouping field or the machine's name, and with
 *     {@code limits} also the tag and level. Empty if the rule has a single alarm
 * @param seen the operator's acknowledgement; null if there is none
 * @param shelved the details of the shelving; null unless the alarm is shelved
 * @param sender the microservice whose kanban raised the alarm; empty if unknown
 * @param value the number or boolean that raised the alarm; null if there is no single valid value
 * @param measured the measurement time of that value, in epoch milliseconds; null unless the value comes from a
 *     machine's recorded history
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

    /**
     * An operator's acknowledgement of an alarm.
     *
     * @param user the operator's name; empty if the web page has no sign-in
     * @param at the time of the acknowledgement
     */
    public record Acknowledgement(String user, String at) {}

    /**
     * An operator's temporary suppression of an alarm.
     *
     * @param until the time at which the suppression ends
     */
    public record Shelving(String user, String until, String reason) {}
}
