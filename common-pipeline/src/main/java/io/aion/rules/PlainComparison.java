package io.aion.rules;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A comparison of a field with a limit in an alarm's condition, such as {@code bar > 180} or {@code temp >= most}.
 *
 * @param operator {@code <}, {@code <=}, {@code >} or {@code >=}
 * @param limit a number, or the field that holds the limit
 */
public record PlainComparison(String tag, String operator, String limit) {

    private static final Pattern PATTERN = Pattern.compile("(?U)\\s*([\\w.]+)\\s*([<>]=?)\\s*(-?[\\w.]+)\\s*");

    /** Returns the plain comparisons that {@code and} or {@code or} joins in a condition. */
    public static List<PlainComparison> in(String condition) {
        return Stream.of(condition.split("\\s(and|or)\\s"))
                .flatMap(part -> of(part).stream())
                .toList();
    }

    /** Parses a text that consists of one plain comparison. */
    static Optional<PlainComparison> of(String text) {
        Matcher match = PATTERN.matcher(text);
        return match.matches()
                ? Optional.of(new PlainComparison(match.group(1), match.group(2), match.group(3)))
                : Optional.empty();
    }

    /** Returns whether the limit is an upper one. */
    public boolean isUpper() {
        return operator.startsWith(">");
    }

    /** Returns whether the limit is a number, and not a field. */
    public boolean hasFixedLimit() {
        return limit.matches("-?[0-9]+(\\.[0-9]+)?");
    }

    /**
     * Returns the limit if a kanban violates it.
     *
     * @param numberOf returns the number in a field of the kanban, or NaN if there is none
     */
    public Optional<Double> violatedLimit(ToDoubleFunction<String> numberOf) {
        double bound = hasFixedLimit() ? Double.parseDouble(limit) : numberOf.applyAsDouble(limit);
        double excess = (numberOf.applyAsDouble(tag) - bound) * (isUpper() ? 1 : -1);
        return Optional.of(bound).filter(_ -> excess > 0 || (excess == 0 && operator.endsWith("=")));
    }
}
