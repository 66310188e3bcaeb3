package io.aion.services.shape;

import java.util.List;

/**
 * The definition of a key that a YAML file such as services.yml may contain.
 *
 * @param name its exact name
 * @param shape the type of its value
 * @param defaultText a description of its default
 * @param description a one-sentence description
 * @param required whether it must be present
 * @param synonyms other names that users may try, such as those of other tools. AION does not accept them, but
 *     suggests this key instead
 */
public record Key(
        String name, Shape shape, String defaultText, String description, boolean required, List<String> synonyms) {

    public Key {
        synonyms = List.copyOf(synonyms);
    }

    /** Defines an optional key. */
    public static Key of(String name, Shape shape, String defaultText, String description, String... synonyms) {
        return new Key(name, shape, defaultText, description, false, List.of(synonyms));
    }

    /** Defines a required key. */
    public static Key required(String name, Shape shape, String description, String... synonyms) {
        return new Key(name, shape, "required", description, true, List.of(synonyms));
    }
}
