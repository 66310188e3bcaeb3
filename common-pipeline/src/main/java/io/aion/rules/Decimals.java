package io.aion.rules;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Exact arithmetic on the numbers of kanban. A state holds a decimal as its text. */
final class Decimals {

    private Decimals() {}

    /** Its scale is 0 only for a whole number, so a sum stays whole only if all its values were. */
    static BigDecimal of(Number number) {
        return switch (number) {
            case BigInteger whole -> new BigDecimal(whole);
            case Long whole -> BigDecimal.valueOf(whole);
            default -> {
                BigDecimal decimal = BigDecimal.valueOf(number.doubleValue());
                yield decimal.setScale(Math.max(1, decimal.scale()));
            }
        };
    }

    /** The decimal under a key of a state; 0 if there is none. */
    static BigDecimal stored(Map<String, @Nullable Object> state, String key) {
        return state.get(key) instanceof String text ? new BigDecimal(text) : BigDecimal.ZERO;
    }

    /** As a kanban holds it. */
    static Object number(BigDecimal decimal) {
        if (decimal.scale() > 0) {
            return decimal.doubleValue();
        }
        BigInteger whole = decimal.toBigInteger();
        return whole.bitLength() < Long.SIZE ? (Object) whole.longValue() : whole;
    }

    /** A whole number where it can be. */
    static Object seconds(long millis) {
        return number(BigDecimal.valueOf(millis, 3).stripTrailingZeros());
    }
}
