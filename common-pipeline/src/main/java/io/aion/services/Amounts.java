package io.aion.services;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes as people write them. */
public final class Amounts {

    /** {@code 500M} or {@code 10Gi}. */
    public static final TextRule SIZE = TextRule.of("[0-9]{1,9}(\\.[0-9]{1,3})?[kKMGT]i?", 16, "a size", "500M or 10G")
            .explained(text -> text.matches("[0-9.]+")
                    ? "has no unit"
                    : text.matches("[0-9.]+ ?[kKMGT]i?[bB]") ? "is not a size: write the unit without B" : "");

    private static final Pattern PARTS = Pattern.compile("([0-9.]+)([A-Za-z]+)");

    private Amounts() {}

    /** A size that {@link #SIZE} takes, in bytes. As in Kubernetes and services.yml, {@code G} is a thousand million and {@code Gi} 1024 Mi. */
    public static long bytes(String size) {
        Matcher parts = parts(size);
        String unit = parts.group(2);
        long thousand = unit.endsWith("i") ? 1024 : 1000;
        BigDecimal bytes = new BigDecimal(parts.group(1));
        for (int i = 0; i <= "KMGT".indexOf(Character.toUpperCase(unit.charAt(0))); i++) {
            bytes = bytes.multiply(BigDecimal.valueOf(thousand));
        }
        return bytes.longValue();
    }

    private static Matcher parts(String amount) {
        Matcher parts = PARTS.matcher(amount);
        if (!parts.matches()) {
            throw new IllegalArgumentException(amount);
        }
        return parts;
    }
}
