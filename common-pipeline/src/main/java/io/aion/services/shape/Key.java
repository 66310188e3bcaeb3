package io.aion.services.shape;

import java.util.List;

/**
 * A key of the file.
 *
 * @param name as it is spelt
 * @param shape what its value may be
 * @param defaultText what holds where it is not given, for people
 * @param meaning what it does, one sentence
 * @param required whether it must be given
 * @param alsoCalled what people write who know other tools; only ever a suggestion
 */
public record Key(
        String name, Shape shape, String defaultText, String meaning, boolean required, List<String> alsoCalled) {

    public Key {
        alsoCalled = List.copyOf(alsoCalled);
    }

    /** One that may be left out. */
    public static Key of(String name, Shape shape, String defaultText, String meaning, String... alsoCalled) {
        return new Key(name, shape, defaultText, meaning, false, List.of(alsoCalled));
    }

    /** One that must be there. */
    public static Key required(String name, Shape shape, String meaning, String... alsoCalled) {
        return new Key(name, shape, "required", meaning, true, List.of(alsoCalled));
    }
}
