package io.aion.services;

import static io.aion.rules.jsonata.SyntaxTree.children;
import static io.aion.services.OriginSettings.objectSetting;
import static io.aion.services.OriginSettings.pathsIn;
import static io.aion.services.OriginSettings.syntaxOf;

import com.dashjoin.jsonata.Parser.Symbol;
import io.aion.catalog.Trait;
import io.aion.rules.Metadata;
import io.aion.rules.jsonata.SyntaxTree;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows the elements of a {@code split} downstream, to find out whether they share the state of a rule.
 *
 * @param paths the fields that differ between the elements: the list's own, and those that are computed from it
 */
record SplitElements(Set<String> paths) {

    /**
     * Returns whether several elements get from a microservice to the rule, and share a state there.
     *
     * @param groups the fields for whose values the rule keeps separate states
     */
    boolean mixIn(Microservice rule, List<String> groups, Microservice node, ServicesFile file, Set<List<?>> visited) {
        if (!visited.add(List.of(node.name(), paths))
                || syntaxOf(node.setting("where")).flatMap(this::picker).isPresent()) {
            return false;
        }
        SplitElements next = afterSet(node);
        if (node.name().equals(rule.name())) {
            return groups.stream().noneMatch(this::varies) && next.decideStateOf(rule);
        }
        // An earlier rule with a state gets the warning itself.
        if (node.isWindow() || node.has(Trait.RAISES_ALARMS) || node.has(Trait.SOURCE)) {
            return false;
        }
        next.paths.removeAll(objectSetting(node, "keep").keySet());
        // A key that compares with a threshold sends many elements along one route.
        boolean routesElements = syntaxOf(node.setting("key"))
                .filter(key -> next.reads(key)
                        && SyntaxTree.subtree(key).stream()
                                .noneMatch(part -> SyntaxTree.operator(part).matches("[<>]=?")))
                .isPresent();
        return file.microservices().values().stream().anyMatch(target -> {
            List<String> keys = node.keysTo(target);
            return (keys.contains("default") || keys.size() > (routesElements ? 1 : 0))
                    && next.mixIn(rule, groups, target, file, visited);
        });
    }

    /** Returns the field by which a condition picks one element, as in {@code values.id = 'Heat' and on}. */
    Optional<String> picker(Symbol condition) {
        List<Symbol> operands = children(condition, "lhs", "rhs");
        String operator = SyntaxTree.operator(condition);
        if (operator.equals("=")
                || (operator.equals("in")
                        && children(operands.getLast(), "expressions").size() == 1)) {
            // A test for true, false or null, or between two fields of the element, fits many elements.
            return operands.stream()
                            .anyMatch(side ->
                                    !reads(side) && !SyntaxTree.type(side).equals("value"))
                    ? pathsIn(condition).filter(this::varies).sorted().findFirst()
                    : Optional.empty();
        }
        return (operator.equals("and") ? operands : children(condition, "expressions"))
                .stream().flatMap(part -> picker(part).stream()).findFirst();
    }

    private SplitElements afterSet(Microservice node) {
        SplitElements next = new SplitElements(new HashSet<>(paths));
        objectSetting(node, "set")
                .forEach((field, text) -> syntaxOf(text.toString()).ifPresent(value -> {
                    // Only one element changes a kept field such as heat: values.id = 'Heat' ? values.v : heat.
                    boolean isPicked = objectSetting(node, "keep").containsKey(field)
                            && children(value, "condition").stream()
                                    .anyMatch(test -> next.picker(test).isPresent());
                    if (next.reads(value) && !isPicked) {
                        next.paths.add(field.toString());
                    }
                }));
        return next;
    }

    private boolean decideStateOf(Microservice rule) {
        // If 'until' picks an element too, the other elements can only restart a timer.
        boolean isLatched = (rule.setting("for") + rule.setting("clearAfter")).isEmpty()
                && Stream.of("when", "until")
                        .allMatch(key -> syntaxOf(rule.setting(key))
                                .flatMap(this::picker)
                                .isPresent());
        return OriginSettings.hasLimits(rule)
                || (!isLatched
                        && syntaxOf(rule.setting("when")).filter(this::reads).isPresent())
                || OriginSettings.statefulPaths(rule).anyMatch(this::varies);
    }

    private boolean reads(Symbol expression) {
        return pathsIn(expression).anyMatch(this::varies);
    }

    /** Returns whether the field differs between the elements. */
    boolean varies(String field) {
        return paths.stream().anyMatch(path -> Metadata.overlap(path, field));
    }
}
