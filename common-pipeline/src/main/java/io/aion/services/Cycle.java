package io.aion.services;

import io.aion.time.ShortCycle;
import java.math.BigDecimal;

/**
 * The cycle time of a microservice: the period within which it must send or handle each kanban.
 *
 * @param micros the length of one cycle in microseconds
 * @param goal the percentage of cycles that must be on time, from 0 to 100
 */
public record Cycle(long micros, double goal) {

    public static final TextRule LENGTH_FORMAT = TextRule.of(
                    "(?=.*[1-9])([0-9]{1,6}us|[0-9]{1,6}(\\.[0-9]{1,3})?(ms|s|m|h))",
                    12,
                    "a length of time above 0 in us, ms, s, m or h",
                    "500us, 1ms or 2.5s")
            .withReason(text -> text.matches("[0-9.]+") ? "has no unit" : "");
    public static final TextRule GOAL_FORMAT = TextRule.of(
                    "(100(\\.0{1,3})?|[0-9]{1,2}(\\.[0-9]{1,3})?) ?%",
                    9, "a percentage from 0% to 100% with at most three decimals", "99.9%")
            .withReason(text -> text.matches("[0-9.]+") ? "has no percent sign" : "");
    public static final String DEFAULT_GOAL = "99%";

    /** Parses values that match {@link #LENGTH_FORMAT} and {@link #GOAL_FORMAT}. */
    public static Cycle parse(String length, String goal) {
        String amount = length.replaceFirst("[a-z]+$", "");
        long microsPerUnit = switch (length.substring(amount.length())) {
            case "us" -> 1;
            case "ms" -> 1_000;
            case "s" -> 1_000_000;
            case "m" -> 60_000_000;
            default -> 3_600_000_000L;
        };
        return new Cycle(
                new BigDecimal(amount)
                        .multiply(BigDecimal.valueOf(microsPerUnit))
                        .longValue(),
                Double.parseDouble(goal.replace("%", "")));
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
