package io.aion.replicator.store;

import java.util.regex.Pattern;

/** Sanitizes strings so that the database accepts them. */
final class StorableText {

    private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

    private StorableText() {}

    /** Replaces each unpaired surrogate with U+FFFD, because UTF-8 can't encode it. */
    static String sanitize(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return LONE_SURROGATE.matcher(text).replaceAll("\uFFFD");
            }
        }
        return text;
    }
}
