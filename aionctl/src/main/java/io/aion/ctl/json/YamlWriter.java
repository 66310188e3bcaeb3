package io.aion.ctl.json;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Serializes {@link Json} as YAML. Ambiguous strings get JSON quoting, which is also valid YAML. */
public final class YamlWriter {

    /**
     * Matches strings that are safe without quotes in both YAML 1.1 and 1.2, unless they also match {@link #KEYWORD}.
     */
    private static final Pattern PLAIN_SCALAR = Pattern.compile("[A-Za-z_/][A-Za-z0-9_./ -]*(?<! )");

    private static final Pattern KEYWORD = Pattern.compile("(?i)y|n|yes|no|on|off|true|false|null|inf|nan");

    private YamlWriter() {}

    /** Serializes a value, with a final line break. */
    public static String write(Json json) {
        StringBuilder out = new StringBuilder();
        switch (json) {
            case Json.Obj obj when !obj.fields().isEmpty() -> writeFields(obj.fields(), 0, out);
            case Json.Arr arr when !arr.values().isEmpty() -> writeItems(arr.values(), 0, out);
            default -> out.append(formatScalar(json)).append('\n');
        }
        return out.toString();
    }

    private static void writeFields(Map<String, Json> fields, int indent, StringBuilder out) {
        boolean isFirst = true;
        for (Map.Entry<String, Json> field : fields.entrySet()) {
            // In a list item, the first key follows the "- " and needs no indentation.
            out.append(isFirst && out.length() > 0 && out.charAt(out.length() - 1) == ' ' ? "" : " ".repeat(indent));
            isFirst = false;
            out.append(quoteIfNeeded(field.getKey())).append(':');
            switch (field.getValue()) {
                case Json.Obj obj
                when !obj.fields().isEmpty() -> {
                    out.append('\n');
                    writeFields(obj.fields(), indent + 2, out);
                }
                case Json.Arr arr
                when !arr.values().isEmpty() -> {
                    out.append('\n');
                    writeItems(arr.values(), indent, out);
                }
                default ->
                    out.append(' ').append(formatScalar(field.getValue())).append('\n');
            }
        }
    }

    private static void writeItems(List<Json> values, int indent, StringBuilder out) {
        for (Json value : values) {
            out.append(" ".repeat(indent)).append('-');
            switch (value) {
                case Json.Obj obj
                when !obj.fields().isEmpty() -> {
                    out.append(' ');
                    writeFields(obj.fields(), indent + 2, out);
                }
                case Json.Arr arr
                when !arr.values().isEmpty() -> {
                    out.append('\n');
                    writeItems(arr.values(), indent + 2, out);
                }
                default -> out.append(' ').append(formatScalar(value)).append('\n');
            }
        }
    }

    /** Formats a scalar, or an empty object or array. */
    private static String formatScalar(Json json) {
        return switch (json) {
            case Json.Text text -> quoteIfNeeded(text.value());
            case Json.Null none -> "null";
            default -> JsonWriter.compact(json);
        };
    }

    private static String quoteIfNeeded(String text) {
        boolean isPlain =
                PLAIN_SCALAR.matcher(text).matches() && !KEYWORD.matcher(text).matches();
        return isPlain ? text : JsonWriter.compact(new Json.Text(text));
    }
}
