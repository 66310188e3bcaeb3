package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The top-level metadata fields that an expression reads.
 *
 * @param optional the fields of {@code all} that are guarded by {@code $exists}, {@code ??} or {@code ?:}
 */
public record FieldsRead(Set<String> all, Set<String> optional) {

    /**
     * Analyzes an expression.
     *
     * @param text a valid expression
     */
    public static FieldsRead analyze(String text) {
        Jsonata expression = Jsonata.jsonata(text);
        Set<Symbol> optionalNodes = JsonataCorrections.apply(expression);
        Set<Symbol> nodes = SyntaxTree.nodes(expression);
        // A path inside a step, as in parts[mm > 5], is relative to that step.
        Set<Symbol> nodesInSteps = SyntaxTree.subtree(nodes.stream()
                .flatMap(node -> SyntaxTree.children(node, "steps").stream())
                .toList());
        FieldsRead fields = new FieldsRead(new TreeSet<>(), new TreeSet<>());
        nodes.stream()
                .filter(node -> !nodesInSteps.contains(node))
                .flatMap(node -> SyntaxTree.children(node, "steps").stream().limit(1))
                .filter(step -> SyntaxTree.type(step).equals("name"))
                .forEach(step -> {
                    fields.all.add(SyntaxTree.value(step));
                    if (optionalNodes.contains(step)) {
                        fields.optional.add(SyntaxTree.value(step));
                    }
                });
        return fields;
    }

    /**
     * Returns the paths, and {@code $sender}, whose values a valid condition compares. A test for existence and the key
     * of a {@code $lookup} don't count.
     */
    public static Set<String> comparedPaths(String text) {
        Set<Symbol> nodes = SyntaxTree.nodes(Jsonata.jsonata(text));
        nodes.removeAll(SyntaxTree.subtree(nodes.stream()
                .filter(node -> Set.of("exists", "lookup").contains(SyntaxTree.calledName(node))
                        || SyntaxTree.children(node, "rhs").stream().anyMatch(NullTests::isNull))
                .toList()));
        return nodes.stream()
                .map(node -> SyntaxTree.type(node).equals("variable")
                        ? "$" + SyntaxTree.value(node)
                        : SyntaxTree.fieldPath(node))
                .collect(Collectors.toSet());
    }
}
