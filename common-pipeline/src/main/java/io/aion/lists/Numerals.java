package io.aion.lists;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Simplifies how the cells of a list write numbers, as {@code plain} in {@code readymade/numerals.py} does. */
final class Numerals {

    private static final Pattern NUMBER_START = Pattern.compile("[-+－＋−]?[0-9０-９]");
    private static final Pattern FULL_WIDTH = Pattern.compile("[！-～]");
    private static final int FULL_WIDTH_OFFSET = '０' - '0';
    private static final Pattern SPACED_THOUSANDS = Pattern.compile("^[-+]?[1-9]\\d{0,2}(?:\\h\\d{3})+(?!\\d)");

    private Numerals() {}

    /**
     * Converts {@code ８０．５} to {@code 80.5}, and {@code 1 200 ms} to {@code 1200 ms}. Returns a cell that does not
     * start with a number unchanged.
     */
    static String plain(String cell) {
        if (cell.chars().allMatch(c -> c > ' ' && c <= '~')
                || !NUMBER_START.matcher(cell).lookingAt()) {
            return cell;
        }
        String ascii = FULL_WIDTH
                .matcher(cell.replace('−', '-'))
                .replaceAll(wide ->
                        Matcher.quoteReplacement(Character.toString(wide.group().charAt(0) - FULL_WIDTH_OFFSET)));
        return SPACED_THOUSANDS
                .matcher(ascii)
                .replaceFirst(number -> number.group().replaceAll("\\h", ""));
    }
}
