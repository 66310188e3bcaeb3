package io.aion.lists;

import io.aion.rules.LimitTerms.Comparison;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the rows of an alarm list, as HMI software exports it, into AION's list of limits.
 *
 * <p>An alarm list has one row per alarm. The row names a tag (PLC variable), a trigger mode and a limit, as in "heat,
 * above, 80". A list of limits has the columns {@code low} and {@code high} instead. In this class, a row is a map from
 * column key to cell.
 */
final class AlarmRows {

    /** Marks the keys in {@link LimitColumns#HEADERS} that apply only to an alarm list. */
    private static final String ALARM_LIST_PREFIX = "list ";

    /** Matches the unit after a number, as in {@code 80 °C} or {@code 5 bar}. */
    private static final String UNIT_SUFFIX_REGEX = "(?<=\\d)( ?[%°]| \\p{L})\\S*$";

    private static final Pattern OPERATOR_AND_OPERAND = Pattern.compile("(>=|<=|<>|!=|==?|>|<)\\s*(.*)");
    /** The trigger modes of an alarm that is raised while its bit is 0. */
    private static final Set<String> RAISED_AT_ZERO_MODES =
            Set.of("0", "bt0", "false", "off", "fallingedge", "onfallingedge", "beifallenderflanke");

    private static final Map<String, String> OPERATOR_BY_WORD = LimitColumns.indexByWord(Map.of(
            ">", "higher above abovesetpoint greater greaterthan gt exceeds",
            ">=", "higherorequal greaterthanorequal greaterthanorequalto ge",
            "<", "below belowsetpoint less lessthan lt",
            "<=", "lowerorequal lessthanorequal lessthanorequalto le",
            "=", "equal equals equalto eq",
            "!=", "notequal notequalto ne"));
    /** The trigger modes of an on/off alarm, including an empty mode. */
    private static final Pattern ON_OFF_MODE = Pattern.compile("(?i)|d|digital|discrete|bit|bool|boolean|value|on|off");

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
    static boolean isHeader(Set<String> columns) {
        return (columns.contains("tag") || columns.contains("list tag"))
                && Stream.of("text", "bit", "priority", "limit", "class")
                        .anyMatch(key -> columns.contains(ALARM_LIST_PREFIX + key));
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
        cells.values().removeIf(cell -> cell.matches("(?i)|-|n/a|<(no value|kein wert)>"));
        // Reduces "{::[PLC]faults}" to "faults", and appends the bit number.
        cells.computeIfPresent(
                "tag",
                (_, tag) -> tag.replaceFirst("^\\{(.*)}$", "$1").replaceFirst("^(::)?\\[[^]]*]", "")
                        + (cells.containsKey("bit") ? " bit " + cells.get("bit") : ""));
    }

    /**
     * Copies the row's limit into the matching low or high column, and returns its comparison. For example, the mode
     * "above" with the limit 80 sets {@code high} to 80. Returns empty if the row does not say how to compare, or lacks
     * a required limit.
     *
     * @param needsLimit whether a row without a limit is invalid, instead of being a bit alarm
     */
    static Optional<Comparison> copyLimitToColumn(Map<String, String> cells, boolean needsLimit) {
        // Reduces a mode such as "heat > 80" or "wd: > 80" to "> 80".
        String modePrefix = "^(wd:|" + Pattern.quote(cells.getOrDefault("tag", "")) + ")\\s*(?=[<>=!])";
        String mode = cells.getOrDefault("mode", "").replaceFirst(modePrefix, "");
        String modeWord = ListFile.normalize(mode).replaceAll("^pv|alm$", ""); // reduces PVHI and HI_ALM to "hi"
        // Weintek HMIs export a bit alarm with the mode "bt: 1", and with a trigger value that must be ignored.
        String limit = modeWord.matches("bt[01]") ? "" : cells.getOrDefault("limit", cells.getOrDefault("value", ""));
        String operator = OPERATOR_BY_WORD.getOrDefault(modeWord, "");
        for (String cell : List.of(mode, limit)) {
            Matcher match = OPERATOR_AND_OPERAND.matcher(cell);
            if (match.matches()) {
                operator = match.group(1);
                limit = match.group(2).isEmpty() ? limit : match.group(2);
            }
        }
        if (limit.isEmpty()) {
            // A row without a limit is a bit alarm. It is raised when the tag differs from 0 or, for an "off" mode,
            // equals 0. The 0 to compare with goes into the column "high".
            cells.put("high", "0");
            return operator.isEmpty() && !needsLimit && !modeWord.equals("analog")
                    ? Optional.of(RAISED_AT_ZERO_MODES.contains(modeWord) ? Comparison.EQUAL : Comparison.UNEQUAL)
                    : Optional.empty();
        }
        String number = limit.replaceFirst("(?i)^(true|on)$", "1").replaceFirst("(?i)^(false|off)$", "0");
        // The mode may name a limit column: "HiHi" means "trip high".
        Optional<String> namedColumn = Stream.of("low", "high", "trip low", "trip high")
                .filter(key ->
                        !modeWord.isEmpty() && (" " + LimitColumns.HEADERS.get(key)).contains(" " + modeWord + " "))
                .findFirst();
        cells.put(
                namedColumn.orElse(operator.matches("<=?") ? "low" : "high"),
                number.replaceFirst(UNIT_SUFFIX_REGEX, ""));
        // The fallback for a row that has no operator and whose mode names no column. Such a row tests for equality if
        // both filters pass: the mode is on/off or a priority, and a number from the column "limit" is 0 or 1.
        Optional<Comparison> equality = Optional.of(Comparison.EQUAL)
                .filter(_ -> ON_OFF_MODE.matcher(mode).matches() || LimitColumns.PRIORITY_BY_WORD.containsKey(modeWord))
                .filter(_ -> !cells.containsKey("limit") || number.matches("[01]"));
        return switch (operator) {
            case ">", "<" -> Optional.of(Comparison.BEYOND);
            case ">=", "<=" -> Optional.of(Comparison.AT_OR_BEYOND);
            case "<>", "!=" -> Optional.of(Comparison.UNEQUAL);
            case "=", "==" -> Optional.of(Comparison.EQUAL);
            default -> namedColumn.isPresent() ? Optional.of(Comparison.BEYOND) : equality;
        };
    }
}
