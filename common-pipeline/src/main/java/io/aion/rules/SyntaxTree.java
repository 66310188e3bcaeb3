package io.aion.rules;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the syntax tree of a JSONata expression. The library hands its nodes to callbacks, but keeps their fields
 * package-private. ExpressionTest fails if a new version renames one.
 */
final class SyntaxTree {

    private static final Map<String, Field> FIELDS = Arrays.stream(Symbol.class.getDeclaredFields())
            .filter(field -> !field.isSynthetic() && field.trySetAccessible())
            .collect(Collectors.toUnmodifiableMap(Field::getName, field -> field));

    private SyntaxTree() {}

    /** All nodes of an expression. */
    static Set<Symbol> nodes(Jsonata expression) {
        try {
            Field root = Jsonata.class.getDeclaredField("ast");
            root.setAccessible(true);
            return below(root.get(expression));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of JSONata has another syntax tree", e);
        }
    }

    /** A node and all nodes below it, compared by identity. */
    static Set<Symbol> below(@Nullable Object node) {
        Set<Symbol> found = Collections.newSetFromMap(new IdentityHashMap<>());
        collect(node, found);
        return found;
    }

    /** Such as {@code path}, {@code name}, {@code binary} or {@code variable}. */
    static String type(Symbol node) {
        return String.valueOf(read(node, "type"));
    }

    /** The name of a field or variable, or the sign of an operator. */
    static String value(Symbol node) {
        return String.valueOf(read(node, "value"));
    }

    /** Where its token ends, in characters from 1. */
    static int position(Symbol node) {
        return read(node, "position") instanceof Integer position ? position : 0;
    }

    /** The name of the function that a node calls, without the dollar sign; empty if it calls none by name. */
    static String called(Symbol node) {
        return read(node, "procedure") instanceof Symbol name && type(name).equals("variable") ? value(name) : "";
    }

    /** The names of a path up to one of its steps, such as {@code sensor.load}. */
    static String pathTo(Symbol path, Symbol step) {
        if (!(read(path, "steps") instanceof List<?> steps) || !steps.contains(step)) {
            return value(step);
        }
        return steps.subList(0, steps.indexOf(step) + 1).stream()
                .map(Symbol.class::cast)
                .filter(one -> type(one).equals("name"))
                .map(SyntaxTree::value)
                .collect(Collectors.joining("."));
    }

    private static void collect(@Nullable Object value, Set<Symbol> found) {
        switch (value) {
            case Symbol node when found.add(node) -> FIELDS.keySet().forEach(name -> collect(read(node, name), found));
            case List<?> list -> list.forEach(element -> collect(element, found));
            case Object[] array -> collect(Arrays.asList(array), found);
            case null, default -> {}
        }
    }

    private static @Nullable Object read(Symbol node, String name) {
        try {
            return Objects.requireNonNull(FIELDS.get(name), name).get(node);
        } catch (IllegalAccessException e) {
            throw new LinkageError("the syntax tree of JSONata can't be read", e);
        }
    }
}
