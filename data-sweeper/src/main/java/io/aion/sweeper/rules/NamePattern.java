package io.aion.sweeper.rules;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Matches file names, ignoring differences in Unicode normalization.
 *
 * @param text the pattern as displayed; empty to match every name
 * @param matcher tests a name that is in Unicode's composed form (NFC)
 */
public record NamePattern(String text, Predicate<String> matcher) {

    /** Matches every name. */
    public static final NamePattern ALL = new NamePattern("", name -> true);

    /** Parses a glob, in which {@code *} matches any characters and {@code ?} matches one. */
    public static NamePattern of(String text) {
        StringBuilder regex = new StringBuilder();
        UnicodeNames.composed(text)
                .codePoints()
                .forEach(c -> regex.append(
                        switch (c) {
                            case '*' -> ".*";
                            case '?' -> ".";
                            default -> Pattern.quote(Character.toString(c));
                        }));
        return new NamePattern(
                text, Pattern.compile(regex.toString(), Pattern.DOTALL).asMatchPredicate());
    }

    /**
     * Returns a pattern for names that contain a text and have one of the suffixes.
     *
     * @param text empty for any name
     * @param suffixes empty for any suffix
     */
    static NamePattern ofSuffixes(String text, List<String> suffixes) {
        String substring = UnicodeNames.composed(text);
        List<String> composedSuffixes =
                suffixes.stream().map(UnicodeNames::composed).toList();
        String glob = substring.isEmpty() ? "*" : "*" + substring + "*";
        return new NamePattern(
                composedSuffixes.isEmpty()
                        ? glob
                        : composedSuffixes.stream().map(suffix -> glob + suffix).collect(Collectors.joining(", ")),
                name -> name.contains(substring)
                        && (composedSuffixes.isEmpty()
                                || composedSuffixes.stream().anyMatch(name::endsWith)));
    }

    /**
     * Returns a pattern that matches the given names, and every name with one of the extensions.
     *
     * @param extensions with or without the dot, such as {@code jpg} or {@code tar.gz}
     */
    public static NamePattern ofNames(List<String> names, List<String> extensions) {
        Set<String> fileNames = names.stream()
                .map(name -> name.substring(name.lastIndexOf('/') + 1))
                .map(UnicodeNames::composed)
                .collect(Collectors.toSet());
        List<String> suffixes = extensions.stream()
                .map(extension -> extension.startsWith(".") ? extension : "." + extension)
                .map(UnicodeNames::composed)
                .distinct()
                .toList();
        return new NamePattern(
                names.size() + " names, " + extensions,
                name -> fileNames.contains(name) || suffixes.stream().anyMatch(name::endsWith));
    }

    /** Returns whether every name matches, so that callers can skip the test. */
    public boolean matchesAll() {
        return text.isEmpty() || text.equals("*");
    }

    /** Returns whether the file name matches. */
    public boolean matches(String name) {
        return matchesAll() || matcher.test(UnicodeNames.composed(name));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NamePattern pattern && pattern.text.equals(text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
