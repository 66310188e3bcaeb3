package io.aion.lists;

import static io.aion.lists.LimitColumns.ENABLED_BY_WORD;
import static io.aion.lists.LimitColumns.PRIORITY_BY_WORD;

import io.aion.lists.ListFile.Row;
import io.aion.rules.Limit;
import io.aion.rules.LimitTerms;
import io.aion.rules.LimitTerms.Comparison;
import io.aion.rules.TagPath;
import io.aion.text.TimeSpans;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses one row of a {@link LimitsFile} into up to two limits: the warning level and the more severe trip level.
 *
 * <p>An unreadable cell that decides when the row rings is an error. Any other unreadable cell could only delay,
 * suppress or describe the alarm, so it is left out with a warning.
 */
final class LimitRow {

    private static final int MAX_TEXT_LENGTH = 500;
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,30}(?:([.,])\\d{1,30})?(?:[Ee][+-]?\\d\\d?)?");
    /** Matches a number such as {@code 1,500}, whose separator may mark either decimals or thousands. */
    private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("[+-]?[1-9]\\d{0,2}[.,]\\d{3}");

    private static final String NO_TRIGGER_WARNING =
            "these lines have no condition or limit, so they raise an alarm while their tag is true or not 0"
                    + " (write true, false or a comparison such as > 80 in a column named 'Condition', or map such a column"
                    + " with 'columns'. If no row needs a condition, set columns: {condition: ''})";

    private static final String PROSE_WARNING =
            "AION reads each of these texts as one tag name, so its line raises no alarm unless a tag has exactly that name."
                    + " Write one tag and one comparison, as in level > 80, or confirm a name with backticks, as in `Tank level` > 95";

    private static final String UNKNOWN_TYPE_WARNING =
            "AION ignores the words under '%s' that are not conditions. Without a limit, these lines raise an alarm while their tag is true or not 0";

    private static final String UNKNOWN_CLASS_WARNING =
            "these classes give no priority, so their lines have the rule's priority unless you add a column 'Priority'";

    final List<String> errors = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    /** The row's limits, which are valid only if it has no errors. */
    final List<Limit> levels = new ArrayList<>();
    /** The warnings that many rows may share, each with the cell to quote, or an empty text. */
    final Map<String, String> cellByGroupedWarning = new LinkedHashMap<>();

    private final Map<String, String> cells;
    private final LimitFormat format;

    LimitRow(Row row, LimitFormat format) {
        cells = row.cells();
        this.format = format;
        String tag = cells.getOrDefault("tag", "");
        check(!row.hasExtraCells(), "the row has more cells than the header (put quotes around a cell with a comma)");
        check(
                !tag.isEmpty() && tag.length() <= 256 && !tag.contains("\n"),
                "the row needs a tag name of at most 256 characters, without line breaks");
        String bit = cells.getOrDefault("bit", "0");
        check(bit.matches("[0-9]{1,5}"), "the bit '" + bit + "' is not a decimal number");
        AlarmTrigger trigger = format.isAlarmList
                ? new AlarmTrigger(cells, !format.categoryHeader.isEmpty(), errors::add, warnings::add)
                : null;
        addLevels(tag, trigger == null ? Comparison.BEYOND : trigger.copyLimitToColumn(format.isAnalogSheet));
        if (cells.get(AlarmRows.PROSE_KEY) instanceof String prose) {
            cellByGroupedWarning.put(PROSE_WARNING, prose);
        } else if (trigger != null && !trigger.ignoredType.isEmpty()) {
            cellByGroupedWarning.put(UNKNOWN_TYPE_WARNING.formatted(format.categoryHeader), trigger.ignoredType);
        } else if (trigger != null && trigger.isUnstated && !format.needsNoCondition) {
            cellByGroupedWarning.put(NO_TRIGGER_WARNING, "");
        }
        if (levels.size() > 1 && tripsBeforeWarning(levels.getFirst(), levels.getLast())) {
            warnings.add("'" + tag
                    + "' would reach its trip (shutdown) limit before its warning limit (swap the two limits)");
        }
    }

    private void addLevels(String tag, Comparison comparison) {
        BigDecimal hysteresis = parseHysteresis();
        String priority = parsePriority();
        String text = parseText();
        long delayMillis = parseDelayMillis("delay");
        long clearDelayMillis = parseDelayMillis("clear delay");
        // The column "while" names a tag that must be true for the limit to apply, or false after "not" or "!".
        String whileCell = cells.getOrDefault("while", "");
        String conditionTag = whileCell.replaceFirst("(?i)^(not |!)", "");
        TagPath condition = conditionTag.isEmpty() ? null : parseCondition(conditionTag);
        for (String level : List.of("", "trip ")) {
            List<String> columns = Stream.of(level + "low", level + "high")
                    .filter(cells::containsKey)
                    .toList();
            if (columns.isEmpty()) {
                continue;
            }
            TagPath lowTag = limitTag(level + "low");
            TagPath highTag = limitTag(level + "high");
            BigDecimal low = lowTag == null ? parseNumber(level + "low", errors::add) : null;
            BigDecimal high = highTag == null ? parseNumber(level + "high", errors::add) : null;
            BigDecimal margin = checkRange(
                    low, high, cells.containsKey("clear at") ? parseClearMargin(low, high, comparison) : hysteresis);
            LimitTerms terms = new LimitTerms(
                    format.rangeColumns.containsAll(columns) ? Comparison.OUT_OF_RANGE : comparison,
                    condition,
                    !conditionTag.equals(whileCell),
                    lowTag,
                    highTag,
                    margin,
                    clearDelayMillis);
            // A trip has high priority, unless it is the row's only level and the row sets a priority.
            String levelPriority = level.isEmpty() || (levels.isEmpty() && !priority.isEmpty()) ? priority : "high";
            Limit limit = Limit.of(tag, low, high, margin, delayMillis, levelPriority, text)
                    .withLevelAndTerms(level.strip(), terms);
            // A limit such as 80 shows that B10.1 is a tag of its own, and not a bit of B10.
            levels.add(fitsBit(low) && fitsBit(high) ? limit : limit.withoutWord());
        }
    }

    private static boolean fitsBit(@Nullable BigDecimal bound) {
        return bound == null || (bound.signum() >= 0 && bound.compareTo(BigDecimal.ONE) <= 0);
    }

    private static boolean tripsBeforeWarning(Limit warning, Limit trip) {
        return (Double.isFinite(warning.high()) && trip.high() < warning.high())
                || (Double.isFinite(warning.low()) && trip.low() > warning.low());
    }

    /** Returns the priority from the column "priority", or else from "class"; empty if neither gives one. */
    private String parsePriority() {
        String cell = cells.getOrDefault("priority", "");
        String level = format.priorityScale.levelOf(Numerals.plain(cell));
        if (level == null) {
            leaveOut("the priority '" + cell + "' is not high, medium, low or a number");
        }
        if (level != null && !level.isEmpty()) {
            return level;
        }
        String alarmClass = cells.getOrDefault("class", "");
        String classLevel = PRIORITY_BY_WORD.getOrDefault(ListFile.normalize(alarmClass), "");
        if (classLevel.isEmpty() && !alarmClass.isEmpty()) {
            cellByGroupedWarning.put(UNKNOWN_CLASS_WARNING, alarmClass);
        }
        return classLevel;
    }

    private String parseText() {
        String text = cells.getOrDefault("text", "");
        if (text.length() > MAX_TEXT_LENGTH) {
            leaveOut("the text has more than " + MAX_TEXT_LENGTH + " characters");
            return "";
        }
        return text;
    }

    private BigDecimal parseHysteresis() {
        BigDecimal hysteresis = parseNumber("hysteresis", this::leaveOut);
        if (hysteresis != null && hysteresis.signum() < 0) {
            leaveOut("the hysteresis is negative");
        }
        return hysteresis == null ? BigDecimal.ZERO : hysteresis.max(BigDecimal.ZERO);
    }

    /** Converts the value at which the alarm clears to a hysteresis. */
    private BigDecimal parseClearMargin(@Nullable BigDecimal low, @Nullable BigDecimal high, Comparison comparison) {
        // A state or fault code clears at any other value.
        BigDecimal clearAt = comparison.isEquality() || comparison == Comparison.UNEQUAL
                ? null
                : parseNumber("clear at", this::leaveOut);
        if (clearAt == null) {
            return BigDecimal.ZERO;
        }
        BigDecimal margin = low != null ? clearAt.subtract(low) : high != null ? high.subtract(clearAt) : null;
        if (margin == null || margin.signum() < 0) {
            leaveOut("the value '" + cells.get("clear at") + "' for clearing is not within a fixed limit");
            return BigDecimal.ZERO;
        }
        return margin;
    }

    /** Parses the tag of a condition. Any text may be a tag's name, so a cell that looks like a remark only warns. */
    private TagPath parseCondition(String cell) {
        TagPath path = parseTagPath(cell);
        if ((path.word() == null && cell.matches("(?s).*[\\s<>=].*"))
                || ENABLED_BY_WORD.containsKey(cell.toLowerCase(Locale.ROOT))) {
            warnings.add(
                    "the condition '" + cell
                            + "' is read as a tag name, not as an expression. It has no effect unless a tag has exactly that name");
        }
        return path;
    }

    /** Returns the tag that supplies a limit, written in braces in the cell, or null for any other cell. */
    private @Nullable TagPath limitTag(String column) {
        String cell = cells.getOrDefault(column, "");
        return cell.startsWith("{") && cell.endsWith("}") ? parseTagPath(cell) : null;
    }

    private static TagPath parseTagPath(String cell) {
        return TagPath.of(cell.replaceAll("[{}\\n]", "").strip());
    }

    /** Checks the order of the bounds, and returns the hysteresis, or 0 if it does not fit between them. */
    private BigDecimal checkRange(@Nullable BigDecimal low, @Nullable BigDecimal high, BigDecimal hysteresis) {
        if (low != null
                && high != null
                && check(low.compareTo(high) <= 0, "the low limit is above the high limit")
                && low.add(hysteresis).compareTo(high) > 0) {
            leaveOut("the hysteresis is wider than the range from low to high");
            return BigDecimal.ZERO;
        }
        return hysteresis;
    }

    /** Returns the number in a column, or null if the cell is empty or invalid. */
    private @Nullable BigDecimal parseNumber(String column, Consumer<String> onInvalid) {
        String cell = cells.get(column);
        if (cell == null) {
            return null;
        }
        cell = Numerals.plain(cell);
        Matcher matcher = NUMBER.matcher(cell);
        if (!matcher.matches()) {
            onInvalid.accept("the " + column + " '" + cell + "' is not a plain number, as in 80 or -0.5");
            return null;
        }
        BigDecimal number = new BigDecimal(cell.replace(',', '.'));
        if (AMBIGUOUS_NUMBER.matcher(cell).matches()) {
            // "1,500" counts as a decimal only if another number, such as "0,5", shows that the file uses that
            // separator.
            format.hasAmbiguousNumber = true;
            String fix = " (if it is a decimal fraction, append a 0; otherwise remove the separator)";
            if (format.isSecondPass && !format.decimalSeparators.contains(matcher.group(1))) {
                onInvalid.accept("'" + cell + "' may contain a thousands separator" + fix);
                return null;
            }
            if (format.decimalSeparators.size() > 1) {
                warnings.add("the file uses both decimal points and decimal commas, so '" + cell
                        + "' is ambiguous. AION reads it as "
                        + number.stripTrailingZeros().toPlainString() + fix);
            }
        } else if (matcher.group(1) != null) {
            format.decimalSeparators.add(matcher.group(1));
        }
        return number;
    }

    /** Returns a delay in milliseconds. A bare number takes its unit from the header, or else means seconds. */
    private long parseDelayMillis(String column) {
        String cell = Numerals.plain(cells.getOrDefault(column, ""));
        String unit = format.unitByColumn.getOrDefault(column, "");
        if (cell.isEmpty()) {
            return 0;
        }
        if (!AMBIGUOUS_NUMBER.matcher(cell.replaceFirst("\\D+$", "")).matches()
                && TimeSpans.tryParse(cell, unit.isEmpty() ? "s" : unit).orElse(null) instanceof Duration delay) {
            return delay.plusNanos(500_000).toMillis();
        }
        leaveOut("the " + column + " '" + cell + (cell.matches(".*\\d") ? unit : "")
                + "' is not a duration, as in 500ms, 10s or 5m");
        return 0;
    }

    private void leaveOut(String reason) {
        warnings.add(reason + ". The alarm works without this setting");
    }

    /** Adds an error if the condition is false, and returns the condition. */
    private boolean check(boolean condition, String message) {
        if (!condition) {
            errors.add(message);
        }
        return condition;
    }
}
