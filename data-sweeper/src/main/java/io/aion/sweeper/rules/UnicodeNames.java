package io.aion.sweeper.rules;

import java.text.Normalizer;

/**
 * Normalizes file names for comparison. For example, macOS writes {@code ü} or {@code が} as a letter and a combining
 * mark, while other systems write one character.
 */
public final class UnicodeNames {

    private UnicodeNames() {}

    /**
     * Returns the name in Unicode's composed form (NFC). Use the result only for comparisons, because the file may not
     * exist under that spelling.
     */
    public static String composed(String name) {
        return isAscii(name) ? name : Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /** Returns whether the name is pure ASCII, and so needs no normalization. This is the fast path for most files. */
    public static boolean isAscii(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) >= 0x80) {
                return false;
            }
        }
        return true;
    }
}
