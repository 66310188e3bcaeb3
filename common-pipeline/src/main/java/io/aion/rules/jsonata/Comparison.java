package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A strict replacement for JSONata's comparison operators. JSONata returns false if an operand is undefined or the
 * types differ, so an alarm would silently never be raised. This class throws {@link UncomputableException} in both
 * cases.
 *
 * @param sign one of the {@link #OPERATORS}
 * @param optional whether an operand may be undefined, as inside {@code $exists(...)}
 */
record Comparison(String sign, Symbol leftNode, Symbol rightNode, boolean optional) {

    static final Set<String> OPERATORS = Set.of("=", "!=", "<", "<=", ">", ">=", "in");

    /** Evaluates the comparison. Null stands for JSONata's undefined, in the operands and in the result. */
    @Nullable
    Boolean holds(@Nullable Object input, @Nullable Object left, @Nullable Object right) {
        if (left == null || right == null) {
            return compareUndefined(left, right);
        }
        // Catch a field name that was quoted by mistake, as in 'Motor State' = 'on'.
        if (input instanceof Map<?, ?> fields
                && left instanceof String
                && fields.containsKey(left)
                && ExpressionLinter.isLiteral(leftNode)
                && ExpressionLinter.isLiteral(rightNode)) {
            throw new UncomputableException(
                    "'" + left + "' in quotes is a text; for the field, use backticks: `" + left + "`");
        }
        return switch (sign) {
            case "=" -> isAmong(left, List.of(right));
            case "!=" -> !isAmong(left, List.of(right));
            case "in" -> isAmong(left, right instanceof List<?> list ? list : List.of(right));
            case "<" -> order(left, right) < 0;
            case "<=" -> order(left, right) <= 0;
            case ">" -> order(left, right) > 0;
            default -> order(left, right) >= 0;
        };
    }

    private @Nullable Boolean compareUndefined(@Nullable Object left, @Nullable Object right) {
        // Two cases are not errors: `x != null` with an undefined x, and `x in list` with an undefined list, which
        // counts as empty.
        boolean existenceCheck =
                sign.equals("in") ? left != null : sign.equals("!=") && Jsonata.NULL_VALUE.equals(right);
        if (!optional && !existenceCheck) {
            throw new UncomputableException(
                    name(left == null) + " has no value to compare; ask with $exists(...), or give it one with ??");
        }
        // As in JSONata, an ordering is undefined, and any other comparison is false.
        return sign.startsWith("<") || sign.startsWith(">") ? null : Boolean.FALSE;
    }

    /**
     * Returns whether the value equals any of the candidates. Throws if no candidate has the value's type. Blank values
     * are exempt from that type check.
     */
    private boolean isAmong(Object value, List<?> others) {
        List<?> typed = others.stream().filter(other -> !isBlank(other)).toList();
        if (!isBlank(value)
                && !typed.isEmpty()
                && typed.stream().noneMatch(other -> kind(other).equals(kind(value)))) {
            String hint = value instanceof List
                    ? "to search a list, write: value in list"
                    : "$number(...) and $string(...) convert a value";
            throw new UncomputableException(mismatch(value, typed.getFirst()) + ", which it never equals; " + hint);
        }
        Object wanted = ListFunctions.comparable(value);
        return others.stream().map(ListFunctions::comparable).anyMatch(wanted::equals);
    }

    private int order(Object left, Object right) {
        if (Jsonata.NULL_VALUE.equals(left) || Jsonata.NULL_VALUE.equals(right)) {
            throw new UncomputableException(name(Jsonata.NULL_VALUE.equals(left)) + " is null");
        }
        return ListFunctions.order(left, right)
                .orElseThrow(() -> new UncomputableException(mismatch(left, right)
                        + ", but only two numbers or two texts can be compared; $number(...) reads a text"));
    }

    /** Describes a type mismatch without the values, which may be personal data. */
    private String mismatch(Object left, Object right) {
        return name(true) + " is " + kind(left) + " and is compared with " + kind(right);
    }

    private String name(boolean left) {
        Symbol node = left ? leftNode : rightNode;
        String name = SyntaxTree.type(node).equals("variable") ? "$" + SyntaxTree.value(node) : SyntaxTree.field(node);
        return name.isEmpty() ? "the " + (left ? "left" : "right") + " side of '" + sign + "'" : name;
    }

    /** Returns whether the value is null or an empty string. Both can stand for an unreadable value of any type. */
    private static boolean isBlank(@Nullable Object value) {
        return value == null || Jsonata.NULL_VALUE.equals(value) || value.equals("");
    }

    private static String kind(Object value) {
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
