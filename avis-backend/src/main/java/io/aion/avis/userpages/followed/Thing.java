package io.aion.avis.userpages.followed;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The item that a tile or row represents, such as a machine. It is identified by one value of a field.
 *
 * @param name the value as text, so that the number 7 and the string "7" are the same item
 * @param json the value with its original type, which the item's controls send
 */
public record Thing(String name, String json) {

    private static final int MAX_NAME_LENGTH = 200;

    /** Creates an item from a scalar of 1 to 200 characters. Returns empty for any other value. */
    public static Optional<Thing> of(JsonNode value) {
        if (!value.isValueNode() || value.isNull()) {
            return Optional.empty();
        }
        // Strip a zero fraction, so that 7.0 and 7 are the same item.
        String name = value.isNumber() ? value.asString().replaceFirst("\\.0+$", "") : value.asString();
        return name.isEmpty() || name.length() > MAX_NAME_LENGTH
                ? Optional.empty()
                : Optional.of(new Thing(name, value.toString()));
    }
}
