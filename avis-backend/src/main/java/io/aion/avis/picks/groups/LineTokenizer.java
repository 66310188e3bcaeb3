package io.aion.avis.picks.groups;

import io.aion.avis.picks.entries.Letters;

/**
 * Splits a message into words, and masks numbers and quoted strings with {@link #ANY}. It runs for every line, so one
 * instance is reused to avoid allocation.
 */
public final class LineTokenizer {

    /** Stands for the varying parts of a message. */
    public static final String ANY = "<*>";

    /** The maximum number of words. Further words are ignored. */
    static final int MAX_WORDS = 32;
    /** The maximum number of characters to read. */
    private static final int MAX_CHARS = 400;

    private static final int MAX_QUOTE = 100;
    private static final long FNV_PRIME = 0x100000001B3L;
    private static final long FNV_OFFSET = 0xCBF29CE484222325L;

    /** Sized for the worst case, in which every character becomes a wildcard and a space. */
    private final char[] masked = new char[MAX_CHARS * (ANY.length() + 1)];

    private final int[] begins = new int[MAX_WORDS];
    private final int[] ends = new int[MAX_WORDS];
    /** A copy of the text, because an array is several times faster to scan. */
    private final char[] source = new char[MAX_CHARS];

    private String text = "";
    private int length;
    private int count;

    /** Tokenizes a message, replacing the previous result. */
    public LineTokenizer read(String message) {
        text = message;
        length = 0;
        count = 0;
        int end = Math.min(message.length(), MAX_CHARS);
        message.getChars(0, end, source, 0);
        for (int at = 0; at < end && count < MAX_WORDS; ) {
            if (source[at] <= ' ') {
                at++;
                continue;
            }
            if (count > 0) {
                masked[length++] = ' ';
            }
            begins[count] = at;
            at = readWord(at, end);
            ends[count++] = at;
        }
        return this;
    }

    /**
     * Masks one word, and returns its end. A quote opens a string only at the word's start or after one of
     * {@code =:([}, so the apostrophe in "can't" does not.
     */
    private int readWord(int begin, int end) {
        int at = begin;
        boolean mayQuote = true;
        while (at < end && source[at] > ' ') {
            char c = source[at];
            int close = mayQuote && (c == '\'' || c == '"') ? text.indexOf(c, at + 1) : -1;
            if (close > 0 && close < Math.min(end, at + MAX_QUOTE)) {
                masked[length++] = c;
                appendWildcard();
                masked[length++] = c;
                at = close + 1;
                mayQuote = false;
            } else if (Letters.isLetterOrDigit(c)) {
                at = readToken(at, end);
                mayQuote = false;
            } else {
                masked[length++] = c;
                at++;
                mayQuote = c == '=' || c == ':' || c == '(' || c == '[';
            }
        }
        return at;
    }

    /** Reads a name or number, including inner separators such as dots, and returns its end. */
    private int readToken(int begin, int end) {
        int at = begin;
        int digits = 0;
        while (at < end && (Letters.isLetterOrDigit(source[at]) || isInnerSeparator(at, end))) {
            digits += Letters.isDigit(source[at]) ? 1 : 0;
            at++;
        }
        // A word that starts with a letter and has one digit, such as utf8 or http2, is a name and is not masked.
        if (Letters.isDigit(source[begin]) || digits > 1) {
            appendWildcard();
        } else {
            System.arraycopy(source, begin, masked, length, at - begin);
            length += at - begin;
        }
        return at;
    }

    private boolean isInnerSeparator(int at, int end) {
        if (at + 1 >= end || !Letters.isLetterOrDigit(source[at + 1])) {
            return false;
        }
        return switch (source[at]) {
            case '.', '-', '_', '+' -> true;
            case ':', ',' -> Letters.isDigit(source[at - 1]) && Letters.isDigit(source[at + 1]);
            default -> false;
        };
    }

    private void appendWildcard() {
        ANY.getChars(0, ANY.length(), masked, length);
        length += ANY.length();
    }

    /** Returns the FNV-1a hash of the masked message. */
    long hash() {
        long hash = FNV_OFFSET;
        for (int i = 0; i < length; i++) {
            hash = (hash ^ masked[i]) * FNV_PRIME;
        }
        return hash;
    }

    /** Returns the masked words. */
    String[] maskedWords() {
        return count == 0 ? new String[0] : new String(masked, 0, length).split(" ", -1);
    }

    /** Returns an unmasked word. Its spaces become non-breaking, so that it stays one word in a pattern. */
    String original(int position) {
        return text.substring(begins[position], ends[position]).replace(' ', '\u00A0');
    }
}
