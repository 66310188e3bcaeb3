package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A strict replacement for JSONata's comparison operators. JSONata reports no error if an operand is undefined, or if
 * an equality test compares different types, so an alarm would silently never be raised. This class throws
 * {@link UncomputableException} in both cases, except where the expression expects a missing value.
 *
 * @param operator one of the {@link #OPERATORS}
 * @param allowsUndefined whether an operand may be undefined, as inside {@code $exists(...)}
 */
record StrictComparison(String operator, Symbol leftNode, Symbol rightNode, boolean allowsUndefined) {

    static final Set<String> OPERATORS = Set.of("=", "!=", "<", "<=", ">", ">=", "in");

    /** Evaluates the comparison. Null stands for JSONata's undefined, in the operands and in the result. */
    @Nullable
    Boolean evaluate(@Nullable Object input, @Nullable Object left, @Nullable Object right) {
        if (left == null || right == null) {
            return compareUndefined(left, right);
        }
        // Catch a field name that was quoted by mistake, as in 'Motor State' = 'on'.
        if (input instanceof Map<?, ?> fields
                && left instanceof String
                && fields.containsKey(left)
                && ExpressionLinter.isLiteral(leftNode)
                && ExpressionLinter.isLiteral(rightNode)) {
            throw new UncomputableException("'" + left
                    + "' in quotes is a text, not a field. To refer to the field, use backticks: `" + left + "`");
        }
        return switch (operator) {
            case "=" -> isAmong(left, List.of(right));
            case "!=" -> !isAmong(left, List.of(right));
            case "in" -> isAmong(left, right instanceof List<?> list ? list : List.of(right));
            case "<" -> compare(left, right) < 0;
            case "<=" -> compare(left, right) <= 0;
            case ">" -> compare(left, right) > 0;
            default -> compare(left, right) >= 0;
        };
    }

    private @Nullable Boolean compareUndefined(@Nullable Object left, @Nullable Object right) {
        // Two cases are not errors: `x != null` with an undefined x, and `x in list` with an undefined list, which
        // counts as empty.
        boolean isExistenceCheck =
                operator.equals("in") ? left != null : operator.equals("!=") && Jsonata.NULL_VALUE.equals(right);
        if (!allowsUndefined && !isExistenceCheck) {
            throw new UncomputableException(operandName(left == null)
                    + " has no value to compare; test it with $exists(...), or add a default with ??");
        }
        // As in JSONata, an ordering is undefined, and any other comparison is false.
        return operator.startsWith("<") || operator.startsWith(">") ? null : Boolean.FALSE;
    }

    /**
     * Returns whether the value equals any of the candidates. Throws if no candidate has the value's type. Blank values
     * are exempt from that type check.
     */
    private boolean isAmong(Object value, List<?> candidates) {
        List<?> nonBlank = candidates.stream().filter(other -> !isBlank(other)).toList();
        if (!isBlank(value)
                && !nonBlank.isEmpty()
                && nonBlank.stream().noneMatch(other -> describeType(other).equals(describeType(value)))) {
            String hint = value instanceof List
                    ? "to search a list, write: value in list"
                    : "$number(...) and $string(...) convert a value";
            throw new UncomputableException(
                    describeMismatch(value, nonBlank.getFirst()) + ", so they can never be equal; " + hint);
        }
        Object normalized = ListFunctions.normalize(value);
        return candidates.stream().map(ListFunctions::normalize).anyMatch(normalized::equals);
    }

    private int compare(Object left, Object right) {
        if (Jsonata.NULL_VALUE.equals(left) || Jsonata.NULL_VALUE.equals(right)) {
            throw new UncomputableException(operandName(Jsonata.NULL_VALUE.equals(left)) + " is null");
        }
        return ListFunctions.compare(left, right)
                .orElseThrow(
                        () -> new UncomputableException(
                                describeMismatch(left, right)
                                        + ", but only two numbers or two texts can be compared; $number(...) converts a text to a number"));
    }

    /** Describes a type mismatch without the values, which may be personal data. */
    private String describeMismatch(Object left, Object right) {
        return operandName(true) + " is " + describeType(left) + " and is compared with " + describeType(right);
    }

    private String operandName(boolean isLeft) {
        Symbol node = isLeft ? leftNode : rightNode;
        String name =
                SyntaxTree.type(node).equals("variable") ? "$" + SyntaxTree.value(node) : SyntaxTree.fieldPath(node);
        return name.isEmpty() ? "the " + (isLeft ? "left" : "right") + " side of '" + operator + "'" : name;
    }

    /** Returns whether the value is null or an empty string. Both can stand for an unreadable value of any type. */
    private static boolean isBlank(@Nullable Object value) {
        return value == null || Jsonata.NULL_VALUE.equals(value) || value.equals("");
    }

    private static String describeType(Object value) {
        return switch (value) {
            case String _ -> "a text";
            case Number _ -> "a number";
            case Boolean _ -> "true or false";
            case List<?> _ -> "a list";
            case Map<?, ?> _ -> "an object";
            default -> "a function";
        };
    }
}
