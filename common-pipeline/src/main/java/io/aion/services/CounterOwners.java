package io.aion.services;

import static io.aion.services.OriginSettings.objectSetting;

import io.aion.rules.PartialReadings;
import io.aion.rules.RuleSources;
import io.aion.rules.TopicLevel;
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
        countersOf(window).forEach(field -> {
            // An owner without a rival needs no name, so that renaming it does not interrupt the counter.
            List<Optional<String>> found =
                    senders.stream().map(sender -> ownerOf(field, sender)).toList();
            for (int i = 0; i < senders.size(); i++) {
                List<String> key = List.of(senders.get(i).name(), field);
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

    /** Returns whether a window has a counter that comes from the machine that the kanban names. */
    boolean hasMachineCounter(Microservice window) {
        return countersOf(window)
                .anyMatch(field -> graph.senders(window).stream()
                        .anyMatch(sender -> ownerOf(field, sender).isEmpty()));
    }

    private static Stream<String> countersOf(Microservice window) {
        return objectSetting(window, "fields").entrySet().stream()
                .filter(field -> field.getValue() instanceof List<?> names
                        && (names.contains("increase") || names.contains("rate")))
                .map(field -> field.getKey().toString());
    }

    private Optional<String> ownerOf(String field, Microservice sender) {
        Set<String> inputs = new HashSet<>(Set.of(PartialReadings.rootField(field)));
        for (Microservice node : graph.pathTo(sender.name())) {
            Set<String> computed = OriginSettings.addInputs(node, inputs);
            if (node.isKind("track") && namesIn(node, "lines").anyMatch(inputs::contains)) {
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
