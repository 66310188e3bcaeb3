package io.aion.rules.sensors;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A kanban from the connector {@code plc} or from the program {@code orders}.
 *
 * @param brokenTag the tag that the connector can't read, or empty
 */
record Delivery(String sender, Map<String, Object> fields, String brokenTag) {

    static Delivery reading(Map<String, Object> tags) {
        return new Delivery("plc", tags, "");
    }

    static Delivery order(long number) {
        return new Delivery("orders", Map.of("order", number), "");
    }

    Delivery breaking(String tag) {
        return new Delivery(sender, fields, tag);
    }

    /** Returns this kanban with a working tag in place of the broken tag, if there is one. */
    Delivery repairedWith(long value) {
        if (!isBroken()) {
            return this;
        }
        Map<String, Object> repaired = new HashMap<>(fields);
        repaired.put(brokenTag, value);
        return reading(repaired);
    }

    boolean isReading() {
        return sender.equals("plc");
    }

    boolean isBroken() {
        return !brokenTag.isEmpty();
    }

    Map<String, @Nullable Object> metadata() {
        Map<String, @Nullable Object> metadata = new TreeMap<>(fields);
        if (isReading()) {
            Map<String, String> faults = isBroken() ? Map.of(brokenTag, "it is NaN") : Map.of();
            metadata.put("machine", new TreeMap<>(Map.of("source", sender, "faults", faults)));
        }
        if (isBroken()) {
            metadata.put(brokenTag, null);
        }
        return metadata;
    }

    @Override
    public String toString() {
        return sender + " " + metadata();
    }
}
