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
final class QueueNames {

    private static final String BEGIN = "^(";
    private static final String END = ")$";

    private QueueNames() {}

    /** Returns a regular expression that matches exactly the given names. */
    static String pattern(Collection<String> names) {
        return new TreeSet<>(names).stream().map(Policy::literal).collect(Collectors.joining("|", BEGIN, END));
    }

    /** Returns the names in a pattern from {@link #pattern}, or an empty set for any other pattern. */
    static SortedSet<String> names(String pattern) {
        SortedSet<String> names = new TreeSet<>();
        if (!pattern.startsWith(BEGIN) || !pattern.endsWith(END) || pattern.equals(BEGIN + END)) {
            return names;
        }
        names.addAll(split(pattern.substring(BEGIN.length(), pattern.length() - END.length())));
        // Accept the names only if they yield the same pattern again.
        return pattern(names).equals(pattern) ? names : new TreeSet<>();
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
