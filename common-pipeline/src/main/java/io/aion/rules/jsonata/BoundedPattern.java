package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Jsonata.JFunction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression whose work counts against the limit of its {@link CallContext}. As in JSONata, it can also be
 * called as a function.
 */
final class BoundedPattern extends JFunction {

    private final Pattern pattern;

    BoundedPattern(Pattern pattern) {
        // "<x:o>" is the function's signature in JSONata's notation: it takes any value and returns an object.
        super(
                (_, arguments) ->
                        arguments.getFirst() instanceof String text ? nextMatch(countingMatcher(pattern, text)) : null,
                "<x:o>");
        this.pattern = pattern;
    }

    /**
     * Returns a matcher for the text.
     *
     * @param search a regular expression or a literal string
     */
    static Matcher matcherFor(@Nullable Object search, String text) {
        return switch (search) {
            case BoundedPattern bounded -> countingMatcher(bounded.pattern, text);
            case String literal -> Pattern.compile(literal, Pattern.LITERAL).matcher(text);
            case null, default ->
                throw new UncomputableException(
                        "the search pattern must be a text or a regular expression such as /a+/");
        };
    }

    /** Converts a match to the result format of {@code $match}. */
    static Map<String, Object> toMatchObject(MatchResult match) {
        List<@Nullable String> groups = new ArrayList<>();
        for (int i = 1; i <= match.groupCount(); i++) {
            groups.add(match.group(i));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("match", match.group());
        fields.put("index", match.start());
        fields.put("groups", groups);
        return fields;
    }

    /**
     * Returns the next match in JSONata's matcher format, or null if there is none. The result's function {@code next}
     * continues the search.
     */
    private static @Nullable Map<String, Object> nextMatch(Matcher matcher) {
        if (!matcher.find()) {
            return null;
        }
        Map<String, Object> fields = toMatchObject(matcher);
        fields.remove("index");
        fields.put("start", matcher.start());
        fields.put("end", matcher.end());
        fields.put("next", new JFunction((_, _) -> nextMatch(matcher), null));
        return fields;
    }

    private static Matcher countingMatcher(Pattern pattern, String text) {
        return pattern.matcher(new CountedText(text, CallContext.current()));
    }

    /** Counts character reads, which limits the backtracking of Java's otherwise uninterruptible matcher. */
    private record CountedText(String text, CallContext context) implements CharSequence {

        @Override
        public char charAt(int index) {
            context.countRead();
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
