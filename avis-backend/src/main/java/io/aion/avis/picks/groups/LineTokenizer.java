package io.aion.avis.picks.groups;

import io.aion.avis.picks.entries.CharClasses;

/**
 * Splits a message into words, and masks numbers and quoted strings with {@link #WILDCARD}. It runs for every line, so one
 * instance is reused to avoid allocation.
 */
public final class LineTokenizer {

    /** Stands for the varying parts of a message. */
    public static final String WILDCARD = "<*>";

    /** The maximum number of words. Further words are ignored. */
    static final int MAX_WORDS = 32;
    /** The maximum number of characters to read. */
    private static final int MAX_CHARS = 400;

    private static final int MAX_QUOTED_CHARS = 100;
    private static final long FNV_PRIME = 0x100000001B3L;
    private static final long FNV_OFFSET = 0xCBF29CE484222325L;

    /** Sized for the worst case, in which every character becomes a wildcard and a space. */
    private final char[] masked = new char[MAX_CHARS * (WILDCARD.length() + 1)];

    private final int[] wordStarts = new int[MAX_WORDS];
    private final int[] wordEnds = new int[MAX_WORDS];
    /** A copy of the text, because an array is several times faster to scan. */
    private final char[] source = new char[MAX_CHARS];

    private String text = "";
    private int maskedLength;
    private int wordCount;

    /** Tokenizes a message, replacing the previous result. */
    public LineTokenizer tokenize(String message) {
        text = message;
        maskedLength = 0;
        wordCount = 0;
        int end = Math.min(message.length(), MAX_CHARS);
        message.getChars(0, end, source, 0);
        for (int pos = 0; pos < end && wordCount < MAX_WORDS; ) {
            if (source[pos] <= ' ') {
                pos++;
                continue;
            }
            if (wordCount > 0) {
                masked[maskedLength++] = ' ';
            }
            wordStarts[wordCount] = pos;
            pos = readWord(pos, end);
            wordEnds[wordCount++] = pos;
        }
        return this;
    }

    /**
     * Masks one word, and returns its end. A quote opens a string only at the word's start or after one of
     * {@code =:([}, so the apostrophe in "can't" does not.
     */
    private int readWord(int start, int end) {
        int pos = start;
        boolean canOpenQuote = true;
        while (pos < end && source[pos] > ' ') {
            char c = source[pos];
            int closingQuote = canOpenQuote && (c == '\'' || c == '"') ? text.indexOf(c, pos + 1) : -1;
            if (closingQuote > 0 && closingQuote < Math.min(end, pos + MAX_QUOTED_CHARS)) {
                masked[maskedLength++] = c;
                appendWildcard();
                masked[maskedLength++] = c;
                pos = closingQuote + 1;
                canOpenQuote = false;
            } else if (CharClasses.isLetterOrDigit(c)) {
                pos = readToken(pos, end);
                canOpenQuote = false;
            } else {
                masked[maskedLength++] = c;
                pos++;
                canOpenQuote = c == '=' || c == ':' || c == '(' || c == '[';
            }
        }
        return pos;
    }

    /** Reads a name or number, including inner separators such as dots, and returns its end. */
    private int readToken(int start, int end) {
        int pos = start;
        int digits = 0;
        while (pos < end && (CharClasses.isLetterOrDigit(source[pos]) || isInnerSeparator(pos, end))) {
            digits += CharClasses.isDigit(source[pos]) ? 1 : 0;
            pos++;
        }
        // A word that starts with a letter and has one digit, such as utf8 or http2, is a name and is not masked.
        if (CharClasses.isDigit(source[start]) || digits > 1) {
            appendWildcard();
        } else {
            System.arraycopy(source, start, masked, maskedLength, pos - start);
            maskedLength += pos - start;
        }
        return pos;
    }

    private boolean isInnerSeparator(int pos, int end) {
        if (pos + 1 >= end || !CharClasses.isLetterOrDigit(source[pos + 1])) {
            return false;
        }
        return switch (source[pos]) {
            case '.', '-', '_', '+' -> true;
            case ':', ',' -> CharClasses.isDigit(source[pos - 1]) && CharClasses.isDigit(source[pos + 1]);
            default -> false;
        };
    }

    private void appendWildcard() {
        WILDCARD.getChars(0, WILDCARD.length(), masked, maskedLength);
        maskedLength += WILDCARD.length();
    }

    /** Returns the FNV-1a hash of the masked message. */
    long hash() {
        long hash = FNV_OFFSET;
        for (int i = 0; i < maskedLength; i++) {
            hash = (hash ^ masked[i]) * FNV_PRIME;
        }
        return hash;
    }

    /** Returns the masked words. */
    String[] maskedWords() {
        return wordCount == 0 ? new String[0] : new String(masked, 0, maskedLength).split(" ", -1);
    }

    /** Returns an unmasked word. Its spaces become non-breaking, so that it stays one word in a pattern. */
    String unmaskedWord(int position) {
        return text.substring(wordStarts[position], wordEnds[position]).replace(' ', '\u00A0');
    }
}
