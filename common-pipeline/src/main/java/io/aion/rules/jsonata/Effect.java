package io.aion.rules.jsonata;

import static io.aion.rules.jsonata.SyntaxTree.calledName;
import static io.aion.rules.jsonata.SyntaxTree.children;
import static io.aion.rules.jsonata.SyntaxTree.operator;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A possible result of an expression while one tag is unreadable, as far as the expression's text tells. The order
 * defines the logic: {@code and} gives the lesser operand, and {@code or} the greater one.
 */
public enum Effect {
    FALSE,
    /** False, because a reader's null counts as false. */
    FALSE_BY_NULL,
    /** A reader's null. */
    NULL,
    /** An operation such as {@code >} can't work with the null. */
    BROKEN,
    /** A failed field, or a copy of one. */
    FAILED_FIELD,
    /** Fails, although it would have a value if a failed field counted as a reader's null. */
    UNDECIDED,
    /** True, because a reader's null counts as false. */
    TRUE_BY_NULL,
    /** Any value that counts as true. */
    TRUE;

    /** The results of a field that the tag does not affect. */
    public static final Set<Effect> ANY = Set.of(FALSE, TRUE);

    /** The operators and functions that have a result for a null. */
    private static final Set<String> ACCEPT_NULL =
            Set.of("=", "!=", "in", "&", "string", "exists", "count", "lookup", "append");

    /**
     * Returns the possible results of a valid expression.
     *
     * @param fields returns the possible values of a path
     */
    public static Set<Effect> of(String expression, Function<String, Set<Effect>> fields) {
        return of(SyntaxTree.root(Jsonata.jsonata(expression), null), fields);
    }

    /** Returns a literal of the type that a valid expression seems to have, and that switches off: false, 0 or a text. */
    public static String offValue(String expression) {
        return offValue(SyntaxTree.root(Jsonata.jsonata(expression), null));
    }

    private static String offValue(Symbol node) {
        if (SyntaxTree.type(node).equals("string") || operator(node).equals("&")) {
            return "'unknown'";
        }
        if (SyntaxTree.type(node).equals("number") || operator(node).matches("[-+*/%]")) {
            return "0";
        }
        return children(node, "then", "_else", "expressions").stream()
                .map(Effect::offValue)
                .filter(value -> !value.equals("false"))
                .findFirst()
                .orElse("false");
    }

    /** Returns whether there is no value. */
    public boolean isFailure() {
        return this == BROKEN || this == FAILED_FIELD || this == UNDECIDED;
    }

    /** Returns whether a condition with this result holds. */
    public boolean isTrue() {
        return this == TRUE || this == TRUE_BY_NULL;
    }

    /** Returns the result of using this value as a condition. */
    public Effect asCondition() {
        return this == NULL ? FALSE_BY_NULL : this == FAILED_FIELD ? UNDECIDED : this;
    }

    private static Set<Effect> of(Symbol node, Function<String, Set<Effect>> fields) {
        if (!SyntaxTree.leadingPath(node).isEmpty()) {
            return fields.apply(SyntaxTree.leadingPath(node));
        }
        if (ExpressionLinter.isLiteral(node)) {
            return Set.of(Set.of("false", "0", "", "null").contains(SyntaxTree.value(node)) ? FALSE : TRUE);
        }
        if (SyntaxTree.type(node).equals("condition")) {
            return ofCondition(node, fields);
        }
        if (SyntaxTree.type(node).equals("variable")) {
            return fields.apply("$" + SyntaxTree.value(node));
        }
        if (SyntaxTree.type(node).equals("block")) {
            return ofBlock(node, fields);
        }
        List<Symbol> operands = children(node, "lhs", "rhs", "arguments", "expressions", "expression");
        if (SyntaxTree.readField(node, "lhsObject") instanceof List<?> pairs) {
            pairs.forEach(pair -> operands.add(((Symbol[]) pair)[1]));
        }
        List<Set<Effect>> inputs = operands.stream()
                .filter(operand -> !NullTests.isNull(operand))
                .map(operand -> of(operand, fields))
                .toList();
        String name = calledName(node) + operator(node);
        if (inputs.size() == 1 && NullTests.isTest(node) && !name.equals("exists")) {
            Effect ifNull = name.equals("=") ? TRUE : FALSE;
            return flatMap(
                    inputs.getFirst(),
                    input -> input == BROKEN
                            ? Set.of(BROKEN)
                            : input != NULL && !input.isFailure() ? ANY : Set.of(ifNull));
        }
        // In $type(a) = 'number', the left side is FALSE only if a is null.
        if (name.matches("!?=")
                && calledName(operands.getFirst()).equals("type")
                && inputs.getFirst().equals(Set.of(FALSE))) {
            return Set.of(
                    name.equals("=") == SyntaxTree.value(operands.getLast()).equals("null") ? TRUE : FALSE);
        }
        if (inputs.size() == 2 && (name.equals("and") || name.equals("or"))) {
            return flatMap(
                    inputs.getFirst(),
                    left -> map(inputs.getLast(), right -> {
                        List<Effect> both = List.of(left.asCondition(), right.asCondition());
                        return name.equals("and") ? Collections.min(both) : Collections.max(both);
                    }));
        }
        if (inputs.size() == 1 && Set.of("not", "boolean").contains(name)) {
            return map(inputs.getFirst(), input -> name.equals("not") ? input.negate() : input.asCondition());
        }
        Set<Effect> all = inputs.stream().flatMap(Set::stream).collect(Collectors.toSet());
        boolean acceptsNull = name.isEmpty() || ACCEPT_NULL.contains(name);
        if (all.contains(BROKEN) || (!acceptsNull && (all.contains(NULL) || all.contains(FAILED_FIELD)))) {
            return Set.of(BROKEN);
        }
        if (all.contains(UNDECIDED) || all.contains(FAILED_FIELD)) {
            return Set.of(name.isEmpty() && !all.contains(UNDECIDED) ? FAILED_FIELD : UNDECIDED);
        }
        if (all.contains(NULL) && Set.of("=", "in", "!=").contains(name)) {
            return Set.of(name.equals("!=") ? TRUE_BY_NULL : FALSE_BY_NULL);
        }
        return name.equals("exists") && all.contains(NULL) ? Set.of(TRUE) : ANY;
    }

    private static Set<Effect> ofBlock(Symbol block, Function<String, Set<Effect>> fields) {
        Map<String, Set<Effect>> variables = new HashMap<>();
        Set<Effect> result = ANY;
        for (Symbol step : children(block, "expressions")) {
            boolean isAssignment = SyntaxTree.type(step).equals("bind");
            result = of(
                    isAssignment ? children(step, "rhs").getFirst() : step,
                    path -> variables.getOrDefault(path, fields.apply(path)));
            if (isAssignment) {
                variables.put("$" + SyntaxTree.value(children(step, "lhs").getFirst()), result);
            }
        }
        return result;
    }

    private static Set<Effect> ofCondition(Symbol node, Function<String, Set<Effect>> fields) {
        List<Set<Effect>> parts = children(node, "condition", "then", "_else").stream()
                .map(part -> of(part, fields))
                .toList();
        Set<Effect> then = parts.get(1);
        Set<Effect> otherwise = parts.size() > 2 ? parts.get(2) : Set.of(FALSE);
        if (NullTests.isElvis(node)) {
            return flatMap(then, left -> left.isTrue() || left == BROKEN ? Set.of(left) : otherwise);
        }
        if (SyntaxTree.isDefault(node)) {
            return then.equals(ANY) ? flatMap(ANY, left -> left == TRUE ? then : otherwise) : then;
        }
        return flatMap(map(parts.getFirst(), Effect::asCondition), condition -> switch (condition) {
            case TRUE -> then;
            case FALSE -> otherwise;
            case TRUE_BY_NULL -> chosenByNull(then, otherwise);
            case FALSE_BY_NULL -> chosenByNull(otherwise, then);
            default -> Set.of(condition);
        });
    }

    /** Blames the null for a branch's result if the other branch has the opposite constant, as in {@code a ? 0 : b}. */
    private static Set<Effect> chosenByNull(Set<Effect> chosen, Set<Effect> other) {
        return map(
                chosen,
                result -> result == TRUE && other.equals(Set.of(FALSE))
                        ? TRUE_BY_NULL
                        : result == FALSE && other.equals(Set.of(TRUE)) ? FALSE_BY_NULL : result);
    }

    private Effect negate() {
        return switch (asCondition()) {
            case FALSE -> TRUE;
            case FALSE_BY_NULL -> TRUE_BY_NULL;
            case TRUE_BY_NULL -> FALSE_BY_NULL;
            case TRUE -> FALSE;
            default -> asCondition();
        };
    }

    private static Set<Effect> map(Set<Effect> effects, UnaryOperator<Effect> function) {
        return effects.stream().map(function).collect(Collectors.toSet());
    }

    private static Set<Effect> flatMap(Set<Effect> effects, Function<Effect, Set<Effect>> function) {
        return effects.stream().map(function).flatMap(Set::stream).collect(Collectors.toSet());
    }
}
