package io.aion.ctl.output;

import java.util.Locale;

/** Formats byte counts for display. */
public final class Sizes {

    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB"};

    private Sizes() {}

    /** Formats a size in decimal units with at most three digits, such as {@code 4.1 GB}. */
    public static String format(double bytes) {
        int unitIndex = 0;
        double size = bytes;
        // The thresholds allow for rounding: 999.5 would print as "1000", and 9.95 as "10.0".
        while (size >= 999.5 && unitIndex < UNITS.length - 1) {
            size /= 1_000;
            unitIndex++;
        }
        return String.format(Locale.ROOT, unitIndex > 0 && size < 9.95 ? "%.1f %s" : "%.0f %s", size, UNITS[unitIndex]);
    }
}
