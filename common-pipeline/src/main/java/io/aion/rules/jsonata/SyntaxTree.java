package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser;
import com.dashjoin.jsonata.Parser.Symbol;
import java.lang.reflect.Field;
import java.util.ArrayList;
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
 * Reads and modifies the syntax tree of a JSONata expression by reflection, because the library's node fields are
 * package-private. ExpressionTest fails if a new version of the library renames one of these fields.
 */
public final class SyntaxTree {

    private static final Map<String, Field> FIELDS = Arrays.stream(Symbol.class.getDeclaredFields())
            .filter(field -> !field.isSynthetic() && field.trySetAccessible())
            .collect(Collectors.toUnmodifiableMap(Field::getName, field -> field));

    private SyntaxTree() {}

    /** Returns all nodes of an expression. */
    public static Set<Symbol> nodes(Jsonata expression) {
        return subtree(root(expression, null));
    }

    /** Returns the root node of an expression, after replacing it if a replacement is given. */
    public static Symbol root(Jsonata expression, @Nullable Symbol replacement) {
        try {
            Field root = Jsonata.class.getDeclaredField("ast");
            root.setAccessible(true);
            if (replacement != null) {
                root.set(expression, replacement);
            }
            return (Symbol) root.get(expression);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of JSONata has an unsupported syntax tree", e);
        }
    }

    /**
     * Returns a node and its descendants as an identity set. The argument may also be a list of nodes, or null for
     * none.
     */
    public static Set<Symbol> subtree(@Nullable Object node) {
        Set<Symbol> nodes = Collections.newSetFromMap(new IdentityHashMap<>());
        collect(node, nodes);
        return nodes;
    }

    /** Returns the node type, such as {@code path}, {@code name}, {@code binary} or {@code variable}. */
    public static String type(Symbol node) {
        return String.valueOf(readField(node, "type"));
    }

    /** Returns the name of a field or variable, or the symbol of an operator. */
    public static String value(Symbol node) {
        return String.valueOf(readField(node, "value"));
    }

    /** Returns the position of the last character of the node's token, from 1. */
    public static int position(Symbol node) {
        return readField(node, "position") instanceof Integer position ? position : 0;
    }

    /**
     * Returns the name of the called function without the dollar sign, or an empty string if the node is not a call by
     * name.
     */
    public static String calledName(Symbol node) {
        return readField(node, "procedure") instanceof Symbol name && type(name).equals("variable") ? value(name) : "";
    }

    /** Returns a path up to the given step, such as {@code sensor.load}. */
    public static String pathTo(Symbol path, Symbol step) {
        if (!(readField(path, "steps") instanceof List<?> steps) || !steps.contains(step)) {
            return value(step);
        }
        return steps.subList(0, steps.indexOf(step) + 1).stream()
                .map(Symbol.class::cast)
                .filter(node -> type(node).equals("name"))
                .map(SyntaxTree::value)
                .collect(Collectors.joining("."));
    }

    /** Returns a path of names and indexes, such as {@code rows[0].max}, or an empty string for any other node. */
    public static String fieldPath(Symbol node) {
        List<String> names = new ArrayList<>();
        for (Symbol step : children(node, "steps")) {
            List<Symbol> filters = children(step, "stages").stream()
                    .flatMap(stage -> children(stage, "expr").stream())
                    .toList();
            if (!type(step).equals("name")
                    || !filters.stream().allMatch(filter -> type(filter).equals("number"))) {
                return "";
            }
            names.add(value(step)
                    + filters.stream().map(filter -> "[" + value(filter) + "]").collect(Collectors.joining()));
        }
        return String.join(".", names);
    }

    /** Returns the names with which a path begins, such as {@code a.b} for {@code $.a.b[0].c}, or an empty string. */
    public static String leadingPath(Symbol node) {
        List<String> names = new ArrayList<>();
        for (Symbol step : children(node, "steps")) {
            if (type(step).equals("name")) {
                names.add(value(step));
            }
            boolean isRoot = type(step).equals("variable") && Set.of("", "$").contains(value(step));
            if (!(isRoot || type(step).equals("name"))
                    || !children(step, "stages").isEmpty()) {
                break;
            }
        }
        return String.join(".", names);
    }

    /** Returns the operator of a binary node, or an empty string for a node without a right operand. */
    public static String operator(Symbol node) {
        return readField(node, "rhs") == null ? "" : value(node);
    }

    /** Returns the child nodes in the given fields, such as {@code lhs} or {@code steps}. */
    public static List<Symbol> children(Symbol node, String... fieldNames) {
        List<Symbol> children = new ArrayList<>();
        for (String fieldName : fieldNames) {
            switch (readField(node, fieldName)) {
                case Symbol child -> children.add(child);
                case List<?> list -> list.forEach(child -> children.add((Symbol) child));
                case null, default -> {}
            }
        }
        return children;
    }

    /** Returns whether the node is {@code a ?: b} or {@code a ?? b}, which the parser expands to conditions. */
    static boolean isDefault(Symbol node) {
        // Both copies of a have the same position.
        return !Collections.disjoint(positions(node, "condition"), positions(node, "then"));
    }

    /** Returns the positions in the expression's text of all nodes in one branch of a node. */
    private static List<Integer> positions(Symbol node, String branch) {
        return subtree(readField(node, branch)).stream()
                .map(SyntaxTree::position)
                .filter(position -> position > 0)
                .toList();
    }

    /** Parses a node to insert. It has no position, so that {@link #isDefault} does not take two such nodes for copies. */
    static Symbol newNode(String text) {
        Symbol node = new Parser().parse(text);
        writeField(node, "position", 0);
        return node;
    }

    /** Turns a node into the call of a Java function. */
    static void makeCall(Symbol node, List<Symbol> arguments, Jsonata.JFunctionCallable function) {
        // Any literal node will do, because its value is replaced with the function.
        Symbol literal = newNode("true");
        writeField(literal, "value", new Jsonata.JFunction(function, null));
        writeField(node, "procedure", literal);
        writeField(node, "arguments", arguments);
        writeField(node, "type", "function");
    }

    static void writeField(Symbol node, String name, Object value) {
        try {
            Objects.requireNonNull(FIELDS.get(name), name).set(node, value);
        } catch (IllegalAccessException e) {
            throw new LinkageError("the syntax tree of JSONata can't be changed", e);
        }
    }

    private static void collect(@Nullable Object value, Set<Symbol> nodes) {
        switch (value) {
            case Symbol node
            when nodes.add(node) -> FIELDS.keySet().forEach(name -> collect(readField(node, name), nodes));
            case List<?> list -> list.forEach(element -> collect(element, nodes));
            case Object[] array -> collect(Arrays.asList(array), nodes);
            case null, default -> {}
        }
    }

    static @Nullable Object readField(Symbol node, String name) {
        try {
            return Objects.requireNonNull(FIELDS.get(name), name).get(node);
        } catch (IllegalAccessException e) {
            throw new LinkageError("the syntax tree of JSONata can't be read", e);
        }
    }
}
