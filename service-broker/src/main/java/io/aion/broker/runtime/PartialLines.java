package io.aion.broker.runtime;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines how much of an incomplete line can be shown without revealing part of a secret. */
public final class PartialLines {

    /**
     * Matches the start of a URL ({@code amqp://}) or a query parameter ({@code ?token=}), which
     * {@link io.aion.services.Secrets#mask(String)} may mask once the word is complete.
     */
    private static final Pattern MASKABLE_START = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]{0,20}://|[?&;][^=&;]*=");

    private PartialLines() {}

    /**
     * Returns the length of the longest prefix that ends neither within a possible secret nor within a UTF-8 character.
     *
     * @param length the number of valid bytes
     */
    public static int safeLength(byte[] bytes, int length, List<String> secrets) {
        // Latin-1 maps each byte to one character, so text offsets equal byte offsets.
        String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
        int end = lengthOfWholeCharacters(bytes, length);
        for (String secret : secrets) {
            String latinSecret = new String(secret.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            // Cut before a suffix of the text that could be the start of this secret.
            for (int i = Math.max(0, length - latinSecret.length() + 1); i < end; i++) {
                if (latinSecret.startsWith(text.substring(i))) {
                    end = i;
                }
            }
        }
        return Math.min(end, lengthBeforeUrl(text));
    }

    /**
     * Returns where a URL or query parameter starts in the last word, or the length of the text if there is none.
     * Whether the URL contains a secret depends on the part of the word that is still missing.
     */
    private static int lengthBeforeUrl(String text) {
        int wordStart = text.length();
        while (wordStart > 0 && !Character.isWhitespace(text.charAt(wordStart - 1))) {
            wordStart--;
        }
        Matcher matcher = MASKABLE_START.matcher(text).region(wordStart, text.length());
        return matcher.find() ? matcher.start() : text.length();
    }

    /**
     * Returns the length without an incomplete last UTF-8 character. A byte of at least 0xC0, 0xE0 or 0xF0 starts a
     * character of 2, 3 or 4 bytes respectively. A byte below 0x80 is a whole character.
     */
    private static int lengthOfWholeCharacters(byte[] bytes, int length) {
        for (int i = length - 1; i >= Math.max(0, length - 3); i--) {
            int value = bytes[i] & 0xFF;
            if (value >= 0xC0) {
                int size = value >= 0xF0 ? 4 : value >= 0xE0 ? 3 : 2;
                return length - i < size ? i : length;
            }
            if (value < 0x80) {
                return length;
            }
        }
        return length;
    }
}
