package io.aion.text;

import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A validation rule for a text.
 *
 * @param pattern the pattern for the whole text; it must also be valid in ECMAScript, because the JSON Schema uses it
 * @param maxLength the maximum length in characters
 * @param description a description that completes "is not ..."
 * @param example a valid example, or empty
 * @param reasonFinder returns a more specific reason why a text does not match, or an empty string if it knows none
 */
public record TextRule(
        Pattern pattern, int maxLength, String description, String example, Function<String, String> reasonFinder) {

    /** Creates a rule without specific reasons. */
    public static TextRule of(String regex, int maxLength, String description, String example) {
        return new TextRule(Pattern.compile(regex), maxLength, description, example, text -> "");
    }

    /** Returns a copy that gives specific reasons. */
    public TextRule withReason(Function<String, String> newReasonFinder) {
        return new TextRule(pattern, maxLength, description, example, newReasonFinder);
    }

    /** Returns why the text is invalid, or an empty string if it is valid. */
    public String problem(String text) {
        if (text.length() > maxLength) {
            return "has " + text.length() + " characters; at most " + maxLength + " are allowed";
        }
        if (pattern.matcher(text).matches()) {
            return "";
        }
        String detail = reasonFinder.apply(text);
        return detail.isEmpty() ? "is not " + description : detail;
    }
}
