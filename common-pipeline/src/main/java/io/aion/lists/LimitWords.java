package io.aion.lists;

import io.aion.rules.Limit;
import io.aion.rules.LimitTerms;
import io.aion.rules.LimitTerms.Comparison;
import io.aion.rules.TagPath;
import io.aion.text.TimeSpans;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes a limit in words, so that a person can compare it with the row that it was read from. */
final class LimitWords {

    private LimitWords() {}

    /** Returns a text such as {@code FAULTS bit 3: rings while 1, after 5 s, high}. */
    static String describe(String machine, Limit limit) {
        LimitTerms terms = limit.terms();
        boolean hasHysteresis = terms.hysteresis().signum() > 0 && !terms.isDiscrete();
        return join(
                ", ",
                machine,
                limit.tag() + ": rings " + (terms.isDiscrete() ? state(limit) : bounds(limit)),
                terms.condition() == null ? "" : "only" + terms.conditionText(),
                delay("after ", limit.delayMillis()),
                hasHysteresis
                        ? "hysteresis "
                                + terms.hysteresis().stripTrailingZeros().toPlainString()
                        : "",
                delay("clears after ", terms.clearDelayMillis()),
                limit.priority(),
                limit.text().isEmpty() ? "" : '"' + limit.text() + '"');
    }

    private static String state(Limit limit) {
        boolean isEquality = limit.terms().comparison().isEquality();
        if (!isEquality && limit.high() == 0) {
            return limit.path().word() == null ? "while true or not 0" : "while 1";
        }
        return bound(
                isEquality ? "while " : "while not ",
                limit.high(),
                limit.terms().highTag());
    }

    private static String bounds(Limit limit) {
        LimitTerms terms = limit.terms();
        String prefix = terms.comparison() == Comparison.AT_OR_BEYOND ? "at or " : "";
        boolean ringsForBoolean = prefix.isEmpty()
                && Double.isInfinite(limit.high() - limit.low())
                && (limit.high() == 1 || limit.low() == 0)
                && limit.unreachableSides(false, true).isEmpty();
        return join(
                " or ",
                bound(prefix + "below ", limit.low(), terms.lowTag()),
                bound(prefix + "above ", limit.high(), terms.highTag()),
                ringsForBoolean ? "while " + (limit.high() == 1) : "");
    }

    private static String bound(String label, double number, @Nullable TagPath tag) {
        if (tag != null) {
            return label + "the value of " + tag.tag();
        }
        return Double.isFinite(number)
                ? label + BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : "";
    }

    private static String delay(String label, long millis) {
        return millis == 0
                ? ""
                : label
                        + TimeSpans.format(Duration.ofMillis(millis))
                                .replaceFirst("\\d+", "$0 ")
                                .replaceFirst("m$", "min");
    }

    private static String join(String separator, String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
    }
}
