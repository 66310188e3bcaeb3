package io.aion.services.shape;

import java.util.List;

/**
 * The definition of a key that a YAML file such as services.yml may contain.
 *
 * @param name its exact name
 * @param shape the type of its value
 * @param defaultText a description of its default
 * @param meaning a one-sentence description
 * @param required whether it must be present
 * @param alsoCalled other names that users may try, such as those of other tools. AION does not accept them, but
 *     suggests this key instead
 */
public record Key(
        String name, Shape shape, String defaultText, String meaning, boolean required, List<String> alsoCalled) {

    public Key {
        alsoCalled = List.copyOf(alsoCalled);
    }

    /** Defines an optional key. */
    public static Key of(String name, Shape shape, String defaultText, String meaning, String... alsoCalled) {
        return new Key(name, shape, defaultText, meaning, false, List.of(alsoCalled));
    }

    /** Defines a required key. */
    public static Key required(String name, Shape shape, String meaning, String... alsoCalled) {
        return new Key(name, shape, "required", meaning, true, List.of(alsoCalled));
    }
}
