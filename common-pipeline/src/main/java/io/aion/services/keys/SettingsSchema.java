package io.aion.services.keys;

import io.aion.services.shape.Key;
import io.aion.services.shape.Shape;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.shape.TextRules;
import io.aion.text.TextRule;
import io.aion.text.TimeSpans;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One node of the {@code settings.json} of a ready-made (a built-in connector or rule). It supports the subset of JSON
 * Schema listed in {@code microservices/README.md}.
 *
 * @param keywords the node's JSON object
 */
public record SettingsSchema(Map<?, ?> keywords) {

    /**
     * Matches a text with a secret or variable. Such a text is expanded only at startup, so it is accepted here, and
     * the program validates the expanded text.
     */
    private static final String TEXT_WITH_VARIABLE = "[^\\u0000]*\\$(?:\\{secret:|\\()[^\\u0000]*";

    private static final Map<String, Integer> MILLIS_PER_UNIT = Map.of("ms", 1, "s", 1_000);
    private static final int MAX_ENTRIES = 500;
    private static final SettingsSchema EMPTY = new SettingsSchema(Map.of());

    /** Converts the node to a key of services.yml. If the value is a mapping, messages call it {@code title}. */
    Key toKey(String name, String title, boolean required) {
        String description = text("description", "");
        Shape shape = toShape(title);
        if (required) {
            return Key.required(name, shape, description);
        }
        Object defaultValue = keywords.get("default");
        return Key.of(
                name, shape, defaultValue == null ? "none" : toYaml(defaultValue, shape instanceof Text), description);
    }

    /** Returns the node under a keyword, or an empty node. */
    public SettingsSchema child(String keyword) {
        return keywords.get(keyword) instanceof Map<?, ?> node ? new SettingsSchema(node) : EMPTY;
    }

    /** Returns the child nodes by name, in order. */
    public Map<String, SettingsSchema> children() {
        Map<String, SettingsSchema> children = new LinkedHashMap<>();
        keywords.keySet().forEach(name -> children.put(name.toString(), child(name.toString())));
        return children;
    }

    /** Returns the list under a keyword as strings. */
    public List<String> texts(String keyword) {
        return list(keyword).stream().map(Object::toString).toList();
    }

    /** Returns the keys that the keyword {@code anyOf} lists as required. At least one of them must be present. */
    public List<String> anyOf() {
        return list("anyOf").stream()
                .flatMap(item -> new SettingsSchema((Map<?, ?>) item).texts("required").stream())
                .toList();
    }

    /** Returns the first example as one line of YAML, or an empty string. */
    public String example() {
        return list("examples").stream()
                .findFirst()
                .map(item -> toYaml(item, false))
                .orElse("");
    }

    /** Returns the integer under a keyword, or the fallback. */
    public int number(String keyword, int fallback) {
        return keywords.get(keyword) instanceof Number number ? number.intValue() : fallback;
    }

    private Shape toShape(String title) {
        if (keywords.containsKey("enum")) {
            return new Choice(texts("enum"));
        }
        if (texts("type").equals(List.of("object", "string"))) {
            return mapShape(title, textShape());
        }
        if (texts("type").equals(List.of("array", "string"))) {
            return new ListOf(child("items").toShape(title), number("maxItems", MAX_ENTRIES), example(), true);
        }
        if (texts("type").equals(List.of("string", "number", "boolean", "null"))) {
            // The argument 'true' makes the scalar nullable.
            return new Shape.Scalar(true);
        }
        return switch (text("type", "")) {
            case "string" -> textShape();
            case "boolean" -> new Bool();
            case "integer" ->
                new WholeNumber(
                        number("minimum", 0),
                        number("maximum", Integer.MAX_VALUE),
                        "",
                        MILLIS_PER_UNIT.getOrDefault(text("unit", ""), 0));
            case "array" -> new ListOf(child("items").toShape(title), number("maxItems", MAX_ENTRIES), example());
            case "object" -> keywords.containsKey("properties") ? groupShape(title) : mapShape(title, null);
            default -> throw new IllegalStateException("the schema of " + title + " has a type that AION can't read");
        };
    }

    private Text textShape() {
        return new Text(textRule("|" + TEXT_WITH_VARIABLE));
    }

    private MapOf mapShape(String title, @Nullable Text textAlternative) {
        return new MapOf(
                child("propertyNames").textRule(""),
                child("additionalProperties").toShape(title),
                MAX_ENTRIES,
                example(),
                textAlternative);
    }

    private Group groupShape(String title) {
        List<Key> keys = new ArrayList<>();
        child("properties")
                .children()
                .forEach((name, node) -> keys.add(node.toKey(
                        name, "'" + name + "' of " + title, texts("required").contains(name))));
        // Reject unknown keys. A misspelled 'password' or 'columns' would otherwise be noticed only on the remote
        // system.
        return new Group(title, keys, true);
    }

    /**
     * Returns the validation rule for a text value of this node.
     *
     * @param alternative a further regex alternative to accept, starting with {@code |}, or an empty string
     */
    public TextRule textRule(String alternative) {
        String pattern = text("pattern", "");
        if (keywords.containsKey("format")) {
            // A length of time. Its own pattern describes what the program gets; see ReadyMade#toJson.
            pattern = (pattern.isEmpty() ? TimeSpans.FORMAT : TimeSpans.POSITIVE_FORMAT)
                    .pattern()
                    .pattern();
        }
        return TextRule.of(
                pattern.isEmpty() ? "[^\\u0000]*" : pattern + alternative,
                number("maxLength", TextRules.ANY_TEXT.maxLength()),
                text("title", "a text"),
                example());
    }

    /** Returns the string under a keyword. */
    public String text(String keyword, String fallback) {
        return keywords.get(keyword) instanceof String text ? text : fallback;
    }

    private List<?> list(String keyword) {
        return keywords.get(keyword) instanceof List<?> list ? list : List.of();
    }

    /** Formats a value as one line of YAML. With {@code asCode}, a string is put in backticks for Markdown instead. */
    private static String toYaml(@Nullable Object value, boolean asCode) {
        return switch (value) {
            case Boolean bool -> bool ? "yes" : "no";
            case String text when asCode -> "`" + text + "`";
            case String text -> text.matches("[\\w/][\\w/.:@+#-]*") ? text : "\"" + text + "\"";
            case List<?> list ->
                list.stream().map(item -> toYaml(item, false)).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(item -> item.getKey() + ": " + toYaml(item.getValue(), false))
                        .collect(Collectors.joining(", ", "{", "}"));
            case null, default -> String.valueOf(value);
        };
    }
}
