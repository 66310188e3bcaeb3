package io.aion.replicator.store;

import java.util.regex.Pattern;

/** Text as a database takes it. */
final class StorableText {

    private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

    private StorableText() {}

    /** The same, with each half of a surrogate pair that stands alone replaced: it has no UTF-8. */
    static String storable(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return LONE_SURROGATE.matcher(text).replaceAll("\uFFFD");
            }
        }
        return text;
    }
}
