package io.aion.rules;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a window knows of one field, as JSON values for the state. Sums are decimal texts, so that they are exact and do not
 * depend on the order of the kanban.
 */
final class Tally {

    private Tally() {}

    /**
     * The tally with one more value.
     *
     * @param increase since the value before; null if that is unknown
     */
    static Map<String, @Nullable Object> add(
            Map<String, @Nullable Object> before, Object value, long time, @Nullable BigDecimal increase) {
        Map<String, @Nullable Object> tally = new HashMap<>(before);
        count(tally, "count");
        if (before.isEmpty() || time < Metadata.whole(before, "firstAt")) {
            tally.put("first", value);
            tally.put("firstAt", time);
        }
        if (before.isEmpty() || time >= Metadata.whole(before, "lastAt")) {
            tally.put("last", value);
            tally.put("lastAt", time);
        }
        if (value instanceof Number number) {
            BigDecimal exact = decimal(number);
            if (!(before.get("min") instanceof Number min) || exact.compareTo(decimal(min)) < 0) {
                tally.put("min", number);
            }
            if (!(before.get("max") instanceof Number max) || exact.compareTo(decimal(max)) > 0) {
                tally.put("max", number);
            }
            count(tally, "numbers");
            tally.put("sum", total(before, "sum").add(exact).toString());
        }
        if (increase != null) {
            tally.put("increase", total(before, "increase").add(increase).toString());
        }
        return tally;
    }

    /** The result of a function such as {@code mean}. Without a value, all but {@code count} are null. */
    static @Nullable Object result(Map<String, @Nullable Object> tally, String function) {
        boolean numbers = tally.containsKey("numbers");
        return switch (function) {
            case "count" -> tally.getOrDefault("count", 0L);
            case "sum", "increase" -> numbers ? number(total(tally, function)) : null;
            case "mean" ->
                numbers
                        ? total(tally, "sum")
                                .divide(BigDecimal.valueOf(Metadata.whole(tally, "numbers")), MathContext.DECIMAL128)
                                .doubleValue()
                        : null;
            default -> tally.get(function);
        };
    }

    /**
     * By how much a counter has risen. A lower value is a restart from 0. It is a wrap if the counter has a known width, and a
     * step of less than a quarter of its range explains it.
     *
     * @param bits the width; 0 if it does not wrap
     */
    static BigDecimal increase(Number before, Number value, int bits) {
        BigDecimal step = decimal(value).subtract(decimal(before));
        if (step.signum() >= 0) {
            return step;
        }
        BigDecimal wrapped = step.add(BigDecimal.TWO.pow(bits));
        boolean wraps = bits > 0 && wrapped.signum() > 0 && wrapped.compareTo(BigDecimal.TWO.pow(bits - 2)) < 0;
        return wraps ? wrapped : decimal(value).max(BigDecimal.ZERO);
    }

    private static void count(Map<String, @Nullable Object> tally, String key) {
        tally.put(key, tally.containsKey(key) ? Metadata.whole(tally, key) + 1 : 1L);
    }

    private static BigDecimal total(Map<String, @Nullable Object> tally, String key) {
        return tally.get(key) instanceof String text ? new BigDecimal(text) : BigDecimal.ZERO;
    }

    /** Its scale is 0 only for a whole number, so a sum stays whole only if all its values were. */
    private static BigDecimal decimal(Number number) {
        return switch (number) {
            case BigInteger whole -> new BigDecimal(whole);
            case Long whole -> BigDecimal.valueOf(whole);
            default -> {
                BigDecimal decimal = BigDecimal.valueOf(number.doubleValue());
                yield decimal.setScale(Math.max(1, decimal.scale()));
            }
        };
    }

    /** Null if no kanban can hold it. */
    private static @Nullable Object number(BigDecimal decimal) {
        if (!Double.isFinite(decimal.doubleValue())) {
            return null;
        }
        if (decimal.scale() > 0) {
            return decimal.doubleValue();
        }
        BigInteger whole = decimal.toBigInteger();
        return whole.bitLength() < Long.SIZE ? (Object) whole.longValue() : whole;
    }
}
