package io.aion.avis.userpages.pipeline;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * An alarm as the status-kanban service lists it. The component names are those of its JSON.
 *
 * @param service the alarm rule
 * @param number the rule's instance number
 * @param state {@code raised}, {@code cleared} but not yet acknowledged, or {@code shelved}
 * @param since the time at which the alarm was raised, in ISO 8601
 * @param by the grouping fields and their values, such as a machine's name, which distinguish the alarms of one rule
 * @param seen the acknowledgement, if any
 * @param shelved the temporary suppression, if any
 * @param sender the microservice whose kanban raised the alarm
 * @param value the value that raised the alarm
 * @param measured the value's time in epoch milliseconds, if the value comes from a machine's history
 */
public record PlantAlarm(
        String service,
        int number,
        String state,
        String priority,
        String text,
        String since,
        JsonNode by,
        @Nullable Acknowledgement seen,
        @Nullable Shelving shelved,
        @Nullable String sender,
        @Nullable JsonNode value,
        @Nullable Long measured) {

    private static final List<String> PRIORITIES = List.of("high", "normal", "low");

    /** Sorts raised alarms first, then unacknowledged ones, then by priority, and then newest first. */
    static final Comparator<PlantAlarm> MOST_URGENT_FIRST = Comparator.comparing(
                    (PlantAlarm alarm) -> !alarm.isRaised())
            .thenComparing(alarm -> alarm.seen != null)
            .thenComparingInt(alarm -> PRIORITIES.indexOf(alarm.priority))
            .thenComparing(PlantAlarm::since, Comparator.reverseOrder());

    /**
     * An operator's acknowledgement of an alarm.
     *
     * @param user the user's name, or empty on a page without sign-in
     * @param at the time of the acknowledgement
     */
    public record Acknowledgement(String user, Instant at) {}

    /** Who has shelved an alarm, until when, and why. */
    public record Shelving(String user, Instant until, String reason) {}

    /** Returns an id that stays the same until the alarm is raised again. */
    public String id() {
        return service + " " + since + " " + subject();
    }

    /** Returns the values of {@code by}, separated by commas. */
    public String subject() {
        return by.valueStream()
                .map(value -> value.isString() ? value.asString() : value.toString())
                .collect(Collectors.joining(", "));
    }

    public boolean isRaised() {
        return state.equals("raised");
    }

    /** Returns the request body for acknowledging or shelving this alarm. */
    public ObjectNode actionBody(String user) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("service", service)
                .put("number", number)
                .put("since", since)
                .put("user", user)
                .set("by", by);
    }

    PlantAlarm withSeen(Acknowledgement ack) {
        return new PlantAlarm(service, number, state, priority, text, since, by, ack, shelved, sender, value, measured);
    }
}
