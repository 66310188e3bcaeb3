package io.aion.rules;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the memory that a rule's state takes on the heap and, as JSON, in Redis. {@code StateSizeTest} compares both
 * with measurements. One thread updates the size, and any thread may read it.
 */
final class StateSize {

    /** The estimates for one entry. They are kept, because measuring a large entry costs more than updating it. */
    record EntrySize(long contentBytes, long heapBytes, long redisBytes) {}

    private record Measured(String name, StateEntry entry, EntrySize size) {}

    private @Nullable Measured last;
    private volatile long heapBytes;
    private volatile long redisBytes;

    long heapBytes() {
        return heapBytes;
    }

    long redisBytes() {
        return redisBytes;
    }

    /** Measures an entry. A step's entry is measured before and after it is accepted, so the last result is kept. */
    @SuppressWarnings("ReferenceEquality") // Comparing the contents would cost as much as measuring them.
    EntrySize measure(String name, StateEntry entry) {
        if (last != null && last.entry == entry && last.name.equals(name)) {
            return last.size;
        }
        Meter all = new Meter();
        Meter senders = new Meter();
        all.add(entry.value());
        senders.add(entry.value().get(RuleState.SENDERS_KEY));
        // The senders count only if they dwarf the values, so that a state that fit into an earlier release still fits.
        long content = Math.max(all.content - senders.content, all.content / 8);
        all.add(name);
        last = new Measured(name, entry, new EntrySize(content, 160 + all.heap, 250 + asJson(name) + all.json));
        return last.size;
    }

    /** Adds an entry if {@code sign} is 1, and subtracts it if {@code sign} is -1. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // There is only one writer.
    void count(EntrySize entry, int sign) {
        heapBytes += sign * entry.heapBytes();
        redisBytes += sign * entry.redisBytes();
    }

    private static long asJson(String text) {
        return 3 + text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Adds up the sizes of JSON values. {@code content} is the size by {@link Metadata#estimateSize}. */
    private static final class Meter implements BiConsumer<Object, @Nullable Object> {

        long content;
        long heap;
        long json;

        void add(@Nullable Object value) {
            if (value instanceof String text) {
                long bytes = asJson(text);
                content += text.length();
                heap += 40 + Math.min(2L * text.length(), bytes);
                json += bytes;
            } else if (value instanceof Map<?, ?> map) {
                // A running window's maps are smaller, but the state must also fit when it is loaded after a restart.
                heap += 96 + 32L * map.size();
                json += 2;
                map.forEach(this);
            } else if (value instanceof List<?> list) {
                content += Metadata.OVERHEAD_BYTES * list.size();
                heap += 48 + 4L * list.size();
                json += 2;
                list.forEach(this::add);
            } else {
                // The JVM shares small whole numbers.
                heap += value instanceof Number && !(value instanceof Long whole && whole == whole.byteValue())
                        ? 16
                        : 0;
                // The average length of the times, counts and measurements in a window.
                json += 9;
            }
        }

        /** Adds the entry of a map. Its key takes no heap, because the entries share most of those strings. */
        @Override
        public void accept(Object key, @Nullable Object value) {
            content += Metadata.OVERHEAD_BYTES + key.toString().length();
            json += asJson(key.toString());
            add(value);
        }
    }
}
