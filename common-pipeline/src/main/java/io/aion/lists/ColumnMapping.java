package io.aion.lists;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The setting {@code columns}, which maps AION's columns to those of a list. {@code readymade/list_columns.py} applies
 * the same rules in the connectors.
 *
 * @param columnByKey for each key, a header, a column number from 1, or an empty text to read no column
 */
public record ColumnMapping(Map<String, String> columnByKey) {

    /** Uses only the built-in headers. */
    public static final ColumnMapping NONE = new ColumnMapping(Map.of());

    private static final Pattern COLUMN_NUMBER = Pattern.compile("[1-9][0-9]?|1[0-9]{2}");
    private static final Pattern SPACE = Pattern.compile("(?U)\\s");

    /** Reads the mapping from the settings of a rule, a connector or a Modbus unit. */
    public static ColumnMapping of(Map<?, ?> settings) {
        Map<String, String> columns = new LinkedHashMap<>();
        if (settings.get("columns") instanceof Map<?, ?> setting) {
            setting.forEach((key, column) -> columns.put(key.toString(), column.toString()));
        }
        return new ColumnMapping(columns);
    }

    /** Returns the entries for one list, under that list's column keys. */
    ColumnMapping select(Iterable<String> keys, Function<String, String> settingKeyOf) {
        Map<String, String> columns = new LinkedHashMap<>();
        keys.forEach(key -> columns.computeIfAbsent(key, _ -> columnByKey.get(settingKeyOf.apply(key))));
        return new ColumnMapping(columns);
    }

    /** Returns whether the key is mapped to a column. */
    boolean maps(String key) {
        return !columnByKey.getOrDefault(key, "").isEmpty();
    }

    /** Returns whether the list needs no header: the mapping names none, and gives the number of the identifying column. */
    boolean isHeaderless() {
        return (maps("tag") || maps("name")) && missingHeaders(List.of()).isEmpty();
    }

    /** Returns the mapped headers that a line lacks. */
    List<String> missingHeaders(List<String> header) {
        return columnByKey.values().stream()
                .filter(column -> !column.isEmpty() && indexOf(column, header) < 0)
                .distinct()
                .toList();
    }

    /**
     * Returns the index of each column that is found in a header. A mapped column loses its built-in meaning.
     *
     * @param builtIn finds the columns by their built-in headers
     */
    Map<String, Integer> indexesIn(List<String> header, Function<List<String>, Map<String, Integer>> builtIn) {
        Map<String, Integer> mapped = new LinkedHashMap<>();
        columnByKey.forEach((key, column) -> mapped.put(key, column.isEmpty() ? -1 : indexOf(column, header)));
        List<String> unclaimed = new ArrayList<>(header);
        mapped.values().stream().filter(i -> i >= 0 && i < header.size()).forEach(i -> unclaimed.set(i, ""));
        Map<String, Integer> indexes = builtIn.apply(unclaimed);
        indexes.putAll(mapped);
        indexes.values().removeIf(index -> index < 0);
        return indexes;
    }

    /** Signs count, because they may be all that tells {@code Limit +} from {@code Limit -}. */
    private static int indexOf(String column, List<String> header) {
        return COLUMN_NUMBER.matcher(column).matches()
                ? Integer.parseInt(column) - 1
                : IntStream.range(0, header.size())
                        .filter(index -> simplify(header.get(index)).equals(simplify(column)))
                        .findFirst()
                        .orElse(-1);
    }

    private static String simplify(String header) {
        return SPACE.matcher(header).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
