package io.aion.services;

import io.aion.text.TextRule;
import io.aion.text.TimeSpans;
import io.aion.time.ShortCycle;
import java.math.BigDecimal;
import java.util.concurrent.TimeUnit;

/**
 * The cycle time of a microservice: the period within which it must send or handle each kanban.
 *
 * @param micros the length of one cycle in microseconds
 * @param goal the percentage of cycles that must be on time, from 0 to 100
 */
public record Cycle(long micros, double goal) {

    /** Over a century. The limit keeps sums of cycles from overflowing. */
    private static final long MAX_MICROS = 3_600_000_000_000_000L;

    public static final TextRule GOAL_FORMAT = TextRule.of(
                    "(100(\\.0{1,3})?|[0-9]{1,2}(\\.[0-9]{1,3})?) ?%",
                    9, "a percentage from 0% to 100% with at most three decimals", "99.9%")
            .withReason(text -> text.matches("[0-9.]+") ? "has no percent sign" : "");
    public static final String DEFAULT_GOAL = "99%";

    /** Parses values that match {@link TimeSpans#POSITIVE_FORMAT} and {@link #GOAL_FORMAT}. */
    public static Cycle parse(String length, String goal) {
        long micros = TimeUnit.MICROSECONDS.convert(TimeSpans.parse(length));
        return new Cycle(Math.clamp(micros, 1, MAX_MICROS), Double.parseDouble(goal.replace("%", "")));
    }

    /** Returns whether the cycle is at most {@link ShortCycle#MAX_MICROS}. */
    public boolean isShort() {
        return micros <= ShortCycle.MAX_MICROS;
    }

    /** Formats the length as in services.yml, such as {@code 0.5ms} or {@code 2s}. */
    public String lengthText() {
        return micros < 1_000_000
                ? toPlainString(BigDecimal.valueOf(micros, 3)) + "ms"
                : toPlainString(BigDecimal.valueOf(micros, 6)) + "s";
    }

    /** Formats the goal as in services.yml, such as {@code 99.9%}. */
    public String goalText() {
        return toPlainString(BigDecimal.valueOf(goal)) + "%";
    }

    private static String toPlainString(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
