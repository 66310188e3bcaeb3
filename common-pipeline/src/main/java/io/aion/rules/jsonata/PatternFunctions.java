package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Functions;
import com.dashjoin.jsonata.Utils;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replacements for JSONata's regular expression functions. They match through {@link BoundedPattern}, so that a slow
 * pattern can't block a rule. Null stands for undefined.
 */
public final class PatternFunctions {

    /** Matches {@code $0} to {@code $99} in a replacement, and {@code $$} for a literal dollar sign. */
    private static final Pattern GROUP_REFERENCE = Pattern.compile("\\$(\\$|0|[1-9][0-9]?)");

    /**
     * The maximum number of matches. This limit and {@link #MAX_RESULT_LENGTH} are checked while a result is being
     * built, because the evaluator's own limits apply only to finished results.
     */
    private static final int MAX_MATCHES = 250_000;

    private static final int MAX_RESULT_LENGTH = 8 << 20;

    private PatternFunctions() {}

    /** Implements {@code $contains}. */
    public static @Nullable Boolean contains(@Nullable String text, Object pattern) {
        return text == null ? null : BoundedPattern.matcherFor(pattern, text).find();
    }

    /** Implements {@code $match}. */
    public static @Nullable List<Object> match(@Nullable String text, Object pattern, @Nullable Number limit) {
        if (text == null) {
            return null;
        }
        List<Object> results = Utils.createSequence();
        findMatches(text, pattern, limit).forEach(match -> results.add(BoundedPattern.toMatchObject(match)));
        return results;
    }

    /** Implements {@code $split}. */
    public static @Nullable List<String> split(@Nullable String text, Object separator, @Nullable Number limit) {
        if (text == null || separator instanceof String) {
            return Functions.split(text, separator, limit);
        }
        List<String> parts = new ArrayList<>();
        int previousEnd = 0;
        for (MatchResult match : findMatches(text, separator, limit)) {
            parts.add(text.substring(previousEnd, match.start()));
            previousEnd = match.end();
        }
        if (limit == null || parts.size() < limit.longValue()) {
            parts.add(text.substring(previousEnd));
        }
        return parts;
    }

    /** Implements {@code $replace}. */
    public static @Nullable String replace(
            @Nullable String text, Object pattern, Object replacement, @Nullable Number limit) throws Throwable {
        if (text == null) {
            return null;
        }
        StringBuilder result = new StringBuilder();
        int previousEnd = 0;
        for (MatchResult match : findMatches(text, pattern, limit)) {
            result.append(text, previousEnd, match.start());
            if (replacement instanceof String template) {
                // A literal pattern has no groups, so its replacement is literal too.
                result.append(
                        pattern instanceof String
                                ? template
                                : GROUP_REFERENCE
                                        .matcher(template)
                                        .replaceAll(reference ->
                                                Matcher.quoteReplacement(resolveGroup(reference.group(1), match))));
            } else if (Functions.funcApply(replacement, List.of(BoundedPattern.toMatchObject(match)))
                    instanceof String computed) {
                result.append(computed);
            } else {
                throw new UncomputableException("the function in $replace must return a text");
            }
            if (result.length() > MAX_RESULT_LENGTH) {
                throw new UncomputableException(
                        "$replace would create a text longer than " + MAX_RESULT_LENGTH + " characters");
            }
            previousEnd = match.end();
        }
        return result.append(text, previousEnd, text.length()).toString();
    }

    /** Resolves a group reference. With fewer than 12 groups, {@code $12} means group 1 followed by "2". */
    private static String resolveGroup(String reference, MatchResult match) {
        if (reference.equals("$")) {
            return reference;
        }
        int groupNumber = Integer.parseInt(reference);
        if (groupNumber <= match.groupCount()) {
            return Objects.requireNonNullElse(match.group(groupNumber), "");
        }
        return groupNumber < 10 ? "" : resolveGroup(reference.substring(0, 1), match) + reference.substring(1);
    }

    private static List<MatchResult> findMatches(String text, Object pattern, @Nullable Number limit) {
        long max = limit == null ? Long.MAX_VALUE : limit.longValue();
        if (max < 0) {
            throw new UncomputableException("the 'limit' argument of $match, $split or $replace must not be negative");
        }
        List<MatchResult> matches = new ArrayList<>();
        Matcher matcher = BoundedPattern.matcherFor(pattern, text);
        // Stop once a match has reached the end of the text, where only an empty match could follow.
        while (matches.size() < max && (matches.isEmpty() || matcher.end() < text.length()) && matcher.find()) {
            if (!matches.isEmpty() && matcher.start() == matcher.end()) {
                throw new UncomputableException(
                        "a regular expression repeatedly matches the empty text; write + instead of *");
            }
            if (matches.size() == MAX_MATCHES) {
                throw new UncomputableException("a search pattern matches more than " + MAX_MATCHES + " times");
            }
            matches.add(matcher.toMatchResult());
        }
        return matches;
    }
}
