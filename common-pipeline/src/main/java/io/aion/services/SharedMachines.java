package io.aion.services;

import static io.aion.services.OriginSettings.machineNames;
import static io.aion.services.OriginSettings.namesIn;

import io.aion.catalog.Trait;
import io.aion.rules.LimitTable;
import io.aion.rules.RuleSources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds different machines that reach a rule under the same name.
 *
 * <p>For example, the readers {@code hall-a} and {@code hall-b} may each list a machine {@code p1}. If both read the tag
 * {@code heat}, AION assumes two machines, and an alarm calls them {@code hall-a/p1} and {@code hall-b/p1}. If the
 * readers have no tag in common, AION assumes that they read different parts of one machine.
 */
record SharedMachines(SourceGraph graph, Microservice rule) {

    /** A machine of {@code reader} that shares its name and a tag with a machine of {@code other}. */
    private record Conflict(String machine, Microservice reader, Microservice other, Set<String> unsharedTags) {

        String qualifiedName() {
            return reader.name() + "/" + machine;
        }
    }

    /** Returns the value of {@link RuleSources#unsharedTags}. It ignores CSV files, because rules don't read them. */
    Map<String, Set<String>> unsharedTags() {
        Map<String, Set<String>> tags = new HashMap<>();
        find(_ -> List.of(), _ -> List.of())
                .forEach(conflict -> tags.put(conflict.qualifiedName(), conflict.unsharedTags));
        return tags;
    }

    /** Returns a warning if the rule takes two such machines for one. */
    Optional<Fault> warning(
            Function<Microservice, Collection<String>> namesInFile,
            Function<Microservice, Collection<String>> tagsInFile) {
        boolean separatesOrigins = new InheritedGroups(graph, rule).separatesOrigins();
        if (!separatesOrigins && !(rule.isRule() && rule.setting("by").equals(LimitTable.MACHINE_FIELD))) {
            return Optional.empty();
        }
        Set<String> separated = separatesOrigins ? unsharedTags().keySet() : Set.of();
        return find(namesInFile, tagsInFile).stream()
                .filter(conflict -> !conflict.reader.targetNode().equals(rule.targetNode())
                        || !separated.contains(conflict.qualifiedName()))
                .findFirst()
                .map(conflict -> Fault.warning(
                        rule.line(),
                        "'%s' mixes two machines, because the connectors '%s' and '%s' read the same tag and both call their machine '%s'"
                                .formatted(
                                        rule.name(), conflict.reader.name(), conflict.other.name(), conflict.machine),
                        "give the machines different names"));
    }

    private List<Conflict> find(
            Function<Microservice, Collection<String>> namesInFile,
            Function<Microservice, Collection<String>> tagsInFile) {
        Map<String, List<Microservice>> readersByName = new HashMap<>();
        Map<String, Set<String>> tagsByReader = new HashMap<>();
        List<Conflict> conflicts = new ArrayList<>();
        for (Microservice reader : graph.upstream(rule, node -> !node.isWindow())) {
            if (!reader.has(Trait.REACHES_MACHINE)) {
                continue;
            }
            Set<String> tags = Set.copyOf(namesIn(reader, "read", tagsInFile));
            tagsByReader.put(reader.name(), tags);
            for (String name : new TreeSet<>(machineNames(reader, namesInFile))) {
                for (Microservice other : readersByName.computeIfAbsent(name, _ -> new ArrayList<>())) {
                    Set<String> otherTags = tagsByReader.getOrDefault(other.name(), Set.of());
                    if (!Collections.disjoint(tags, otherTags)) {
                        Set<String> unshared = new HashSet<>(tags);
                        otherTags.stream().filter(tag -> !unshared.add(tag)).forEach(unshared::remove);
                        conflicts.add(new Conflict(name, other, reader, unshared));
                        conflicts.add(new Conflict(name, reader, other, unshared));
                    }
                }
                readersByName.get(name).add(reader);
            }
        }
        return conflicts;
    }
}
