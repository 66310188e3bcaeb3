package io.aion.services;

import io.aion.text.TextRule;
import java.math.BigDecimal;
import java.util.List;

/** Parses sizes and Kubernetes quantities. */
public final class Amounts {

    /** The format of a size, such as {@code 500M} or {@code 10Gi}. */
    public static final TextRule SIZE = TextRule.of("[0-9]{1,9}(\\.[0-9]{1,3})?[kKMGT]i?", 16, "a size", "500M or 10G")
            .withReason(text -> text.matches("[0-9.]+")
                    ? "has no unit"
                    : text.matches("[0-9.]+ ?[kKMGT]i?[bB]") ? "is not a size: write the unit without B" : "");

    private static final List<String> DECIMAL_SUFFIXES = List.of("k", "M", "G", "T", "P", "E");
    private static final List<String> BINARY_SUFFIXES = List.of("Ki", "Mi", "Gi", "Ti", "Pi", "Ei");

    private Amounts() {}

    /** Converts a valid {@link #SIZE} to bytes. As in Kubernetes, {@code G} is decimal and {@code Gi} is binary. */
    public static long toBytes(String size) {
        // A size may write kilo as 'k' or 'K', but a Kubernetes quantity must use 'k' and 'Ki'.
        return parseQuantity(size.replace('K', 'k').replace("ki", "Ki")).longValue();
    }

    /** Parses a Kubernetes quantity that has already been validated. */
    public static BigDecimal parseQuantity(String text) {
        for (int i = 0; i < DECIMAL_SUFFIXES.size(); i++) {
            if (text.endsWith(BINARY_SUFFIXES.get(i))) {
                return new BigDecimal(text.substring(0, text.length() - 2))
                        .multiply(BigDecimal.valueOf(1024).pow(i + 1));
            }
            if (text.endsWith(DECIMAL_SUFFIXES.get(i))) {
                return new BigDecimal(text.substring(0, text.length() - 1)).scaleByPowerOfTen(3 * (i + 1));
            }
        }
        // The suffix "m" means thousandths, as in the CPU quantity 500m.
        return text.endsWith("m")
                ? new BigDecimal(text.substring(0, text.length() - 1)).scaleByPowerOfTen(-3)
                : new BigDecimal(text);
    }
}
