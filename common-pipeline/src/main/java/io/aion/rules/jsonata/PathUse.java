package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Parser.Symbol;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The paths that an expression may read. A path ends before its first index or filter.
 *
 * @param calculated the paths that are part of a calculation, as opposed to chosen or tested
 * @param related for each difference, product, ratio and comparison of size, the paths in it. The terms of a sum and the
 *     members of a list are not related, because each is right without the other
 */
public record PathUse(Set<String> all, Set<String> calculated, List<Set<String>> related) {

    /** Analyzes the syntax tree of an expression. */
    public static PathUse of(Symbol root) {
        Set<Symbol> nodes = SyntaxTree.subtree(root);
        List<Symbol> calculations = nodes.stream()
                .filter(node -> SyntaxTree.operator(node).matches("[-+*/%]")
                        || SyntaxTree.calledName(node).equals("sum"))
                .toList();
        return new PathUse(
                pathsIn(root),
                pathsIn(calculations),
                nodes.stream()
                        .filter(node -> SyntaxTree.operator(node).matches("[-*/%]|[<>]=?"))
                        // A constant, as in (a + b) / 1000, relates nothing.
                        .filter(node ->
                                SyntaxTree.children(node, "lhs", "rhs").stream().noneMatch(ExpressionLinter::isLiteral))
                        .map(PathUse::pathsIn)
                        .toList());
    }

    /**
     * Returns whether an expression only adds to the path or resets it to 0, whatever its value is.
     *
     * @param dependsOnPath tells whether any of these paths has a value that depends on the path
     */
    public static boolean onlyAddsTo(String path, Symbol node, Predicate<Set<String>> dependsOnPath) {
        List<Symbol> results = SyntaxTree.children(node, "then", "_else", "expressions");
        List<Symbol> others = SyntaxTree.children(node, "condition");
        if (SyntaxTree.operator(node).matches("[-+]")) {
            others = SyntaxTree.children(node, "lhs", "rhs");
            results.add(others.remove(dependsOnPath.test(pathsIn(others.getFirst())) ? 0 : 1));
        }
        return results.isEmpty()
                ? SyntaxTree.leadingPath(node).equals(path)
                        || SyntaxTree.value(node).equals("0")
                : !dependsOnPath.test(pathsIn(others))
                        && results.stream().allMatch(result -> onlyAddsTo(path, result, dependsOnPath));
    }

    private static Set<String> pathsIn(Object nodes) {
        return SyntaxTree.subtree(nodes).stream()
                .map(SyntaxTree::leadingPath)
                .filter(path -> !path.isEmpty())
                .collect(Collectors.toSet());
    }
}
