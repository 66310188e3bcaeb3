package io.aion.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Knows which fields each expression of a {@code compute} rule reads, directly or through computed fields. */
final class FieldDependencies {

    private final Map<String, Set<String>> inputsByField = new LinkedHashMap<>();
    private final List<Set<String>> inputsOfExpressions = new ArrayList<>();

    /** Adds the next expression of {@code set}. */
    void add(String field, Expression expression) {
        add(expression);
        inputsByField.put(field, inputsOfExpressions.getLast());
    }

    /** Adds the next expression, which sees the fields that have been added so far. */
    void add(Expression expression) {
        Set<String> direct = expression.paths();
        Set<String> inputs = new HashSet<>(direct);
        inputsByField.forEach(
                (field, indirect) -> inputs.addAll(overlap(direct, List.of(field)) ? indirect : Set.of()));
        inputsOfExpressions.add(inputs);
    }

    /**
     * Returns the candidates that an expression reads together with one of the fields. This repeats for each candidate
     * found, so that all ratios stay right: {@code sum / parts} finds {@code parts}, and {@code good / parts} then finds
     * {@code good}.
     */
    Set<String> readTogetherWith(Collection<String> fields, Collection<String> candidates) {
        Set<String> found = new HashSet<>(fields);
        for (int size = 0; size < found.size(); ) {
            size = found.size();
            for (Set<String> inputs : inputsOfExpressions) {
                if (overlap(inputs, found)) {
                    candidates.stream()
                            .filter(candidate -> overlap(inputs, List.of(candidate)))
                            .forEach(found::add);
                }
            }
        }
        found.retainAll(candidates);
        return found;
    }

    /** Returns these computed fields, and those that are computed from them. */
    List<String> withDependents(Collection<String> fields) {
        return inputsByField.entrySet().stream()
                .filter(entry -> fields.contains(entry.getKey()) || overlap(entry.getValue(), fields))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean overlap(Collection<String> paths, Collection<String> others) {
        return paths.stream().anyMatch(path -> others.stream().anyMatch(other -> BadValues.overlap(path, other)));
    }
}
