package io.aion.rules.jsonata;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Presents a JSON object to the JSONata library. Values must be converted for the library ({@link JsonataCorrections#toLibraryValue}),
 * and this view converts only the fields that an expression reads.
 */
final class InputView extends AbstractMap<Object, Object> {

    private final Map<?, ?> source;
    private final Map<Object, Object> converted = new HashMap<>();

    InputView(Map<?, ?> source) {
        this.source = source;
    }

    @Override
    public @Nullable Object get(Object key) {
        // A watched value is not cached, because its listener must see each read.
        if (source.get(key) instanceof Supplier<?> watched) {
            return JsonataCorrections.toLibraryValue(watched);
        }
        return containsKey(key)
                ? converted.computeIfAbsent(key, _ -> JsonataCorrections.toLibraryValue(source.get(key)))
                : null;
    }

    @Override
    public boolean containsKey(Object key) {
        return source.containsKey(key);
    }

    @Override
    public int size() {
        return source.size();
    }

    @Override
    public Set<Entry<Object, Object>> entrySet() {
        Map<Object, Object> all = LinkedHashMap.newLinkedHashMap(size());
        source.forEach((key, value) ->
                all.put(key, converted.computeIfAbsent(key, _ -> JsonataCorrections.toLibraryValue(value))));
        return all.entrySet();
    }
}
