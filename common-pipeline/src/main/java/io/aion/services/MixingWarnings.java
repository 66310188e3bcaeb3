package io.aion.services;

import static io.aion.services.OriginSettings.countCameras;
import static io.aion.services.OriginSettings.hasCondition;
import static io.aion.services.OriginSettings.hasLimits;
import static io.aion.services.OriginSettings.isCombined;
import static io.aion.services.OriginSettings.isKind;
import static io.aion.services.OriginSettings.mayShareTags;
import static io.aion.services.OriginSettings.settings;
import static io.aion.services.OriginSettings.statefulFields;
import static io.aion.services.OriginSettings.topicFilters;

import io.aion.catalog.Trait;
import io.aion.rules.LimitTable;
import io.aion.rules.PartialReadings;
import io.aion.rules.TopicLevel;
import io.aion.rules.TopicLevel.Role;
import io.aion.services.SourceGraph.MixingWarning;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Predicts for {@code aionctl check} whether a rule will mix values from two origins, such as two machines or cameras,
 * so that one hides the other. For example, the mean temperature of two ovens hides that one is too hot. The prediction
 * only produces a warning.
 *
 * <p>A source is a microservice that produces kanban by itself, and it may read several origins. A tag is a named value
 * of a machine.
 *
 * <p>Three built-in rules can mix values: {@code window} aggregates its {@code fields} over time, {@code compute}
 * remembers the fields in {@code keep}, and {@code alarm} watches a condition or a file of limits. Each keeps a
 * separate state for every value of the field that its setting {@code by} names. With {@code combine}, the user
 * declares that mixing is intended.
 */
record MixingWarnings(SourceGraph graph, Microservice rule, InheritedGroups inherited) {

    /** Matches an expression that filters or routes by origin, such as {@code machine.name = 'p1'}. */
    private static final Pattern SELECTS_ORIGIN =
            Pattern.compile("(machine\\.(name|unit|source)|mqtt\\.[\\w.]+|camera|\\$sender)\\s*(=|$)");

    /** Returns a warning if the rule mixes origins, or anything else that is kept apart before it. */
    Optional<MixingWarning> first() {
        return suggestGroupingField()
                .map(field -> mixes(
                        "the readings of "
                                + (field.equals(LimitTable.MACHINE_FIELD) ? "several machines" : "several topics"),
                        "write by: " + field))
                .or(this::groupWarning)
                .or(this::dropWarning)
                .or(this::inheritanceWarning);
    }

    /** Returns a warning if an alarm inherits a {@code by}. No name tells a machine from a batch, whose values end. */
    private Optional<MixingWarning> inheritanceWarning() {
        // An earlier alarm clears each of its groups, or has this warning itself.
        boolean followsAlarm = inherited.nearestAlarms(rule).findAny().isPresent();
        return inherited.fields().stream()
                .filter(_ -> !followsAlarm)
                .findFirst()
                .map(by -> new MixingWarning(
                        "'" + rule.name() + "' has a separate alarm for each value of '" + by
                                + "', the 'by' of an earlier rule. If a value ends, as a batch does, its alarm stays raised",
                        "to keep the values apart, write 'by: " + by
                                + (hasLimits(rule) ? "'" : "', with 'forgetAfter: 1h' if they end")
                                + ". For one alarm that the next value clears, write 'combine: yes'"));
    }

    /** Returns a warning if the rule mixes the groups of an earlier {@code by}, or the alarms of other rules. */
    private Optional<MixingWarning> groupWarning() {
        boolean aggregates = rule.isWindow() && !statefulFields(rule).isEmpty();
        if (isCombined(rule) || !(aggregates || hasCondition(rule) || hasLimits(rule))) {
            return Optional.empty();
        }
        List<Microservice> alarms =
                hasCondition(rule) ? inherited.nearestAlarms(rule).toList() : List.of();
        if (!rule.setting("by").isEmpty()) {
            return alarms.stream()
                    .filter(OriginSettings::hasLimits)
                    .findFirst()
                    .map(alarm -> mixes(
                            "the alarms for different tags and limits from '" + alarm.name() + "'", "remove 'by'"));
        }
        List<String> fields = inherited.fields();
        // A window behind an alarm counts its outputs, and hides none.
        return inherited
                .groupingRules()
                .filter(node -> !fields.contains(node.setting("by"))
                        && !isSelectedOrigin(node.setting("by"))
                        && !(rule.isWindow() && node.has(Trait.RAISES_ALARMS)))
                .findFirst()
                .map(node -> mixes(
                        "kanban with different values of '" + node.setting("by") + "', which the earlier rule '"
                                + node.name() + "' keeps apart",
                        "write by: " + node.setting("by")))
                .or(() -> Optional.of(mixes("the alarms of several rules", "use a separate rule for each"))
                        .filter(_ -> alarms.size() > 1 && !inherited.separatesAlarms()));
    }

    private boolean isSelectedOrigin(String field) {
        return inherited.compared().all().contains(field)
                && !inherited.compared().data().contains(field);
    }

    /** Returns a warning if a rule before an alarm drops a field by which the alarm would tell origins apart. */
    private Optional<MixingWarning> dropWarning() {
        List<String> needed = Stream.of(
                        inherited.originFields(),
                        inherited.fields().stream(),
                        Stream.of("machine").filter(_ -> inherited.separatesOrigins() && graph.hasManyOrigins(rule)))
                .flatMap(fields -> fields.map(PartialReadings::rootField))
                .toList();
        boolean isNamed = inherited.originFields().findAny().isPresent();
        return graph.upstream(rule, node -> !node.isWindow()).stream()
                .filter(node -> settings(node).get("drop") instanceof List<?> dropped
                        && (!Collections.disjoint(dropped, needed) || (isNamed && dropped.contains("machine"))))
                .findFirst()
                .map(node -> mixes(
                        "kanban of several sources, because '" + node.name() + "' drops the fields that identify them",
                        "drop those fields only after the alarm"));
    }

    /** Returns the value of {@code by} that would keep the origins apart, or empty if the rule needs no change. */
    private Optional<String> suggestGroupingField() {
        List<Microservice> sources = graph.upstream(rule, MixingWarnings::passesAllOrigins).stream()
                .filter(source -> source.has(Trait.SOURCE))
                .toList();
        if (!rule.setting("by").isEmpty() || isCombined(rule)) {
            // Accept the user's choice, except for 'by: machine.unit' with several connectors, whose units may have the
            // same name.
            return Optional.of(LimitTable.MACHINE_FIELD)
                    .filter(_ ->
                            rule.setting("by").equals("machine.unit") && sources.size() > 1 && mayShareTags(sources));
        }
        // Maps each field that an upstream rule produces to that rule's 'by'.
        Map<String, String> groupingByField = graph.groupingByField(rule);
        boolean isAlarm = rule.has(Trait.RAISES_ALARMS);
        List<Map<?, ?>> machineTags =
                sources.stream().flatMap(OriginSettings::tagsByMachine).toList();
        for (String field : statefulFields(rule)) {
            long machinesWithField =
                    machineTags.stream().filter(tags -> tags.containsKey(field)).count();
            // Skip a field that an upstream rule has already merged (its 'by' is empty). An alarm also skips a field
            // that an upstream rule has grouped.
            if (groupingByField.get(field) instanceof String by && (isAlarm || by.isEmpty())) {
                continue;
            }
            if (machinesWithField == 0 && sources.stream().anyMatch(MixingWarnings::hasUnclearTopics)) {
                return Optional.of("mqtt.topic");
            }
            // Count the cameras and MQTT devices. For a window, all sources send the same fields, so they add up. Other
            // rules may take each field from a different source, so only the largest source counts.
            long deviceCount = sources.stream()
                    .mapToLong(MixingWarnings::estimateDeviceCount)
                    .reduce(0, rule.isWindow() ? Long::sum : Math::max);
            // Cameras usually send the same fields. A triggered one is not a source, but an origin all the same.
            if (countCameras(graph.upstream(rule, MixingWarnings::passesAllOrigins)) > 1) {
                deviceCount += 2;
            }
            boolean shouldCountMachines = rule.isWindow() || mayShareTags(sources);
            // Mixing needs more than one origin. Count the machines that list the field or, if none does, all origins
            // that might send it. An alarm is exempt, because it separates machines by itself.
            if (!isAlarm
                    && (machinesWithField > 0
                                    ? machinesWithField
                                    : deviceCount + (shouldCountMachines ? machineTags.size() : 0))
                            > 1) {
                return Optional.of(LimitTable.MACHINE_FIELD);
            }
        }
        return Optional.empty();
    }

    /** Returns whether a service passes on all its origins, instead of merging them or selecting one. */
    private static boolean passesAllOrigins(Microservice service) {
        return !(service.isWindow() && service.setting("by").isEmpty())
                && !SELECTS_ORIGIN
                        .matcher(service.setting("where") + " " + service.setting("key"))
                        .find();
    }

    /**
     * Estimates the number of cameras or MQTT devices behind a source. A topic level such as {@code {device}} counts as
     * 2, for "many".
     */
    private static long estimateDeviceCount(Microservice source) {
        boolean hasDeviceLevel = topicFilters(source)
                .flatMap(TopicLevel::placeholdersOf)
                .anyMatch(level -> level.role() == Role.DEVICE || level.role() == Role.UNKNOWN);
        return hasDeviceLevel ? 2 : isKind(source, "mqtt") ? 1 : countCameras(List.of(source));
    }

    /**
     * Returns whether the source's MQTT topics could stand for either different devices or different tags. This is the
     * case if a topic filter has a wildcard, or if two filters have the same last level. It is also the case if the
     * last level is a placeholder whose name suggests neither a device nor a tag.
     */
    private static boolean hasUnclearTopics(Microservice source) {
        Set<String> lastLevels = new HashSet<>();
        return topicFilters(source)
                .anyMatch(levels -> levels.contains("+")
                        || levels.contains("#")
                        || !lastLevels.add(levels.getLast())
                        || TopicLevel.placeholdersOf(levels).anyMatch(level -> level.role() == Role.UNKNOWN));
    }

    private MixingWarning mixes(String mixed, String hint) {
        return new MixingWarning(
                "'" + rule.name() + "' mixes " + mixed + ", so it may give wrong results or miss alarms",
                "to keep them apart, " + hint + ". If mixing is intended, add 'combine: yes' to the rule");
    }
}
