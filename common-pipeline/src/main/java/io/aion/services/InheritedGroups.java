package io.aion.services;

import static io.aion.services.OriginSettings.countCameras;
import static io.aion.services.OriginSettings.fieldsReadBy;
import static io.aion.services.OriginSettings.hasCondition;
import static io.aion.services.OriginSettings.hasLimits;
import static io.aion.services.OriginSettings.isCombined;

import io.aion.catalog.Trait;
import io.aion.rules.ComparedPaths;
import io.aion.rules.LimitTable;
import io.aion.rules.RuleSources;
import io.aion.rules.TopicLevel;
import io.aion.rules.TopicLevel.Role;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the groups that the rules before a rule keep apart with their {@code by}. An alarm without {@code by} inherits
 * these groups. {@link MixingWarnings} covers the groups that it can't inherit, and windows.
 */
record InheritedGroups(SourceGraph graph, Microservice rule) {

    /** An alarm keeps the values of these fields apart anyway. */
    private static final Set<String> ORIGIN_FIELDS = Set.of("machine.name", "machine.source", "machine.unit", "camera");

    /** Returns the inherited fields, in a stable order. */
    List<String> fields() {
        return Stream.concat(
                        groupingRules().filter(this::inherits).map(node -> node.setting("by")),
                        Stream.of(RuleSources.SENDING_ALARM).filter(_ -> separatesAlarms()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns whether the rule is an alarm that keeps origins and groups apart by itself. */
    boolean separatesOrigins() {
        return !choosesGroups(rule)
                && !RuleSources.areMerged(fieldsReadBy(rule.setting("when")), graph.groupingByField(rule));
    }

    /** Returns the fields that name the cameras and MQTT devices of an alarm that separates origins. */
    Stream<String> originFields() {
        List<Microservice> upstream = separatesOrigins()
                ? graph.upstream(
                        rule, node -> !node.isWindow() || node.setting("by").equals(LimitTable.MACHINE_FIELD))
                : List.of();
        return Stream.concat(
                Stream.of("camera").filter(_ -> countCameras(upstream) > 1),
                upstream.stream()
                        .flatMap(OriginSettings::topicFilters)
                        .flatMap(TopicLevel::placeholdersOf)
                        .filter(level -> level.role() == Role.DEVICE)
                        .map(level -> TopicLevel.PATH_PREFIX + level.value()));
    }

    ComparedPaths compared() {
        return ComparedPaths.of(rule.setting("when"), rule.setting("until"));
    }

    private boolean inherits(Microservice node) {
        String by = node.setting("by");
        // A device knows only its own part of the file.
        if (!separatesOrigins() || !node.targetNode().equals(rule.targetNode())) {
            return false;
        }
        // An alarm with limits names a machine after the value. Only a window's output has no other name, and an
        // erasure would not find personal data under that name.
        if (hasLimits(rule) && (!node.isWindow() || isPersonal(by))) {
            return false;
        }
        // An alarm clears each of its groups. Any other group may just end, as an order does, and leave its alarm
        // raised.
        return node.has(Trait.RAISES_ALARMS)
                || (Role.of(by.substring(by.lastIndexOf('.') + 1), false) != Role.CONTEXT
                        && node.setting("forgetAfter").isEmpty()
                        && !compared().all().contains(by));
    }

    /** Returns whether several alarms send to the rule, and all of them directly, so that the sender tells them apart. */
    boolean separatesAlarms() {
        return hasCondition(rule)
                && nearestAlarms(rule).count() > 1
                && separatesOrigins()
                && !compared().all().contains("$sender")
                && graph.senders(rule).stream()
                        .allMatch(sender -> sender.has(Trait.RAISES_ALARMS)
                                ? sender.targetNode().equals(rule.targetNode())
                                : nearestAlarms(sender).findAny().isEmpty());
    }

    /** Returns the rules whose groups are still apart when their kanban reach this rule. */
    private Stream<Microservice> groupingRules() {
        return graph
                .upstream(rule, node -> !node.isWindow() && !(node.has(Trait.RAISES_ALARMS) && choosesGroups(node)))
                .stream()
                .filter(node ->
                        node.isRule() && !node.setting("by").isEmpty() && !ORIGIN_FIELDS.contains(node.setting("by")));
    }

    /** Returns the alarms whose outputs reach the service without passing a window or another alarm. */
    Stream<Microservice> nearestAlarms(Microservice service) {
        return graph.upstream(service, node -> !node.isWindow() && !node.has(Trait.RAISES_ALARMS)).stream()
                .filter(node -> node.has(Trait.RAISES_ALARMS));
    }

    private boolean isPersonal(String field) {
        return graph.file().microservices().values().stream()
                .flatMap(service -> service.personalData().stream())
                .anyMatch(data -> data.metadata().contains(field));
    }

    private static boolean choosesGroups(Microservice alarm) {
        return !alarm.setting("by").isEmpty() || isCombined(alarm) || !(hasCondition(alarm) || hasLimits(alarm));
    }
}
