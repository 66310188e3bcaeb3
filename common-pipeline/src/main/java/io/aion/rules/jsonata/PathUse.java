package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Parser.Symbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The paths that an expression may read. A path ends before its first index or filter.
 *
 * @param calculated the paths that are part of a calculation or are inverted, as opposed to chosen or compared
 * @param groups the paths that are read together. Each operand of {@code and} and {@code or} has its own group, because
 *     it can decide alone. The first group has the rest
 */
public record PathUse(Set<String> all, Set<String> calculated, List<Set<String>> groups) {

    /** Analyzes the syntax tree of an expression. */
    public static PathUse of(Symbol root) {
        Set<Symbol> nodes = SyntaxTree.subtree(root);
        List<Symbol> calculations = nodes.stream()
                .filter(node -> SyntaxTree.operator(node).matches("[-+*/%&]")
                        || Set.of("sum", "append").contains(SyntaxTree.calledName(node))
                        || (SyntaxTree.calledName(node).equals("not")
                                && SyntaxTree.children(node, "arguments").stream()
                                        .anyMatch(operand ->
                                                SyntaxTree.type(operand).equals("path"))))
                .toList();
        List<Set<String>> groups = new ArrayList<>(List.of(groupOf(root)));
        operandsIn(root).forEach(operand -> groups.add(groupOf(operand)));
        return new PathUse(pathsOf(nodes), pathsOf(SyntaxTree.subtree(calculations)), groups);
    }

    private static Set<String> groupOf(Symbol node) {
        Set<Symbol> own = SyntaxTree.subtree(node);
        own.removeAll(SyntaxTree.subtree(operandsIn(node)));
        return pathsOf(own);
    }

    private static List<Symbol> operandsIn(Symbol root) {
        return SyntaxTree.subtree(root).stream()
                .filter(node -> SyntaxTree.operator(node).matches("and|or"))
                .flatMap(node -> SyntaxTree.children(node, "lhs", "rhs").stream())
                .toList();
    }

    private static Set<String> pathsOf(Set<Symbol> nodes) {
        return nodes.stream()
                .map(SyntaxTree::leadingPath)
                .filter(path -> !path.isEmpty())
                .collect(Collectors.toSet());
    }
}
