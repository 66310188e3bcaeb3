package io.aion.ctl.json;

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
        write(json, "", "", out);
        return out.toString();
    }

    /** Writes a value whose first line begins with {@code firstPrefix}, and whose other lines begin with the indent. */
    private static void write(Json json, String firstPrefix, String indent, StringBuilder out) {
        if (isScalar(json)) {
            out.append(firstPrefix).append(formatScalar(json)).append('\n');
        }
        String prefix = firstPrefix;
        for (Map.Entry<String, Json> field : json.fields().entrySet()) {
            Json value = field.getValue();
            // A list is not indented below its key.
            String inner = value instanceof Json.Arr ? indent : indent + "  ";
            write(value, prefix + quoteIfNeeded(field.getKey()) + (isScalar(value) ? ": " : ":\n" + inner), inner, out);
            prefix = indent;
        }
        for (Json item : json.items()) {
            write(item, prefix + (item.items().isEmpty() ? "- " : "-\n" + indent + "  "), indent + "  ", out);
            prefix = indent;
        }
    }

    private static boolean isScalar(Json json) {
        return json.fields().isEmpty() && json.items().isEmpty();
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
