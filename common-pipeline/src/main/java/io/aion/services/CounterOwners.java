package io.aion.services;

import static io.aion.services.OriginSettings.fieldsReadBy;
import static io.aion.services.OriginSettings.isKind;
import static io.aion.services.OriginSettings.objectSetting;

import io.aion.rules.PartialReadings;
import io.aion.rules.RuleSources;
import io.aion.rules.TopicLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the fields of a window that do not belong to the machine that a kanban names. A {@code compute} may keep one
 * total for several machines. A {@code track} counts for each camera, whichever machine has triggered the frame.
 */
record CounterOwners(SourceGraph graph) {

    /** Returns the value of {@link RuleSources#counterOwners}. */
    Map<List<String>, String> of(Microservice window) {
        Map<List<String>, String> owners = new HashMap<>();
        List<Microservice> senders = graph.senders(window);
        objectSetting(window, "fields").forEach((field, functions) -> {
            if (!(functions instanceof List<?> names && (names.contains("increase") || names.contains("rate")))) {
                return;
            }
            // An owner without a rival needs no name, so that renaming it does not interrupt the counter.
            List<Optional<String>> found = senders.stream()
                    .map(sender -> ownerOf(field.toString(), sender))
                    .toList();
            for (int i = 0; i < senders.size(); i++) {
                List<String> key = List.of(senders.get(i).name(), field.toString());
                found.get(i)
                        .ifPresent(owner -> owners.put(
                                key,
                                owner.equals(RuleSources.EACH_CAMERA)
                                                || Set.copyOf(found).size() > 1
                                        ? owner
                                        : ""));
            }
        });
        return owners;
    }

    private Optional<String> ownerOf(String field, Microservice sender) {
        Set<String> inputs = new HashSet<>(Set.of(PartialReadings.rootField(field)));
        List<Microservice> path = new ArrayList<>(List.of(sender));
        path.addAll(graph.isOrigin(sender) ? List.of() : graph.upstream(sender, _ -> true));
        for (Microservice node : path) {
            Set<String> computed = new HashSet<>();
            List.copyOf(objectSetting(node, "set").entrySet()).reversed().forEach(entry -> {
                String name = PartialReadings.rootField(entry.getKey().toString());
                if (inputs.contains(name)) {
                    computed.add(name);
                    inputs.addAll(fieldsReadBy(entry.getValue().toString()));
                }
            });
            if (isKind(node, "track") && namesIn(node, "lines").anyMatch(inputs::contains)) {
                return Optional.of(RuleSources.EACH_CAMERA);
            }
            if (sharesKeptFields(node)
                    && namesIn(node, "keep")
                            .filter(inputs::contains)
                            .anyMatch(name -> computed.contains(name) || !isReadByEveryMachine(name, node))) {
                return Optional.of(node.name());
            }
        }
        return Optional.empty();
    }

    /** Returns whether the rule may add the same kept value to the kanban of different origins. */
    private static boolean sharesKeptFields(Microservice rule) {
        String by = rule.setting("by");
        return by.startsWith(TopicLevel.PATH_PREFIX)
                ? TopicLevel.Role.of(by.substring(TopicLevel.PATH_PREFIX.length()), false) != TopicLevel.Role.DEVICE
                : !Set.of("machine.name", "machine.unit", "camera", "mqtt.topic")
                        .contains(by);
    }

    /** Returns whether each reading replaces the kept value with its own machine's value. */
    private boolean isReadByEveryMachine(String tag, Microservice rule) {
        List<Map<?, ?>> machines = graph.upstream(rule, _ -> true).stream()
                .flatMap(OriginSettings::tagsByMachine)
                .toList();
        return machines.size() > 1 && machines.stream().allMatch(tags -> tags.containsKey(tag));
    }

    private static Stream<String> namesIn(Microservice rule, String setting) {
        return objectSetting(rule, setting).keySet().stream().map(name -> PartialReadings.rootField(name.toString()));
    }
}
