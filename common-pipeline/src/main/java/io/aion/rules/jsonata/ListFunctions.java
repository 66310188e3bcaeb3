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
    private static final int MAX_COMPARED_VALUES = 1_000_000;

    private ListFunctions() {}

    /**
     * Implements {@code $sort}. The optional comparator returns whether its first argument belongs after its second.
     */
    public static @Nullable List<Object> sort(@Nullable List<Object> list, @Nullable Object comparator)
            throws Throwable {
        return list == null ? null : mergeSort(list, comparator);
    }

    /** Implements {@code $distinct}. */
    public static @Nullable Object distinct(@Nullable Object value) {
        if (!(value instanceof List<?> list)) {
            return value;
        }
        Set<Object> seen = new HashSet<>();
        List<Object> unique = Utils.isSequence(list) ? Utils.createSequence() : new ArrayList<>();
        list.stream().filter(element -> seen.add(normalize(element))).forEach(unique::add);
        return unique;
    }

    /** Normalizes a value, so that {@code equals} matches JSONata's equality. */
    static Object normalize(@Nullable Object value) {
        return normalize(value, new int[1]);
    }

    /** Normalizes a value, and counts the nested values in the one-element array {@code count}. */
    private static Object normalize(@Nullable Object value, int[] count) {
        if (++count[0] > MAX_COMPARED_VALUES) {
            throw new UncomputableException(
                    "the expression compares more than " + MAX_COMPARED_VALUES + " values at once");
        }
        return switch (value) {
            case null -> Jsonata.NULL_VALUE;
            case Number number -> toDecimal(number).stripTrailingZeros();
            case List<?> list ->
                list.stream().map(element -> normalize(element, count)).toList();
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, field -> normalize(field.getValue(), count)));
            default -> value;
        };
    }

    /** Compares two numbers or two strings. Returns empty for any other pair. */
    static OptionalInt compare(Object first, Object second) {
        if (first instanceof Number a && second instanceof Number b) {
            return OptionalInt.of(toDecimal(a).compareTo(toDecimal(b)));
        }
        return first instanceof String a && second instanceof String b
                ? OptionalInt.of(a.compareTo(b))
                : OptionalInt.empty();
    }

    private static BigDecimal toDecimal(Number number) {
        return new BigDecimal(number.toString());
    }

    /** Sorts stably. Java's sort can't be used, because a JSONata comparator does not report equal elements. */
    private static List<Object> mergeSort(List<Object> list, @Nullable Object comparator) throws Throwable {
        if (list.size() <= 1) {
            return list;
        }
        List<Object> front = mergeSort(list.subList(0, list.size() / 2), comparator);
        List<Object> back = mergeSort(list.subList(list.size() / 2, list.size()), comparator);
        List<Object> merged = new ArrayList<>(list.size());
        int backIndex = 0;
        for (Object element : front) {
            while (backIndex < back.size() && isAfter(element, back.get(backIndex), comparator)) {
                merged.add(back.get(backIndex++));
            }
            merged.add(element);
        }
        merged.addAll(back.subList(backIndex, back.size()));
        return merged;
    }

    private static boolean isAfter(Object first, Object second, @Nullable Object comparator) throws Throwable {
        return comparator == null
                ? compare(first, second)
                                .orElseThrow(
                                        () -> new UncomputableException(
                                                "$sort needs a list of only numbers or only texts, or else a comparison function"))
                        > 0
                : Jsonata.boolize(Functions.funcApply(comparator, Arrays.asList(first, second)));
    }
}
