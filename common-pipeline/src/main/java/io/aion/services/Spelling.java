package io.aion.services;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Suggests corrections for misspelled words. */
public final class Spelling {

    private Spelling() {}

    /**
     * Returns the most similar word, or empty if none is close. A word is close if it differs in at most a third of its
     * letters, or in one letter if it is short.
     */
    public static Optional<String> nearest(String text, Collection<String> words) {
        return words.stream()
                .filter(word -> isNear(text, word, Math.max(1, Math.min(text.length(), word.length()) / 3)))
                .min(Comparator.comparingInt(word -> distance(normalize(text), normalize(word))));
    }

    /** Returns a hint that suggests the {@link #nearest} word, or {@code fallback} if there is none. */
    public static String hint(String text, Collection<String> words, String fallback) {
        return nearest(text, words).map(word -> "did you mean " + word + "?").orElse(fallback);
    }

    /**
     * Returns whether the text is almost certainly a typo for the word. It allows two edits from six letters on, one
     * edit from three letters on, and none in shorter words.
     */
    public static boolean isTypoOf(String text, String word) {
        int length = Math.min(text.length(), word.length());
        return isNear(text, word, length >= 6 ? 2 : length >= 3 ? 1 : 0);
    }

    /** Returns a suffix such as {@code " (did you mean scale?)"}, or an empty string if no word is near. */
    public static String suggestion(String text, Collection<String> words) {
        return nearest(text, words).map(word -> " (did you mean " + word + "?)").orElse("");
    }

    private static boolean isNear(String text, String word, int maxEdits) {
        // A cheap length check comes first. It allows for two separators, which normalize() removes.
        return Math.abs(text.length() - word.length()) <= maxEdits + 2
                && distance(normalize(text), normalize(word)) <= maxEdits;
    }

    /** Removes differences in case and separators. */
    private static String normalize(String word) {
        StringBuilder normalized = new StringBuilder(word.length());
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (c != '-' && c != '_' && c != ' ' && c != '.') {
                normalized.append(Character.toLowerCase(c));
            }
        }
        return normalized.toString();
    }

    /**
     * Returns the restricted Damerau-Levenshtein distance, which counts insertions, deletions, substitutions and
     * transpositions.
     */
    static int distance(String a, String b) {
        // Only three rows of the distance matrix are needed at a time. Their arrays are reused in rotation.
        int[] twoRowsBack = new int[b.length() + 1];
        int[] previousRow = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            previousRow[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int substitutionCost = previousRow[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(substitutionCost, Math.min(previousRow[j], row[j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    row[j] = Math.min(row[j], twoRowsBack[j - 2] + 1);
                }
            }
            int[] reusableRow = twoRowsBack;
            twoRowsBack = previousRow;
            previousRow = row;
            row = reusableRow;
        }
        return previousRow[b.length()];
    }
}
