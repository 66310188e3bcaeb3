package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Functions;
import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Utils;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replacements for JSONata's list functions. The library's versions distinguish 5 from 5.0, and its sort is not stable.
 * Null stands for undefined.
 */
public final class ListFunctions {

    /**
     * The maximum number of nested values in one operand. Lists that contain the same inner list repeatedly take little
     * memory, but can expand to billions of values.
     */
    private static final int MAX_COMPARED = 1_000_000;

    private ListFunctions() {}

    /**
     * Implements {@code $sort}. The optional comparator returns whether its first argument belongs after its second.
     */
    public static @Nullable List<Object> sort(@Nullable List<Object> list, @Nullable Object function) throws Throwable {
        return list == null ? null : mergeSort(list, function);
    }

    /** Implements {@code $distinct}. */
    public static @Nullable Object distinct(@Nullable Object value) {
        if (!(value instanceof List<?> list)) {
            return value;
        }
        Set<Object> seen = new HashSet<>();
        List<Object> unique = Utils.isSequence(list) ? Utils.createSequence() : new ArrayList<>();
        list.stream().filter(element -> seen.add(comparable(element))).forEach(unique::add);
        return unique;
    }

    /** Normalizes a value, so that {@code equals} matches JSONata's equality. */
    static Object comparable(@Nullable Object value) {
        return comparable(value, new int[1]);
    }

    /** Normalizes a value, and counts the nested values in the one-element array {@code count}. */
    private static Object comparable(@Nullable Object value, int[] count) {
        if (++count[0] > MAX_COMPARED) {
            throw new UncomputableException("more than " + MAX_COMPARED + " values are compared at once");
        }
        return switch (value) {
            case null -> Jsonata.NULL_VALUE;
            case Number number -> exact(number).stripTrailingZeros();
            case List<?> list ->
                list.stream().map(element -> comparable(element, count)).toList();
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, field -> comparable(field.getValue(), count)));
            default -> value;
        };
    }

    /** Compares two numbers or two strings. Returns empty for any other pair. */
    static OptionalInt order(Object one, Object other) {
        if (one instanceof Number a && other instanceof Number b) {
            return OptionalInt.of(exact(a).compareTo(exact(b)));
        }
        return one instanceof String a && other instanceof String b
                ? OptionalInt.of(a.compareTo(b))
                : OptionalInt.empty();
    }

    private static BigDecimal exact(Number number) {
        return new BigDecimal(number.toString());
    }

    /** Sorts stably. Java's sort can't be used, because a JSONata comparator does not report equal elements. */
    private static List<Object> mergeSort(List<Object> list, @Nullable Object function) throws Throwable {
        if (list.size() <= 1) {
            return list;
        }
        List<Object> front = mergeSort(list.subList(0, list.size() / 2), function);
        List<Object> back = mergeSort(list.subList(list.size() / 2, list.size()), function);
        List<Object> merged = new ArrayList<>(list.size());
        int taken = 0;
        for (Object element : front) {
            while (taken < back.size() && isAfter(element, back.get(taken), function)) {
                merged.add(back.get(taken++));
            }
            merged.add(element);
        }
        merged.addAll(back.subList(taken, back.size()));
        return merged;
    }

    private static boolean isAfter(Object one, Object other, @Nullable Object function) throws Throwable {
        return function == null
                ? order(one, other)
                                .orElseThrow(() -> new UncomputableException(
                                        "$sort needs only numbers, only texts, or a function that compares"))
                        > 0
                : Jsonata.boolize(Functions.funcApply(function, Arrays.asList(one, other)));
    }
}
