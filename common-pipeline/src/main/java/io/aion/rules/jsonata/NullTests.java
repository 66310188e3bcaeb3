package io.aion.rules.jsonata;

import static io.aion.rules.jsonata.SyntaxTree.children;
import static io.aion.rules.jsonata.SyntaxTree.fieldPath;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the places at which an expression only asks whether a field has a value. */
public final class NullTests {

    private NullTests() {}

    /**
     * Returns the paths whose test for null leaves the result trustworthy. Either the expression does nothing else with
     * the field, or the test chooses between fields, as in {@code main != null ? main : spare}. A mere guard does not
     * count: {@code a != null and a > 80} and {@code a != null ? a : 0} would make a broken sensor look normal.
     *
     * @param nodes all nodes of the expression
     */
    public static Set<Symbol> find(Set<Symbol> nodes) {
        List<Symbol> tested = nodes.stream().flatMap(NullTests::testedPath).toList();
        List<String> used = nodes.stream()
                .filter(node -> !tested.contains(node))
                .map(SyntaxTree::fieldPath)
                .toList();
        Set<Symbol> harmless = SyntaxTree.subtree(
                tested.stream().filter(path -> !used.contains(fieldPath(path))).toList());
        for (Symbol node : nodes) {
            List<Symbol> branches = children(node, "then", "_else");
            if (branches.size() == 2 && branches.stream().allMatch(NullTests::readsData)) {
                Symbol condition = children(node, "condition").getFirst();
                // The parser expands `main ?: spare` to `main ? main : spare`.
                if (!fieldPath(condition).isEmpty() && fieldPath(condition).equals(fieldPath(branches.getFirst()))) {
                    harmless.add(condition);
                }
                SyntaxTree.subtree(condition).stream().filter(tested::contains).forEach(harmless::add);
            }
        }
        return harmless;
    }

    /**
     * Returns the paths whose null makes a valid filter false or lets it fail, as in {@code a != null} or
     * {@code a > 0}. The filters {@code a = null or a > 0}, {@code $exists(a)} and {@code a != 0} let a null pass.
     */
    public static List<String> rejectedIfNull(String filter) {
        Set<Symbol> nodes = SyntaxTree.nodes(Jsonata.jsonata(filter));
        Set<String> paths = new TreeSet<>();
        Set<Symbol> tolerant = SyntaxTree.subtree(null);
        for (Symbol node : nodes) {
            List<Symbol> operands = children(node, "lhs", "rhs", "arguments");
            if (SyntaxTree.calledName(node).equals("exists")
                    || (SyntaxTree.operator(node).equals("!=")
                            && operands.stream().noneMatch(NullTests::isNull))) {
                tolerant.addAll(operands);
            }
        }
        nodes.stream()
                .filter(node -> !tolerant.contains(node))
                .map(SyntaxTree::fieldPath)
                .forEach(paths::add);
        // With an alternative, a test for null handles the null.
        nodes.stream()
                .filter(node -> SyntaxTree.operator(node).equals("or")
                        || SyntaxTree.type(node).equals("condition"))
                .flatMap(node -> SyntaxTree.subtree(node).stream())
                .flatMap(NullTests::testedPath)
                .forEach(path -> paths.remove(fieldPath(path)));
        paths.remove("");
        return List.copyOf(paths);
    }

    /** Returns the {@code a} of {@code a = null}, {@code null != a}, {@code $exists(a)} or {@code $type(a)}. */
    private static Stream<Symbol> testedPath(Symbol node) {
        return children(node, "lhs", "rhs", "arguments").stream()
                .filter(operand -> isTest(node) && !fieldPath(operand).isEmpty());
    }

    static boolean isTest(Symbol node) {
        return Set.of("exists", "type").contains(SyntaxTree.calledName(node))
                || (Set.of("=", "!=").contains(SyntaxTree.operator(node))
                        && children(node, "lhs", "rhs").stream().anyMatch(NullTests::isNull));
    }

    /** Returns whether the node is {@code a ?: b}. The parser expands {@code a ?? b} with {@code $exists}. */
    static boolean isElvis(Symbol node) {
        return SyntaxTree.isDefault(node)
                && children(node, "condition").stream()
                        .noneMatch(test -> SyntaxTree.calledName(test).equals("exists"));
    }

    static boolean isNull(Symbol node) {
        return SyntaxTree.type(node).equals("value") && SyntaxTree.value(node).equals("null");
    }

    private static boolean readsData(Symbol branch) {
        return SyntaxTree.subtree(branch).stream().map(SyntaxTree::type).anyMatch(Set.of("name", "variable")::contains);
    }
}
