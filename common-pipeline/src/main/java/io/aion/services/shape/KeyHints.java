package io.aion.services.shape;

import io.aion.services.shape.Shape.Group;
import java.util.Optional;

/**
 * Provides hints about unknown keys for one kind of file. The {@link Group} parameter defines the mapping in which the
 * key was found.
 */
public interface KeyHints {

    /** Provides no hints. */
    KeyHints NONE = new KeyHints() {};

    /** Returns how to achieve what an unknown key seems to ask for, or empty if the key can safely be ignored. */
    default Optional<String> advice(String key, Group group) {
        return Optional.empty();
    }

    /** Returns a hint if the key belongs elsewhere in the file. {@code isMapping} says whether its value is a mapping. */
    default Optional<String> placementHint(String key, boolean isMapping, Group group) {
        return Optional.empty();
    }
}
