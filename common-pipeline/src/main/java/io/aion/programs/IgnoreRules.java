package io.aion.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The patterns of a {@code .dockerignore}, so that files excluded from a microservice's image are not sent to other
 * devices either. As in Docker, a pattern is relative to the folder and also matches everything below it, and the last
 * match wins.
 */
final class IgnoreRules {

    /** Matches one glob element: a double star, a character class, or a single character that may be escaped. */
    private static final Pattern TOKEN = Pattern.compile("\\*\\*/?|\\[\\^?[\\w.-]+]|\\\\?.");

    /** A pattern, with whether it excludes the matching paths. A negated pattern includes them again. */
    private record IgnorePattern(Pattern regex, boolean ignores) {}

    private final List<IgnorePattern> patterns = new ArrayList<>();

    /**
     * Parses the content of a {@code .dockerignore}.
     *
     * @throws IllegalArgumentException for an invalid range such as {@code [z-a]}
     */
    IgnoreRules(String text) {
        for (String line : text.replace("\uFEFF", "").lines().toList()) {
            boolean isNegated = line.strip().startsWith("!");
            // Remove the "!", any leading "./" or "/", and any trailing "/".
            String pattern = line.strip().substring(isNegated ? 1 : 0).strip().replaceAll("^(\\.?/)+|/+$", "");
            if (!pattern.isEmpty() && !line.startsWith("#")) {
                String regex = TOKEN.matcher(pattern).replaceAll(token -> Matcher.quoteReplacement(toRegex(token)));
                patterns.add(new IgnorePattern(Pattern.compile(regex + "(/.*)?"), !isNegated));
            }
        }
    }

    boolean ignores(String path) {
        // The last matching pattern decides.
        return patterns.reversed().stream()
                .filter(pattern -> pattern.regex().matcher(path).matches())
                .findFirst()
                .filter(IgnorePattern::ignores)
                .isPresent();
    }

    /** Returns whether there are negated patterns, so that an ignored folder may contain included files. */
    boolean hasNegations() {
        return patterns.stream().anyMatch(pattern -> !pattern.ignores());
    }

    private static String toRegex(MatchResult match) {
        String token = match.group();
        return switch (token) {
            case "**/" -> "(.*/)?";
            case "**" -> ".*";
            case "*" -> "[^/]*";
            case "?" -> "[^/]";
            // Keep a character class as it is. Quote any other character, without its escaping backslash.
            default ->
                token.length() > 1 && token.startsWith("[")
                        ? token
                        : Pattern.quote(token.replaceFirst("^\\\\(?=.)", ""));
        };
    }
}
