package io.aion.avis.logs.lines;

import java.text.Normalizer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Converts a log line to the text that a reader sees. The store keeps the raw text. */
public final class VisibleText {

    private static final char ESCAPE = '\u001B';
    /** Text needs no normalization if all its characters are below this one. */
    private static final char FIRST_COMBINING_MARK = '\u0300';

    /**
     * Matches ECMA-48 escapes: control sequences (colours), OSC commands (links), and short ones as from {@code tput
     * sgr0}.
     */
    private static final Pattern ESCAPE_SEQUENCE =
            Pattern.compile("\\e(?:\\[[0-?]*+[ -/]*+[@-~]|][^\\a\\e]*+(?:\\a|\\e\\\\)|[ -/]*+[0-~])");

    private VisibleText() {}

    /** Removes colours and other terminal escape sequences. */
    public static String withoutColours(String text) {
        return text.indexOf(ESCAPE) < 0 ? text : ESCAPE_SEQUENCE.matcher(text).replaceAll("");
    }

    /**
     * Removes escape sequences, and normalizes to NFC so that typed text matches. For example, macOS writes {@code ü}
     * in a file name as two characters.
     */
    public static String of(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == ESCAPE || text.charAt(i) >= FIRST_COMBINING_MARK) {
                return Normalizer.normalize(withoutColours(text), Normalizer.Form.NFC);
            }
        }
        return text;
    }

    /** Returns whether the condition holds for the raw text or for the visible text. */
    public static boolean matchesRawOrVisible(String text, Predicate<String> condition) {
        if (condition.test(text)) {
            return true;
        }
        String visible = of(text);
        return !visible.equals(text) && condition.test(visible);
    }
}
