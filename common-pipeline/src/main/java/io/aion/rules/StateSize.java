package io.aion.rules;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the memory that a rule's state takes on the heap and, as JSON, in Redis. {@code StateSizeTest} compares both
 * with measurements. One thread updates the size, and any thread may read it.
 */
final class StateSize {

    /** The estimates for one entry. They are kept, because measuring a large entry costs more than updating it. */
    record EntrySize(long contentBytes, long heapBytes, long redisBytes) {}

    private volatile long heapBytes;
    private volatile long redisBytes;

    long heapBytes() {
        return heapBytes;
    }

    long redisBytes() {
        return redisBytes;
    }

    /** Measures an entry, whose content counts with the given size towards {@link RuleState#MAX_BYTES}. */
    static EntrySize measure(String name, StateEntry entry, long contentBytes) {
        long heap = 160 + onHeap(name) + onHeap(entry.value());
        return new EntrySize(contentBytes, heap, 250 + 2 * asJson(name) + asJson(entry.value()));
    }

    /** Adds an entry if {@code sign} is 1, and subtracts it if {@code sign} is -1. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // There is only one writer.
    void count(EntrySize entry, int sign) {
        heapBytes += sign * entry.heapBytes();
        redisBytes += sign * entry.redisBytes();
    }

    /** Leaves out the keys of maps, because the entries share most of those strings. */
    private static long onHeap(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> map -> 96 + 32L * map.size() + sum(map.values(), StateSize::onHeap);
            case List<?> list -> 48 + 4L * list.size() + sum(list, StateSize::onHeap);
            case String text -> 40 + Math.min(2L * text.length(), asJson(text));
            // The JVM shares small whole numbers.
            case Number number -> number instanceof Long whole && whole == whole.byteValue() ? 0 : 16;
            case null, default -> 0;
        };
    }

    private static long asJson(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> map -> 2 + sum(map.keySet(), StateSize::asJson) + sum(map.values(), StateSize::asJson);
            case List<?> list -> 2 + sum(list, StateSize::asJson);
            case String text -> 3 + text.getBytes(StandardCharsets.UTF_8).length;
            // The average length of the times, counts and measurements in a window.
            case null, default -> 9;
        };
    }

    private static long sum(Iterable<?> values, ToLongFunction<@Nullable Object> size) {
        long total = 0;
        for (Object value : values) {
            total += size.applyAsLong(value);
        }
        return total;
    }
}
