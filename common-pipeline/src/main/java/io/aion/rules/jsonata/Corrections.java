package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Jsonata.JFunction;
import com.dashjoin.jsonata.Parser;
import com.dashjoin.jsonata.Parser.Symbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the behaviour of the JSONata library in a parsed expression. It replaces built-in functions with this
 * package's versions, comparisons with the strict {@link Comparison}, and regular expressions with
 * {@link BoundedPattern}.
 *
 * <p>JSONata reports no error for a comparison with an undefined operand, so an alarm could silently never be raised.
 * The strict version throws instead, except in <em>optional</em> nodes, where the expression expects that a field may
 * be missing.
 */
public final class Corrections {

    /** The replaced functions, each with its signature in JSONata's notation {@code <parameters:result>}. */
    private static final Map<String, JFunction> FUNCTIONS = Map.ofEntries(
            function(PatternFunctions.class, "contains", "<s-(sf):b>"),
            function(PatternFunctions.class, "match", "<s-fn?:a<o>>"),
            function(PatternFunctions.class, "replace", "<s-(sf)(sf)n?:s>"),
            function(PatternFunctions.class, "split", "<s-(sf)n?:a<s>>"),
            function(ListFunctions.class, "sort", "<af?:a>"),
            function(ListFunctions.class, "distinct", "<x:x>"),
            function(TimeFunctions.class, "millis", "<:n>"),
            function(TimeFunctions.class, "now", "<s?s?:s>"),
            function(TimeFunctions.class, "fromMillis", "<n-s?s?:s>"),
            function(TimeFunctions.class, "toMillis", "<s-s?:n>"),
            function(TextFunctions.class, "string", "<x-b?:s>"),
            function(TextFunctions.class, "number", "<(nsb)-:n>"),
            function(TextFunctions.class, "formatNumber", "<n-so?:s>"),
            function(TextFunctions.class, "substring", "<s-nn?:s>"),
            function(TextFunctions.class, "pad", "<s-ns?:s>"),
            function(TextFunctions.class, "encodeUrl", "<s-:s>"),
            function(TextFunctions.class, "decodeUrl", "<s-:s>"),
            function(TextFunctions.class, "decodeUrlComponent", "<s-:s>"));

    private Corrections() {}

    /**
     * Rewrites an expression. It must then be evaluated in a {@link CallContext}, on a value from {@link #input}.
     *
     * @return the optional nodes: those inside {@code $exists(...)}, before {@code ??} and {@code ?:}, and after a
     *     wildcard
     */
    public static Set<Symbol> apply(Jsonata expression) {
        FUNCTIONS.forEach(expression::registerFunction);
        Set<Symbol> nodes = SyntaxTree.nodes(expression);
        // An empty set that compares nodes by identity.
        Set<Symbol> optional = SyntaxTree.subtree(null);
        for (Symbol node : nodes) {
            if (SyntaxTree.calledName(node).equals("exists")) {
                optional.addAll(SyntaxTree.subtree(node));
            }
            // The parser expands `a ?: b` to `a ? a : b`, where both copies of a have the same position.
            if (!Collections.disjoint(positions(node, "condition"), positions(node, "then"))) {
                optional.addAll(SyntaxTree.subtree(SyntaxTree.children(node, "condition", "then")));
            }
            // From a wildcard on, the steps of a path need not match every element.
            SyntaxTree.children(node, "steps").stream()
                    .dropWhile(step -> !Set.of("wildcard", "descendant").contains(SyntaxTree.type(step)))
                    .forEach(step -> optional.addAll(SyntaxTree.subtree(step)));
            if (SyntaxTree.type(node).equals("descendant")) {
                optional.addAll(SyntaxTree.subtree(node));
            }
        }
        nodes.forEach(node -> apply(node, optional.contains(node)));
        return optional;
    }

    /**
     * Rewrites one node if necessary. This is also called during evaluation, because {@code $eval} creates new nodes.
     */
    public static void apply(Symbol node, boolean optional) {
        if (SyntaxTree.read(node, "value") instanceof Pattern pattern) {
            SyntaxTree.write(
                    node,
                    "value",
                    new BoundedPattern(Pattern.compile(pattern.pattern(), pattern.flags() | Pattern.UNICODE_CASE)));
        } else if (SyntaxTree.type(node).equals("binary") && Comparison.OPERATORS.contains(SyntaxTree.value(node))) {
            // The library has no hook for operators, so the node becomes the call of a literal function.
            List<Symbol> sides = SyntaxTree.children(node, "lhs", "rhs");
            Comparison comparison = new Comparison(SyntaxTree.value(node), sides.getFirst(), sides.getLast(), optional);
            // Any literal node will do, because its value is replaced with the function.
            Symbol literal = new Parser().parse("true");
            SyntaxTree.write(
                    literal,
                    "value",
                    new JFunction(
                            (input, values) -> comparison.holds(input, values.getFirst(), values.getLast()), null));
            SyntaxTree.write(node, "procedure", literal);
            SyntaxTree.write(node, "arguments", sides);
            SyntaxTree.write(node, "type", "function");
        }
    }

    /**
     * Prepares a JSON value for the library. Lists are copied, because the library treats a null element as undefined
     * and modifies empty lists.
     */
    public static Object input(@Nullable Object value) {
        return switch (value) {
            case null -> Jsonata.NULL_VALUE;
            case List<?> list -> list.stream().map(Corrections::input).collect(Collectors.toCollection(ArrayList::new));
            case Map<?, ?> map -> new InputView(map);
            default -> value;
        };
    }

    /** Returns the positions in the expression's text of all nodes in one branch of a node. */
    private static List<Integer> positions(Symbol node, String part) {
        return SyntaxTree.subtree(SyntaxTree.read(node, part)).stream()
                .map(SyntaxTree::position)
                .filter(position -> position > 0)
                .toList();
    }

    private static Map.Entry<String, JFunction> function(Class<?> owner, String name, String signature) {
        return Map.entry(name, new JFunction(name, signature, owner, null, name));
    }
}
