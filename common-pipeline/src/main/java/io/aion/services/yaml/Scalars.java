package io.aion.services.yaml;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Parses booleans and integers. They follow YAML 1.1, as in aion-core, AION's predecessor.
 */
public final class Scalars {

    private static final Pattern FLOAT = Pattern.compile("[-+]?[0-9]+(\\.[0-9]*)?([eE][-+]?[0-9]{1,2})?");

    private Scalars() {}

    public static Optional<Boolean> parseBoolean(String text) {
        return switch (text) {
            case "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON", "y", "Y" -> Optional.of(true);
            case "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF", "n", "N" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Returns whether a number has a leading zero that makes it octal, so that {@code 010} means 8. */
    public static boolean isOctal(String text) {
        return text.matches("[-+]?0[0-7_]+");
    }

    /** Parses an integer. Like aion-core, it also accepts {@code 1_000}, {@code 0x1F}, {@code 1e3} and {@code 2.0}. */
    public static OptionalLong parseInteger(String text) {
        String digits = text.replace("_", "").toLowerCase(Locale.ROOT);
        boolean isNegative = digits.startsWith("-");
        String unsigned = isNegative || digits.startsWith("+") ? digits.substring(1) : digits;
        if (unsigned.isEmpty() || unsigned.length() > 40 || !Character.isDigit(unsigned.charAt(0))) {
            return OptionalLong.empty();
        }
        try {
            long value;
            if (unsigned.startsWith("0x")) {
                value = Long.parseUnsignedLong(unsigned, 2, unsigned.length(), 16);
            } else if (unsigned.startsWith("0b")) {
                value = Long.parseUnsignedLong(unsigned, 2, unsigned.length(), 2);
            } else if (isOctal(unsigned)) {
                value = Long.parseLong(unsigned, 8);
            } else if (FLOAT.matcher(unsigned).matches()) {
                value = new BigDecimal(unsigned).longValueExact();
            } else {
                return OptionalLong.empty();
            }
            return OptionalLong.of(isNegative ? -value : value);
        } catch (ArithmeticException | NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    /** Returns whether the text is a decimal number, even if it is too large or has a fraction. */
    public static boolean isNumber(String text) {
        return FLOAT.matcher(text.replace("_", "")).matches();
    }
}
