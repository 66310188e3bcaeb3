package io.aion.broker.named;

import io.aion.broker.topology.Policy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Converts between queue names and a policy pattern. The pattern is AION's only record of the queues that it manages.
 */
final class QueueNamePattern {

    private static final String PREFIX = "^(";
    private static final String SUFFIX = ")$";

    private QueueNamePattern() {}

    /** Returns a regular expression that matches exactly the given names. */
    static String of(Collection<String> names) {
        return new TreeSet<>(names).stream().map(Policy::escapeRegex).collect(Collectors.joining("|", PREFIX, SUFFIX));
    }

    /** Returns the names in a pattern from {@link #of}, or an empty set for any other pattern. */
    static SortedSet<String> parse(String pattern) {
        SortedSet<String> names = new TreeSet<>();
        if (!pattern.startsWith(PREFIX) || !pattern.endsWith(SUFFIX) || pattern.equals(PREFIX + SUFFIX)) {
            return names;
        }
        names.addAll(split(pattern.substring(PREFIX.length(), pattern.length() - SUFFIX.length())));
        // Accept the names only if they yield the same pattern again.
        return of(names).equals(pattern) ? names : new TreeSet<>();
    }

    /** Splits at each unescaped {@code |}, and removes the backslashes that escape characters. */
    private static List<String> split(String alternatives) {
        List<String> names = new ArrayList<>();
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < alternatives.length(); i++) {
            char c = alternatives.charAt(i);
            if (c == '|') {
                names.add(name.toString());
                name.setLength(0);
            } else if (c == '\\' && i + 1 < alternatives.length()) {
                i++;
                name.append(alternatives.charAt(i));
            } else {
                name.append(c);
            }
        }
        names.add(name.toString());
        return names;
    }
}
