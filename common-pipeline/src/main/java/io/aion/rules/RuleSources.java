package io.aion.rules;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Describes where the kanban of a stateful rule come from, according to {@code services.yml}.
 *
 * <p>A source is the microservice at which the kanban originate, typically a connector that reads one or more machines.
 * A sender is a microservice that sends directly to the rule. In {@code plc -> convert -> alarm}, the alarm's source is
 * {@code plc}, and its sender is {@code convert}. Unless a machine has an explicit name, its ID starts with the name of
 * its source.
 *
 * @param hasSeveralOrigins whether there is more than one source or machine
 * @param groupingByField maps each field that an upstream rule keeps or aggregates to the grouping field of that rule
 *     (its setting {@code by}), which may be empty
 * @param sourceBySender the source of each sender that has only one source
 * @param formerNames the previous name of each renamed source
 * @param maxGapMillisBySender for each sender with a known sending interval, the milliseconds without a kanban after
 *     which its machine counts as silent
 * @param intervalBySender for each sender of a window, the milliseconds between two readings of a machine or camera, or
 *     0 if the sender delivers no regular readings
 * @param counterOwners has an entry for a window's sender and field if the field does not belong to the kanban's machine.
 *     The value is {@link #EACH_CAMERA}, or the rule that keeps the field, which is empty if it is the only one
 * @param inheritedFields the fields by which the rules before an alarm keep kanban apart, besides their origin
 * @param unsharedTags has an entry {@code reader/name} for each machine of which another reader reads the same tag under
 *     the same name. The value has the tags that only one of them reads
 */
public record RuleSources(
        boolean hasSeveralOrigins,
        Map<String, String> groupingByField,
        Map<String, String> sourceBySender,
        Map<String, String> formerNames,
        Map<String, Long> maxGapMillisBySender,
        Map<String, Long> intervalBySender,
        Map<List<String>, String> counterOwners,
        List<String> inheritedFields,
        Map<String, Set<String>> unsharedTags) {

    /** The inherited field that stands for the sender, if several alarms send to one. */
    public static final String SENDING_ALARM = "alarm.rule";

    /** The owner of a count that a {@code track} rule keeps. */
    public static final String EACH_CAMERA = "(camera)";

    /**
     * Extra time before a machine counts as silent. It covers a restart of the connector, or a delay caused by another,
     * slow machine on the same connector.
     */
    private static final long GRACE_MILLIS = 15_000;

    /** The value for a rule without known sources. */
    public static final RuleSources NONE =
            new RuleSources(false, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), List.of(), Map.of());

    /**
     * Returns whether upstream rules without {@code by} have merged all these fields. They then belong to no single
     * machine, so a condition on them has only one alarm.
     */
    public static boolean areMerged(Collection<String> fields, Map<String, String> groupingByField) {
        return !fields.isEmpty() && fields.stream().map(groupingByField::get).allMatch(""::equals);
    }

    /** Returns after how many milliseconds without a kanban a machine with this sending interval counts as silent. */
    public static long maxGapOf(long intervalMillis) {
        return 2 * intervalMillis + GRACE_MILLIS;
    }

    /** The inverse of {@link #maxGapOf}. */
    static long intervalOf(long maxGapMillis) {
        return (maxGapMillis - GRACE_MILLIS) / 2;
    }

    /** Returns the longest gap of all senders in milliseconds, or 0 if one of them has no known interval. */
    public long maxGapOfAllSenders() {
        return maxGapMillisBySender.keySet().containsAll(sourceBySender.keySet())
                ? maxGapMillisBySender.values().stream().reduce(0L, Math::max)
                : 0;
    }

    /** Returns the only source behind a sender, or else the sender. */
    String sourceOf(String sender) {
        return sourceBySender.getOrDefault(sender, sender);
    }

    /**
     * Returns whether the ID is that of the only machine or camera that feeds the rule. Such a machine needs no name.
     */
    public boolean isOnlyOrigin(String id) {
        return !hasSeveralOrigins && (sourceBySender.containsValue(id) || formerNames.containsValue(id));
    }

    /** Returns the name that a machine had before its connector was renamed, or else its current name. */
    public String formerName(String id) {
        String source = MachineId.connectorOf(id);
        return formerNames.getOrDefault(source, source) + id.substring(source.length());
    }

    /** Returns the {@code by} of the upstream rule that keeps or aggregates the field, or null if no rule does. */
    @Nullable
    String groupingOf(String field) {
        return groupingByField.isEmpty() ? null : groupingByField.get(PartialReadings.rootField(field));
    }
}
