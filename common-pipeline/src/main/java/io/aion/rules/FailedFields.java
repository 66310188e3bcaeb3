package io.aion.rules;

import io.aion.rules.jsonata.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a kanban that could not be computed because of an unreadable value. Such a field is null or, if it is a
 * list or an object, has null in place of the members that failed. Unlike a reader's null, it never counts as false.
 */
final class FailedFields {

    static final String MEMBER = "failed";
    /** The field that lists the paths for later rules. */
    static final String MARK = "machine." + MEMBER;

    private final Map<String, Object> reasonByPath = new TreeMap<>();

    /** Reads the mark of a kanban. A field that has got a value since then is no longer failed. */
    FailedFields(Map<String, @Nullable Object> metadata) {
        for (Object path : markOf(metadata)) {
            if (path instanceof String field && hasNull(metadata, field)) {
                add(field, BadValues.reasonOf(metadata, field));
            }
        }
    }

    static boolean isMarked(Map<String, @Nullable Object> metadata) {
        return !markOf(metadata).isEmpty();
    }

    private static List<?> markOf(Map<String, @Nullable Object> metadata) {
        return Metadata.asList(
                metadata.getOrDefault(MARK, MachineId.machineInfo(metadata).get(MEMBER)));
    }

    /** Returns the reason for each failed path. */
    Map<String, Object> reasons() {
        return reasonByPath;
    }

    Set<String> paths() {
        return reasonByPath.keySet();
    }

    /** Returns whether the field, a part of it or the object around it has failed. */
    boolean contains(String field) {
        return paths().stream().anyMatch(path -> Metadata.overlap(path, field));
    }

    /** Returns the failed paths of a field: its own, or those of its members. */
    List<String> within(String field) {
        return paths().stream()
                .filter(path -> Metadata.overlap(path, field))
                .map(path -> path.length() > field.length() ? path : field)
                .distinct()
                .toList();
    }

    boolean isReadBy(BadValues.Read read) {
        return read.isUnreadable() && contains(read.path());
    }

    void add(String field, @Nullable Object reason) {
        reasonByPath.put(field, Objects.requireNonNullElse(reason, "it could not be computed"));
    }

    /** Forgets the failures of a field and its parts, because the field gets a new value. */
    void remove(String field) {
        paths().removeIf(path -> (path + ".").startsWith(field + "."));
    }

    /** Returns the metadata with {@link Failure#FIELD} in place of each null that has failed. */
    Map<String, @Nullable Object> expose(Map<String, @Nullable Object> metadata) {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(metadata);
        paths().stream()
                .filter(path -> hasNull(metadata, path))
                .forEach(path -> Metadata.put(copy, path, exposed(Metadata.get(copy, path))));
        return copy;
    }

    /** Writes the mark into a map that the caller owns, if a failed field remains in the map. */
    void mark(Map<String, @Nullable Object> target) {
        List<String> paths =
                paths().stream().filter(path -> hasNull(target, path)).toList();
        if (paths.isEmpty()) {
            return;
        }
        if (target.getOrDefault("machine", Map.of()) instanceof Map) {
            Metadata.put(target, MARK, paths);
        } else {
            target.put(MARK, paths); // The field 'machine' is the user's own.
        }
    }

    private static boolean hasNull(Map<String, @Nullable Object> metadata, String path) {
        return Metadata.has(metadata, path) && BadValues.hasNull(Metadata.get(metadata, path));
    }

    private static Object exposed(@Nullable Object value) {
        return switch (value) {
            case null -> Failure.FIELD;
            case List<?> list -> list.stream().map(FailedFields::exposed).toList();
            case Map<?, ?> map -> {
                Map<Object, Object> copy = new LinkedHashMap<>();
                map.forEach((key, member) -> copy.put(key, exposed(member)));
                yield copy;
            }
            default -> value;
        };
    }
}
