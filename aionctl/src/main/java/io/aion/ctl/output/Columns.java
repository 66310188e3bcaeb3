package io.aion.ctl.output;

/** Measures the width of text in a terminal. Chinese, Japanese and Korean characters and emoji take two columns. */
final class Columns {

    /** The first and last code point of each range of characters that take two columns. */
    private static final int[][] WIDE = {
        {0x1100, 0x115F},
        {0x2E80, 0x303E},
        {0x3041, 0xA4CF},
        {0xA960, 0xA97F},
        {0xAC00, 0xD7A3},
        {0xF900, 0xFAFF},
        {0xFE30, 0xFE6F},
        {0xFF00, 0xFF60},
        {0xFFE0, 0xFFE6},
        {0x1F300, 0x1F64F},
        {0x1F680, 0x1F6FF},
        {0x1F900, 0x1F9FF},
        {0x20000, 0x3FFFD}
    };

    private Columns() {}

    static int width(String text) {
        return text.codePoints().map(Columns::width).sum();
    }

    /** Returns the length in chars of the longest prefix that fits into the given number of columns. */
    static int prefixLength(String text, int columns) {
        int used = 0;
        int index = 0;
        while (index < text.length()) {
            int character = text.codePointAt(index);
            used += width(character);
            if (used > columns) {
                return index;
            }
            index += Character.charCount(character);
        }
        return index;
    }

    private static int width(int character) {

        for (int[] range : WIDE) {
            if (character >= range[0] && character <= range[1]) {
                return 2;
            }
        }
        return Character.getType(character) == Character.NON_SPACING_MARK ? 0 : 1;
    }
}
