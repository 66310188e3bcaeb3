package io.aion.ctl.trial.recording;

import io.aion.ctl.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts between recording entries and CSV columns. A metadata column is named by its path, such as {@code bar.max}
 * or {@code rows.0.id}. A backslash escapes a dot within a field name. A backslash also marks a nested field name that
 * consists of digits, which would otherwise be read as a list index.
 *
 * <p>A recording holds the logged kanban of a time range. Each entry is one kanban as a JSON object, and becomes one
 * row.
 */
final class CsvColumns {

    /**
     * These columns are always written. "at" is the send time, "number" the instance number, and "key" the connection
     * key.
     */
    static final List<String> LEADING_COLUMNS = List.of("at", "service", "number", "key", "flow", "id");

    /**
     * These columns are written only if some kanban has a value for them. "entered" and "left" are the times at which
     * the handler started and returned.
     */
    static final List<String> TRAILING_COLUMNS = List.of(
            "toService", "toDevice", "dataPath", "fileList", "priorSuccess", "startAt", "finishAt", "entered", "left");

    private static final String METADATA = "metadata";
    private static final Pattern LIST_INDEX = Pattern.compile("\\d{1,9}");
    private static final Pattern NEEDS_ESCAPE = Pattern.compile("[\\\\.]");

    private CsvColumns() {}

    /**
     * Returns an entry's values by column name. A metadata field with a reserved name gets a prefix, as in
     * {@code metadata.id}.
     */
    static Map<String, Json> toColumns(Json entry) {
        Map<String, Json> values = new LinkedHashMap<>();
        // Omit a trailing column whose value is empty or false.
        Stream.concat(LEADING_COLUMNS.stream(), TRAILING_COLUMNS.stream())
                .filter(name ->
                        !List.of("", "[]", "false").contains(entry.text(name)) || LEADING_COLUMNS.contains(name))
                .forEach(name -> values.put(name, entry.at(name)));
        entry.at(METADATA).fields().forEach((name, value) -> {
            boolean isReserved = isEntryField(name) || name.equals(METADATA);
            flatten((isReserved ? METADATA + "." : "") + escape(name), value, values);
        });
        return values;
    }

    /** Parses a column name into a path within an entry. Field names are strings, and list indexes are integers. */
    static List<Object> parsePath(String column) {
        if (isEntryField(column)) {
            return List.of(column);
        }
        List<Object> path = new ArrayList<>(List.of(METADATA));
        String metadataPath = column.startsWith(METADATA + ".") ? column.substring(METADATA.length() + 1) : column;
        StringBuilder segment = new StringBuilder();
        boolean hasEscape = false;
        for (int i = 0; i <= metadataPath.length(); i++) {
            if (i == metadataPath.length() || metadataPath.charAt(i) == '.') {
                boolean isIndex = !hasEscape
                        && path.size() > 1
                        && LIST_INDEX.matcher(segment).matches();
                path.add(isIndex ? (Object) Integer.valueOf(segment.toString()) : segment.toString());
                segment.setLength(0);
                hasEscape = false;
            } else if (metadataPath.charAt(i) == '\\' && i + 1 < metadataPath.length()) {
                hasEscape = true;
                segment.append(metadataPath.charAt(++i));
            } else {
                segment.append(metadataPath.charAt(i));
            }
        }
        return path;
    }

    /**
     * Builds an entry from the values of a row.
     *
     * @param values the values by their {@link #parsePath}
     * @throws IllegalArgumentException if the paths conflict
     */
    static Json toEntry(Map<List<Object>, Json> values) {
        return buildSubtree(List.copyOf(values.entrySet()), 0);
    }

    /** Builds the subtree for values whose paths share their first {@code depth} segments. */
    private static Json buildSubtree(List<Map.Entry<List<Object>, Json>> values, int depth) {
        if (values.size() == 1 && values.getFirst().getKey().size() == depth) {
            return values.getFirst().getValue();
        }
        Map<String, List<Map.Entry<List<Object>, Json>>> byName = new LinkedHashMap<>();
        TreeMap<Integer, List<Map.Entry<List<Object>, Json>>> byIndex = new TreeMap<>();
        for (Map.Entry<List<Object>, Json> value : values) {
            if (value.getKey().size() == depth) {
                throw conflict(value.getKey(), depth, "has both a value and nested columns");
            } else if (value.getKey().get(depth) instanceof Integer index) {
                byIndex.computeIfAbsent(index, _ -> new ArrayList<>()).add(value);
            } else {
                byName.computeIfAbsent((String) value.getKey().get(depth), _ -> new ArrayList<>())
                        .add(value);
            }
        }
        if (byIndex.isEmpty()) {
            Map<String, Json> fields = new LinkedHashMap<>();
            byName.forEach((name, group) -> fields.put(name, buildSubtree(group, depth + 1)));
            return new Json.Obj(fields);
        }
        if (!byName.isEmpty() || byIndex.lastKey() != byIndex.size() - 1) {
            throw conflict(
                    values.getFirst().getKey(),
                    depth,
                    "is a list, so its columns must be numbered from 0 without a gap");
        }
        return new Json.Arr(byIndex.values().stream()
                .map(group -> buildSubtree(group, depth + 1))
                .toList());
    }

    private static IllegalArgumentException conflict(List<Object> path, int depth, String problem) {
        List<String> names =
                path.subList(0, depth).stream().map(String::valueOf).toList();
        return new IllegalArgumentException(String.join(".", names) + " " + problem);
    }

    private static void flatten(String column, Json value, Map<String, Json> values) {
        if (value.fields().isEmpty() && value.items().isEmpty()) {
            values.put(column, value);
        }
        value.fields()
                .forEach((name, inner) -> flatten(
                        column + (LIST_INDEX.matcher(name).matches() ? ".\\" : ".") + escape(name), inner, values));
        for (int i = 0; i < value.items().size(); i++) {
            flatten(column + "." + i, value.items().get(i), values);
        }
    }

    private static String escape(String name) {
        return NEEDS_ESCAPE.matcher(name).replaceAll("\\\\$0");
    }

    private static boolean isEntryField(String name) {
        return LEADING_COLUMNS.contains(name) || TRAILING_COLUMNS.contains(name);
    }
}
