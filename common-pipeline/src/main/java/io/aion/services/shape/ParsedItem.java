package io.aion.services.shape;

import io.aion.services.FilePosition;
import io.aion.services.OrderedMaps;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A parsed value that has the expected shape, with its position. Invalid values have been reported and are omitted. */
public sealed interface ParsedItem {

    /** Returns the position at which the value starts. */
    FilePosition position();

    /**
     * A scalar: a {@link String}, {@link Long} or {@link Boolean}. For a {@link Shape.Scalar}, the value may also be a
     * {@code BigDecimal} or {@code NullSetting.NULL}.
     */
    record Leaf(Object value, FilePosition position) implements ParsedItem {}

    /** A list. */
    record Items(List<ParsedItem> items, FilePosition position) implements ParsedItem {
        public Items {
            items = List.copyOf(items);
        }
    }

    /**
     * A mapping, in file order.
     *
     * @param fields the keys whose values could be parsed
     * @param invalidKeys the keys with an error anywhere in their value
     * @param emptyKeys the positions of keys without a value; their defaults apply, which the user may not intend
     */
    record Fields(
            Map<String, Field> fields,
            Set<String> invalidKeys,
            Map<String, FilePosition> emptyKeys,
            FilePosition position)
            implements ParsedItem {
        public Fields {
            fields = OrderedMaps.copy(fields);
            invalidKeys = Set.copyOf(invalidKeys);
            emptyKeys = OrderedMaps.copy(emptyKeys);
        }

        public Fields(Map<String, Field> fields, Set<String> invalidKeys, FilePosition position) {
            this(fields, invalidKeys, Map.of(), position);
        }
    }

    /** One key with its value. */
    record Field(FilePosition keyPosition, ParsedItem value) {}
}
