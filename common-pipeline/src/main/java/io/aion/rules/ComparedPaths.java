package io.aion.rules;

import io.aion.rules.TopicLevel.Role;
import io.aion.rules.jsonata.FieldsRead;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The paths that an alarm's conditions compare.
 *
 * @param data the paths of {@code all} that are not an origin. In {@code mqtt.levels.door = 'open'}, the level is the
 *     reading itself. In {@code heat > 80 and mqtt.levels.press != 'rig'}, the level only selects among origins
 */
public record ComparedPaths(Set<String> all, Set<String> data) {

    private static final Set<String> ORIGIN_FIELDS = Set.of("mqtt", "camera", "machine");

    /** Analyzes the two conditions. Finds no path if one of them is invalid, and ignores an empty one. */
    public static ComparedPaths of(String when, String until) {
        try {
            Set<String> all = Stream.of(when, until)
                    .filter(text -> !text.isEmpty())
                    .flatMap(text -> FieldsRead.comparedPaths(text).stream())
                    .collect(Collectors.toSet());
            // $ and $$ stand for the whole kanban, as in $.heat.
            boolean readsMeasurement = all.contains("$")
                    || all.contains("$$")
                    || (!when.isEmpty()
                            && !ORIGIN_FIELDS.containsAll(
                                    FieldsRead.analyze(when).all()));
            return new ComparedPaths(
                    all,
                    all.stream()
                            .filter(path -> !(readsMeasurement && namesOrigin(path)))
                            .collect(Collectors.toSet()));
        } catch (RuntimeException | StackOverflowError e) {
            return new ComparedPaths(Set.of(), Set.of()); // The rule's own validation reports this error.
        }
    }

    private static boolean namesOrigin(String path) {
        return path.equals("camera")
                || (path.startsWith(TopicLevel.PATH_PREFIX)
                        && Role.of(path.substring(TopicLevel.PATH_PREFIX.length()), false) == Role.DEVICE);
    }
}
