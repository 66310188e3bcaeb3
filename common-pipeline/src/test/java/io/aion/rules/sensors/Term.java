package io.aion.rules.sensors;

import static io.aion.rules.sensors.FieldType.BOOLEAN;
import static io.aion.rules.sensors.FieldType.NUMBER;
import static io.aion.rules.sensors.FieldType.TEXT;
import static io.aion.rules.sensors.Unknown.DOUBTFUL;
import static io.aion.rules.sensors.Unknown.EXEMPT;
import static io.aion.rules.sensors.Unknown.FAILED;
import static io.aion.rules.sensors.Unknown.READER_NULL;
import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * An expression as JSONata text, together with a model that tells whether its result depends on the broken tag.
 *
 * @param model takes the values by path. A value is a Long, a Boolean, a String or an {@link Unknown}. For a list or an
 *     object, the model returns the list of its members
 */
record Term(FieldType type, String text, Function<Map<String, Object>, Object> model) {

    Object evaluate(Map<String, Object> values) {
        return model.apply(values);
    }

    static Term constant(Object value) {
        return switch (value) {
            case String text -> new Term(TEXT, "'" + text + "'", _ -> text);
            case Number number -> new Term(NUMBER, number.toString(), _ -> number.longValue());
            default -> new Term(BOOLEAN, value.toString(), _ -> value);
        };
    }

    static Term field(FieldType type, String path) {
        return new Term(type, path, values -> {
            List<Object> members = type.paths(path).stream()
                    .map(member -> requireNonNull(values.get(member), member))
                    .toList();
            return type.hasMembers() ? members : members.getFirst();
        });
    }

    /** Returns a list or an object. */
    static Term of(FieldType type, Term first, Term second) {
        String format = type == FieldType.LIST ? "[%s, %s]" : "{'a': %s, 'b': %s}";
        return new Term(
                type,
                format.formatted(first.text, second.text),
                values -> List.of(first.evaluate(values), second.evaluate(values)));
    }

    /** Returns arithmetic or a comparison of two numbers. */
    Term apply(String operator, Term right) {
        BiFunction<Long, Long, Object> function = switch (operator) {
            case "+" -> Long::sum;
            case "-" -> (a, b) -> a - b;
            case "*" -> (a, b) -> a * b;
            case "/" -> (a, b) -> Math.floorDiv(a, b);
            case "<" -> (a, b) -> a < b;
            case "<=" -> (a, b) -> a <= b;
            case ">" -> (a, b) -> a > b;
            case ">=" -> (a, b) -> a >= b;
            default -> throw new IllegalArgumentException(operator);
        };
        return operation(
                "+-*/".contains(operator) ? NUMBER : BOOLEAN,
                (operator.equals("/") ? "$floor" : "") + infix(operator, right),
                FAILED,
                operands -> function.apply((Long) operands.getFirst(), (Long) operands.getLast()),
                this,
                right);
    }

    Term abs() {
        return operation(NUMBER, "$abs(" + text + ")", FAILED, operands -> Math.abs((Long) operands.getFirst()), this);
    }

    /** Applies {@code $sum} or {@code $max} to a list. */
    Term aggregate(String function) {
        Function<List<Object>, Object> model = operands -> ((List<?>) operands.getFirst())
                .stream()
                        .mapToLong(Long.class::cast)
                        .reduce(function.equals("$sum") ? Long::sum : Math::max)
                        .orElseThrow();
        return operation(NUMBER, function + "(" + text + ")", FAILED, model, this);
    }

    /** Compares with {@code =} or {@code !=}. */
    Term equality(String operator, Term right) {
        Function<List<Object>, Object> model =
                operands -> operands.getFirst().equals(operands.getLast()) == operator.equals("=");
        return operation(BOOLEAN, infix(operator, right), DOUBTFUL, model, this, right);
    }

    Term in(Term list) {
        Function<List<Object>, Object> model = operands -> ((List<?>) operands.getLast()).contains(operands.getFirst());
        return operation(BOOLEAN, infix("in", list), DOUBTFUL, model, this, list);
    }

    Term join(Term right) {
        Function<List<Object>, Object> model = operands -> "" + operands.getFirst() + operands.getLast();
        return operation(TEXT, infix("&", right), DOUBTFUL, model, this, right);
    }

    Term not() {
        return operation(BOOLEAN, "$not(" + text + ")", DOUBTFUL, operands -> !isTrue(operands.getFirst()), this);
    }

    Term and(Term right) {
        return logic("and", false, right);
    }

    Term or(Term right) {
        return logic("or", true, right);
    }

    /** Returns {@code this ? then : otherwise}. */
    Term choose(Term then, Term otherwise) {
        return new Term(then.type, "(" + text + " ? " + then.text + " : " + otherwise.text + ")", values -> {
            Object condition = evaluate(values);
            if (!(condition instanceof Unknown unknown)) {
                return (isTrue(condition) ? then : otherwise).evaluate(values);
            }
            if (text.equals(then.text)) {
                return EXEMPT; // JSONata defines `a ?: b` as `a ? a : b`, so both spellings handle a failure.
            }
            Unknown least = unknown == READER_NULL ? DOUBTFUL : unknown;
            // In `where`, $exists accepts a failed field, so a branch that handles the null may still decide.
            Unknown result = unknown == FAILED && !text.contains("$exists")
                    ? FAILED
                    : Unknown.among(least, then.evaluate(values), otherwise.evaluate(values))
                            .orElseThrow();
            return then.type.hasMembers() ? List.of(result, result) : result;
        });
    }

    /** Tests a field with {@code = null} or {@code != null}, which handles a failure. */
    Term testForNull(String operator) {
        return new Term(
                BOOLEAN,
                "(" + text + " " + operator + " null)",
                values -> evaluate(values) instanceof Unknown ? EXEMPT : (Object) operator.equals("!="));
    }

    /** Returns {@code this ?: spare} for a field, which handles a failure. */
    Term orElse(Term spare) {
        return new Term(type, infix("?:", spare), values -> {
            Object value = evaluate(values);
            return value instanceof Unknown ? EXEMPT : isTrue(value) ? value : spare.evaluate(values);
        });
    }

    /** Returns {@code this ?? spare} for a field. It handles no failure, because the field exists. */
    Term orIfMissing(Term spare) {
        return new Term(type, infix("??", spare), model);
    }

    /** Returns {@code $exists(this)} for a field. It handles no failure. */
    Term exists() {
        return new Term(
                BOOLEAN,
                "$exists(" + text + ")",
                values -> evaluate(values) instanceof Unknown unknown && unknown != READER_NULL ? unknown : true);
    }

    private Term logic(String operator, Boolean decidingValue, Term right) {
        return new Term(BOOLEAN, infix(operator, right), values -> {
            List<Object> operands = List.of(evaluate(values), right.evaluate(values));
            return operands.contains(decidingValue)
                    ? decidingValue
                    : Unknown.among(operands).map(Object.class::cast).orElse(!decidingValue);
        });
    }

    /** Returns a term that needs all its operands. {@code onReaderNull} is its result for the connector's null. */
    private static Term operation(
            FieldType type, String text, Unknown onReaderNull, Function<List<Object>, Object> model, Term... operands) {
        return new Term(type, text, values -> {
            List<Object> results =
                    Arrays.stream(operands).map(term -> term.evaluate(values)).toList();
            return Unknown.among(results.toArray())
                    .<Object>map(unknown -> unknown == READER_NULL ? onReaderNull : unknown)
                    .orElseGet(() -> model.apply(results));
        });
    }

    private String infix(String operator, Term right) {
        return "(" + text + " " + operator + " " + right.text + ")";
    }

    private static boolean isTrue(Object value) {
        return !List.of(false, 0L, "").contains(value);
    }
}
