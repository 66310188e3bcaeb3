package io.aion.kanban;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A deeply immutable map. Its type tells {@link Kanban} that it needs no defensive copy. */
final class FrozenMap extends AbstractMap<String, @Nullable Object> {

    private final Map<String, @Nullable Object> values;
    private final @Nullable Record sourceRecord;

    /** Takes ownership of a map whose values are already immutable. */
    FrozenMap(Map<String, @Nullable Object> values) {
        this(values, null);
    }

    FrozenMap(Map<String, @Nullable Object> values, @Nullable Record sourceRecord) {
        this.values = Collections.unmodifiableMap(values);
        this.sourceRecord = sourceRecord;
    }

    /** Returns the record from which this map was created, or null. */
    @Nullable
    Record sourceRecord() {
        return sourceRecord;
    }

    @Override
    public Set<Map.Entry<String, @Nullable Object>> entrySet() {
        return values.entrySet();
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        return values.get(key);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return values.containsKey(key);
    }

    @Override
    public int size() {
        return values.size();
    }
}
