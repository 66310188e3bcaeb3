package io.aion.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines of a {@code .dockerignore}, as Docker reads them: each pattern starts at the folder, also matches all below what it
 * names, and the last one that matches decides. What stays out of a microservice's image does not go to a worker either.
 */
final class IgnoreRules {

    private static final Pattern TOKEN = Pattern.compile("\\*\\*/?|\\[\\^?[\\w.-]+]|\\\\?.");

    private record Rule(Pattern paths, boolean ignores) {}

    private final List<Rule> rules = new ArrayList<>();

    /** @throws IllegalArgumentException for a range such as {@code [z-a]} */
    IgnoreRules(String text) {
        for (String line : text.replace("\uFEFF", "").lines().toList()) {
            boolean exception = line.strip().startsWith("!");
            String pattern = line.strip().substring(exception ? 1 : 0).strip().replaceAll("^(\\.?/)+|/+$", "");
            if (!pattern.isEmpty() && !line.startsWith("#")) {
                String regex = TOKEN.matcher(pattern).replaceAll(token -> Matcher.quoteReplacement(regex(token)));
                rules.add(new Rule(Pattern.compile(regex + "(/.*)?"), !exception));
            }
        }
    }

    boolean ignores(String path) {
        return rules.reversed().stream()
                .filter(rule -> rule.paths().matcher(path).matches())
                .findFirst()
                .filter(Rule::ignores)
                .isPresent();
    }

    /** Whether an ignored folder may hold files that are not. */
    boolean hasExceptions() {
        return rules.stream().anyMatch(rule -> !rule.ignores());
    }

    private static String regex(MatchResult match) {
        String token = match.group();
        return switch (token) {
            case "**/" -> "(.*/)?";
            case "**" -> ".*";
            case "*" -> "[^/]*";
            case "?" -> "[^/]";
            default ->
                token.length() > 1 && token.startsWith("[")
                        ? token
                        : Pattern.quote(token.replaceFirst("^\\\\(?=.)", ""));
        };
    }
}
