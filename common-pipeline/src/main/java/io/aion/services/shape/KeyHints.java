package io.aion.services.shape;

import io.aion.services.shape.Shape.Group;
import java.util.Optional;

/** What one kind of file knows about keys that a group does not have. */
public interface KeyHints {

    /** Knows nothing. */
    KeyHints NONE = new KeyHints() {};

    /** How AION does what this unknown key seems to ask for; empty where it does no harm to pass over the key. */
    default Optional<String> advice(String written, Group group) {
        return Optional.empty();
    }

    /** Where else in the file the key belongs. {@code mapping} says whether its value has keys of its own. */
    default Optional<String> elsewhere(String written, boolean mapping, Group group) {
        return Optional.empty();
    }
}
