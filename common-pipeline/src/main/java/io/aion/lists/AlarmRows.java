package io.aion.lists;

import io.aion.rules.TagPath;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the rows of an alarm list, as HMI software exports it, into AION's list of limits.
 *
 * <p>An alarm list has one row per alarm. The row names a tag (PLC variable), a trigger mode and a limit, as in "heat,
 * above, 80". A list of limits has the columns {@code low} and {@code high} instead. In this class, a row is a map from
 * column key to cell. {@link AlarmTrigger} decides when a row rings.
 */
final class AlarmRows {

    /** Marks the keys in {@link LimitColumns#HEADERS} that apply only to an alarm list. */
    static final String ALARM_LIST_PREFIX = "list ";

    /** Matches the cell that TIA Portal exports in place of an empty one. */
    static final String NO_VALUE_REGEX = "(?i)<(no value|kein wert)>";

    /** The key under which a row has its tag again, if that tag looks like a sentence or a formula. */
    static final String PROSE_KEY = "prose";

    private static final Pattern ONE_NAME = Pattern.compile("(?U)`[^`]*`|[^\\s()!+*&|<>=]*");
    private static final String ALARM_CLASS_REGEX = "(?i)(error|warning|alarm)s?";
    private static final String S7_BIT_ADDRESS_REGEX = "(?i)%?(DB ?\\d+[ .]DBX|M) ?\\d+\\.[0-7]";

    private AlarmRows() {}

    /**
     * Guesses a column's header from a cell, for a file without headers. A Siemens S7 bit address gives "address",
     * several words give "text", and a word such as "Warning" gives "class". Anything else gives an empty string.
     */
    static String guessHeader(String cell) {
        return cell.matches(S7_BIT_ADDRESS_REGEX)
                ? "address"
                : cell.contains(" ") ? "text" : cell.matches(ALARM_CLASS_REGEX) ? "class" : "";
    }

    /** Returns whether a line with these columns is the header of an alarm list. */
    static boolean isHeader(Set<String> columns, ColumnMapping mapping) {
        return (columns.contains("tag") || columns.contains("list tag"))
                && (mapping.maps("tag")
                        || isMapped(mapping)
                        || Stream.of("text", "bit", "priority", "limit", "class")
                                .anyMatch(key -> columns.contains(ALARM_LIST_PREFIX + key)));
    }

    /** Returns whether a mapping has a column that only an alarm list can use to say when a row rings. */
    static boolean isMapped(ColumnMapping mapping) {
        return Stream.of("bit", "mode", "limit", "value").anyMatch(key -> mapping.maps(ALARM_LIST_PREFIX + key));
    }

    /** Splits a cell such as {@code heat > 80} at its operator. A cell without one is only a tag. */
    static void splitTagFromCondition(Map<String, String> cells) {
        String[] parts = cells.getOrDefault("tag", "").split("(?=[<>=≤≥≦≧≠＜＞＝]|!=)", 2);
        TagPath path = TagPath.of(parts[0].strip());
        if (!ONE_NAME.matcher(Objects.requireNonNullElse(path.word(), path).tag())
                .matches()) {
            cells.put(PROSE_KEY, path.tag());
        }
        cells.put("tag", parts[0].replace("`", "").strip());
        cells.put("mode", parts.length > 1 ? parts[1].replace("`", "") : "");
    }

    /**
     * Strips {@link #ALARM_LIST_PREFIX} from the column keys of an alarm list. For any other list, removes the prefixed columns.
     */
    static void resolvePrefixedColumns(Map<String, Integer> indexes, boolean isAlarmList) {
        for (String key : List.copyOf(indexes.keySet())) {
            if (key.startsWith(ALARM_LIST_PREFIX) && indexes.remove(key) instanceof Integer index && isAlarmList) {
                indexes.put(key.substring(ALARM_LIST_PREFIX.length()), index);
            }
        }
        indexes.remove("polarity", indexes.get("tag")); // the header "Trigger" may stand for either
    }

    /**
     * Strips the notation of the HMI products WinCC and FactoryTalk from the cells, and appends the bit number to the
     * tag, as in {@code faults bit 3}.
     */
    static void normalizeCells(Map<String, String> cells) {
        // Remove a language prefix such as "en-US=", replace embedded fields with "…", and drop cells that mean "no
        // value".
        cells.computeIfPresent("text", (_, text) -> text.replaceFirst("^[a-z]{2}-[A-Z]{2}=", ""));
        cells.computeIfPresent("text", (_, text) -> text.replaceAll("<field ref=[^>]*>", "…"));
        cells.values().removeIf(cell -> cell.matches("(?i)|-|n/a|" + NO_VALUE_REGEX));
        cells.computeIfPresent("bit", (_, bit) -> Numerals.plain(bit));
        // Reduces "{::[PLC]faults}" to "faults", and appends the bit number.
        cells.computeIfPresent(
                "tag",
                (_, tag) -> tag.replaceFirst("^\\{(.*)}$", "$1").replaceFirst("^(::)?\\[[^]]*]", "")
                        + (cells.containsKey("bit") ? " bit " + cells.get("bit") : ""));
    }
}
