package io.aion.rules;

import io.aion.rules.jsonata.PathUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which kept fields of a {@code compute} rule belong together, from the fields that its expressions read
 * directly or through computed fields. A computed, kept field is one of three kinds:
 *
 * <ul>
 *   <li>A <em>total</em> calculates with its own last value, as in {@code parts + 1}.
 *   <li>A <em>latch</em> only passes its last value on, as in {@code tripped or hot} or {@code newLimit ?? limit}.
 *   <li>A <em>previous value</em> does not read itself, as in {@code last: count}.
 * </ul>
 */
final class FieldDependencies {

    private final Map<String, PathUse> useByField = new LinkedHashMap<>();
    private final List<Set<String>> groups = new ArrayList<>();
    private final Set<String> decisionInputs = new HashSet<>();
    private final Set<String> plainSums = new HashSet<>();
    /** The paths that another field tests or copies, as in {@code run: strikes < 3}. */
    private final Set<String> testedPaths = new HashSet<>();

    /** Adds the next expression of {@code set}. */
    void add(String field, Expression expression) {
        if (expression.onlyAddsTo(field, paths -> overlap(union(paths, inputsOf(paths, PathUse::all)), field))) {
            plainSums.add(field);
        }
        PathUse own = expression.pathUse();
        own.all().stream()
                .filter(path -> !path.equals(field) && !own.calculated().contains(path))
                .forEach(testedPaths::add);
        useByField.put(field, resolve(expression));
    }

    /** Adds {@code where} or {@code key}, which sees the fields that have been added so far. */
    void addDecision(Expression expression) {
        decisionInputs.addAll(resolve(expression).all());
    }

    /** Returns whether {@code set} computes the field, a part of it or the object around it. */
    boolean isComputed(String field) {
        return useByField.containsKey(field) || overlap(useByField.keySet(), field);
    }

    boolean readsItself(String field) {
        return reads(field, field, PathUse::all);
    }

    boolean isTotal(String field) {
        return reads(field, field, PathUse::calculated);
    }

    /** Returns whether the field is a total that does more than count, such as a peak or a lockout. */
    boolean isDecidingTotal(String field) {
        return isTotal(field) && (!plainSums.contains(field) || overlap(testedPaths, field));
    }

    /** Returns whether a total among these kept fields reads a previous value among them. */
    boolean hasTotalOfPreviousValue(Set<String> kept) {
        return kept.stream()
                .filter(field -> isComputed(field) && !readsItself(field))
                .anyMatch(last -> kept.stream().anyMatch(total -> isTotal(total) && reads(total, last, PathUse::all)));
    }

    /**
     * Returns the fields that must miss a reading too, because the failed ones miss it. The search continues from each
     * total that it finds, so that all ratios stay right: {@code sum / parts} finds {@code parts}, and
     * {@code good / parts} then finds {@code good}.
     *
     * @param others the other computed, kept fields
     * @param candidates those of them that are not booleans
     */
    Set<String> heldBackBy(Collection<String> failed, Collection<String> others, Collection<String> candidates) {
        Set<String> held = new HashSet<>(failed);
        for (int size = 0; size < held.size(); ) {
            size = held.size();
            held.addAll(candidates.stream()
                    .filter(field -> isTotal(field) && isRelated(field, held))
                    .toList());
        }
        held.addAll(candidates.stream()
                .filter(field -> !readsItself(field) && isRelated(field, held))
                // A route, or a kept field that still works, needs the previous value of each reading.
                .filter(field -> !overlap(decisionInputs, field)
                        && others.stream()
                                .allMatch(other -> held.contains(other) || !reads(other, field, PathUse::all)))
                // With sum + kw * (now - last), the first good reading would count for the whole outage.
                .filter(field -> held.stream()
                        .noneMatch(total -> isTotal(total) && reads(total, field, FieldDependencies::allRelated)))
                .toList());
        held.removeAll(failed);
        return held;
    }

    /** Returns the computed fields that read this one. */
    List<String> dependentsOf(String field) {
        return useByField.keySet().stream()
                .filter(other -> reads(other, field, PathUse::all))
                .toList();
    }

    private static Set<String> allRelated(PathUse use) {
        return use.related().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    private boolean isRelated(String field, Set<String> others) {
        return groups.stream()
                .anyMatch(group -> overlap(group, field) && others.stream().anyMatch(other -> overlap(group, other)));
    }

    private boolean reads(String field, String input, Function<PathUse, Set<String>> kind) {
        return overlap(inputsOf(Set.of(field), kind), input);
    }

    /** Returns the use of an expression with that of the computed fields that it reads, and records its groups. */
    private PathUse resolve(Expression expression) {
        PathUse own = expression.pathUse();
        List<Set<String>> resolved = new ArrayList<>();
        own.related().forEach(group -> resolved.add(union(group, inputsOf(group, PathUse::all))));
        groups.addAll(resolved);
        resolved.add(inputsOf(own.all(), FieldDependencies::allRelated));
        return new PathUse(
                union(own.all(), inputsOf(own.all(), PathUse::all)),
                union(
                        union(own.calculated(), inputsOf(own.calculated(), PathUse::all)),
                        inputsOf(own.all(), PathUse::calculated)),
                resolved);
    }

    private Set<String> inputsOf(Set<String> paths, Function<PathUse, Set<String>> kind) {
        return useByField.entrySet().stream()
                .filter(entry -> overlap(paths, entry.getKey()))
                .flatMap(entry -> kind.apply(entry.getValue()).stream())
                .collect(Collectors.toSet());
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        Set<String> both = new HashSet<>(first);
        both.addAll(second);
        return both;
    }

    private static boolean overlap(Collection<String> paths, String field) {
        return paths.stream().anyMatch(path -> Metadata.overlap(path, field));
    }
}
