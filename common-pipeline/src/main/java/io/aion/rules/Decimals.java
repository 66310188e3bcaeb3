package io.aion.rules;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Exact arithmetic on the numbers in kanban. A rule's state stores decimals as strings. */
final class Decimals {

    private Decimals() {}

    /**
     * Converts a number to a decimal. Only a Long or a BigInteger gets the scale 0. A sum therefore has the scale 0,
     * and becomes an integer again, only if all its values were integers.
     */
    static BigDecimal of(Number number) {
        return switch (number) {
            case BigInteger integer -> new BigDecimal(integer);
            case Long integer -> BigDecimal.valueOf(integer);
            default -> {
                BigDecimal decimal = BigDecimal.valueOf(number.doubleValue());
                yield decimal.setScale(Math.max(1, decimal.scale()));
            }
        };
    }

    /** Returns the decimal stored under a key, or 0 if there is none. */
    static BigDecimal readStored(Map<String, @Nullable Object> state, String key) {
        return state.get(key) instanceof String text ? new BigDecimal(text) : BigDecimal.ZERO;
    }

    /** Converts a decimal to the type that a kanban uses: Double, Long or BigInteger. */
    static Object toNumber(BigDecimal decimal) {
        if (decimal.scale() > 0) {
            return decimal.doubleValue();
        }
        BigInteger integer = decimal.toBigInteger();
        return integer.bitLength() < Long.SIZE ? (Object) integer.longValue() : integer;
    }

    /** Converts milliseconds to seconds, as an integer if possible. */
    static Object toSeconds(long millis) {
        return toNumber(BigDecimal.valueOf(millis, 3).stripTrailingZeros());
    }
}
