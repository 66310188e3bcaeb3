package io.aion.services.shape;

import io.aion.services.At;
import io.aion.services.Ordered;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What was read of the file and has the right shape, with its places. What has not was reported and is left out. */
public sealed interface Item {

    /** Where it begins. */
    At at();

    /** A text, a whole number ({@link Long}) or a {@link Boolean}. The number of a {@link Shape.Scalar} is a {@code BigDecimal}. */
    record Leaf(Object value, At at) implements Item {}

    /** A list. */
    record Items(List<Item> items, At at) implements Item {
        public Items {
            items = List.copyOf(items);
        }
    }

    /**
     * Keys and values, in the order of the file.
     *
     * @param fields what is right
     * @param bad keys that are there but wrong, at whatever depth below them
     * @param empty keys without a value, and where they stand. Their defaults count, which may not be what somebody was about to write
     */
    record Fields(Map<String, Field> fields, Set<String> bad, Map<String, At> empty, At at) implements Item {
        public Fields {
            fields = Ordered.copy(fields);
            bad = Set.copyOf(bad);
            empty = Ordered.copy(empty);
        }

        public Fields(Map<String, Field> fields, Set<String> bad, At at) {
            this(fields, bad, Map.of(), at);
        }
    }

    /** One key with its value. */
    record Field(At keyAt, Item value) {}
}
