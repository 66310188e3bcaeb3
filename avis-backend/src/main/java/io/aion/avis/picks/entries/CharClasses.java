package io.aion.avis.picks.entries;

/** Classifies characters, with a fast path for ASCII because it runs for every character of every log line. */
public final class CharClasses {

    private static final int FIRST_NON_ASCII = 128;
    /** The bit that makes an ASCII letter lower case. */
    private static final int LOWER_CASE_BIT = 0x20;

    private CharClasses() {}

    /** Returns whether the character is an ASCII digit. */
    public static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Returns whether the character is a letter in any script. */
    public static boolean isLetter(char c) {
        int lower = c | LOWER_CASE_BIT;
        return (lower >= 'a' && lower <= 'z') || (c >= FIRST_NON_ASCII && Character.isLetter(c));
    }

    /** Returns whether the character is a letter or an ASCII digit. */
    public static boolean isLetterOrDigit(char c) {
        return isDigit(c) || isLetter(c);
    }
}
