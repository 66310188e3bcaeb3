package io.aion.avis.userpages.followed;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes JSON text fit for UTF-8. */
public final class JsonText {

    /** A regular expression sees a whole pair as one code point, so this finds only the halves. */
    private static final Pattern HALF = Pattern.compile("\\p{Cs}");

    private JsonText() {}

    /** Escapes each half of a surrogate pair, as a cut emoji leaves it. UTF-8 can't hold one, but JSON can. */
    public static String escapeHalves(String json) {
        return HALF.matcher(json)
                .replaceAll(half -> Matcher.quoteReplacement(
                        "\\u" + Integer.toHexString(half.group().charAt(0))));
    }
}
