package io.aion.ctl.output;

/**
 * Measures the width of text in a terminal. Chinese, Japanese and Korean characters and most emoji take two columns.
 */
final class TextWidth {

    /** The first and last code point of each range of characters that take two columns. */
    private static final int[][] DOUBLE_WIDTH_RANGES = {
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

    private TextWidth() {}

    static int width(String text) {
        return text.codePoints().map(TextWidth::width).sum();
    }

    /** Returns the length in chars of the longest prefix that fits into the given number of columns. */
    static int prefixLength(String text, int maxColumns) {
        int usedColumns = 0;
        int index = 0;
        while (index < text.length()) {
            int codePoint = text.codePointAt(index);
            usedColumns += width(codePoint);
            if (usedColumns > maxColumns) {
                return index;
            }
            index += Character.charCount(codePoint);
        }
        return index;
    }

    private static int width(int codePoint) {

        for (int[] range : DOUBLE_WIDTH_RANGES) {
            if (codePoint >= range[0] && codePoint <= range[1]) {
                return 2;
            }
        }
        return Character.getType(codePoint) == Character.NON_SPACING_MARK ? 0 : 1;
    }
}
