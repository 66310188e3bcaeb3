package io.aion.rules.jsonata;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stands for a value that could not be computed, while {@link FailureLogic} evaluates an expression. */
public enum Failure {
    /** Comes from a failed field. A test for null and {@code ?:} handle it. */
    FIELD,
    /** Comes from an operation on an unreadable value, as in {@code raw * 2}. */
    OPERATION;

    /**
     * Returns the path of each failed member of an object, such as {@code .motor.heat}. Any other value that is or contains
     * a failure has the empty path.
     */
    public static List<String> partsOf(@Nullable Object value) {
        if (value instanceof Map<?, ?> map
                && map.keySet().stream().noneMatch(key -> key.toString().contains("."))) {
            return map.entrySet().stream()
                    .flatMap(member -> partsOf(member.getValue()).stream().map(part -> "." + member.getKey() + part))
                    .toList();
        }
        return in(value).isPresent() ? List.of("") : List.of();
    }

    /** Returns a failure that the value is or contains. */
    public static Optional<Failure> in(@Nullable Object value) {
        // Lists that contain the same inner list repeatedly can expand to billions of values.
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Iterable<?>> pending = new ArrayDeque<>(List.of(Collections.singleton(value)));
        while (!pending.isEmpty()) {
            for (Object member : pending.pop()) {
                switch (member) {
                    case Failure failure -> {
                        return Optional.of(failure);
                    }
                    case List<?> list when seen.add(list) -> pending.push(list);
                    case Map<?, ?> map when seen.add(map) -> pending.push(map.values());
                    case null, default -> {}
                }
            }
        }
        return Optional.empty();
    }
}
