package io.aion.avis.userpages.followed;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What a tile or a row stands for: one value of a field.
 *
 * @param name the value as text. So 7 from a machine and "7" from a topic are one thing
 * @param json the value with its type, which the thing's controls send
 */
public record Thing(String name, String json) {

    private static final int MAX_NAME = 200;

    /** Empty for null, a list, an object, an empty text, and one of more than 200 characters. */
    public static Optional<Thing> of(JsonNode value) {
        if (!value.isValueNode() || value.isNull()) {
            return Optional.empty();
        }
        String name = value.isNumber() ? value.asString().replaceFirst("\\.0+$", "") : value.asString();
        return name.isEmpty() || name.length() > MAX_NAME
                ? Optional.empty()
                : Optional.of(new Thing(name, value.toString()));
    }
}
