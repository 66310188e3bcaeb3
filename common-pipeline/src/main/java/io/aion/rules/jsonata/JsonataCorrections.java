package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Jsonata.JFunction;
import com.dashjoin.jsonata.Parser.Symbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the behaviour of the JSONata library in a parsed expression. It replaces built-in functions with this
 * package's versions, comparisons with the strict {@link StrictComparison}, and regular expressions with
 * {@link BoundedPattern}.
 *
 * <p>JSONata reports no error for a comparison with an undefined operand, so an alarm could silently never be raised.
 * The strict version throws instead, except in <em>optional</em> nodes, where the expression expects that a field may
 * be missing.
 */
public final class JsonataCorrections {

    /** The replaced functions, each with its signature in JSONata's notation {@code <parameters:result>}. */
    private static final Map<String, JFunction> FUNCTIONS = Map.ofEntries(
            replacement(PatternFunctions.class, "contains", "<s-(sf):b>"),
            replacement(PatternFunctions.class, "match", "<s-fn?:a<o>>"),
            replacement(PatternFunctions.class, "replace", "<s-(sf)(sf)n?:s>"),
            replacement(PatternFunctions.class, "split", "<s-(sf)n?:a<s>>"),
            replacement(ListFunctions.class, "sort", "<af?:a>"),
            replacement(ListFunctions.class, "distinct", "<x:x>"),
            replacement(TimeFunctions.class, "millis", "<:n>"),
            replacement(TimeFunctions.class, "now", "<s?s?:s>"),
            replacement(TimeFunctions.class, "fromMillis", "<n-s?s?:s>"),
            replacement(TimeFunctions.class, "toMillis", "<s-s?:n>"),
            replacement(TextFunctions.class, "string", "<x-b?:s>"),
            replacement(TextFunctions.class, "number", "<(nsb)-:n>"),
            replacement(TextFunctions.class, "formatNumber", "<n-so?:s>"),
            replacement(TextFunctions.class, "substring", "<s-nn?:s>"),
            replacement(TextFunctions.class, "pad", "<s-ns?:s>"),
            replacement(TextFunctions.class, "encodeUrl", "<s-:s>"),
            replacement(TextFunctions.class, "decodeUrl", "<s-:s>"),
            replacement(TextFunctions.class, "decodeUrlComponent", "<s-:s>"));

    private JsonataCorrections() {}

    /**
     * Rewrites an expression. It must then be evaluated in a {@link CallContext}, on a value from {@link #toLibraryValue}.
     *
     * @return the optional nodes: those inside {@code $exists(...)}, before {@code ??} and {@code ?:}, and after a
     *     wildcard
     */
    public static Set<Symbol> apply(Jsonata expression) {
        FUNCTIONS.forEach(expression::registerFunction);
        Set<Symbol> nodes = SyntaxTree.nodes(expression);
        // An empty set that compares nodes by identity.
        Set<Symbol> optionalNodes = SyntaxTree.subtree(null);
        for (Symbol node : nodes) {
            if (SyntaxTree.calledName(node).equals("exists")) {
                optionalNodes.addAll(SyntaxTree.subtree(node));
            }
            if (SyntaxTree.isDefault(node)) {
                optionalNodes.addAll(SyntaxTree.subtree(SyntaxTree.children(node, "condition", "then")));
            }
            // From a wildcard on, the steps of a path need not match every element.
            SyntaxTree.children(node, "steps").stream()
                    .dropWhile(step -> !Set.of("wildcard", "descendant").contains(SyntaxTree.type(step)))
                    .forEach(step -> optionalNodes.addAll(SyntaxTree.subtree(step)));
            if (SyntaxTree.type(node).equals("descendant")) {
                optionalNodes.addAll(SyntaxTree.subtree(node));
            }
        }
        nodes.forEach(node -> apply(node, optionalNodes.contains(node)));
        return optionalNodes;
    }

    /**
     * Rewrites one node if necessary. This is also called during evaluation, because {@code $eval} creates new nodes.
     */
    public static void apply(Symbol node, boolean isOptional) {
        if (SyntaxTree.readField(node, "value") instanceof Pattern pattern) {
            SyntaxTree.writeField(
                    node,
                    "value",
                    new BoundedPattern(Pattern.compile(pattern.pattern(), pattern.flags() | Pattern.UNICODE_CASE)));
        } else if (SyntaxTree.type(node).equals("binary")
                && StrictComparison.OPERATORS.contains(SyntaxTree.value(node))) {
            // The library has no hook for operators, so the node becomes the call of a literal function.
            List<Symbol> operands = SyntaxTree.children(node, "lhs", "rhs");
            StrictComparison comparison =
                    new StrictComparison(SyntaxTree.value(node), operands.getFirst(), operands.getLast(), isOptional);
            SyntaxTree.makeCall(
                    node, operands, (input, values) -> comparison.evaluate(input, values.getFirst(), values.getLast()));
        }
    }

    /**
     * Prepares a JSON value for the library. Lists are copied, because the library treats a null element as undefined
     * and modifies empty lists. A {@link Supplier} is called only if the expression reads its field.
     */
    public static Object toLibraryValue(@Nullable Object value) {
        return switch (value) {
            case null -> Jsonata.NULL_VALUE;
            case List<?> list ->
                list.stream().map(JsonataCorrections::toLibraryValue).collect(Collectors.toCollection(ArrayList::new));
            case Map<?, ?> map -> new InputView(map);
            case Supplier<?> watched -> toLibraryValue(watched.get());
            default -> value;
        };
    }

    private static Map.Entry<String, JFunction> replacement(Class<?> owner, String name, String signature) {
        return Map.entry(name, new JFunction(name, signature, owner, null, name));
    }
}
