package io.aion.services;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Creates immutable maps that keep their insertion order, so that the entries of services.yml are shown and started in
 * file order.
 */
public final class OrderedMaps {

    private OrderedMaps() {}

    public static <K, V> Map<K, V> copy(Map<K, V> map) {
        return Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }

    /** Creates a map from alternating keys and values. */
    public static Map<String, String> of(String... keysAndValues) {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return Collections.unmodifiableMap(map);
    }
}
