package io.aion.status.board;

import java.util.LinkedHashMap;
import java.util.Map;

/** A bounded map that evicts its oldest entry when it is full. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {

    private final int maxEntries;

    /** Creates a map that holds at most {@code maxEntries} entries. */
    public BoundedMap(int maxEntries) {
        this.maxEntries = maxEntries;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > maxEntries;
    }
}
