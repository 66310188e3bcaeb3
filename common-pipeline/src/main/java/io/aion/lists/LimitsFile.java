package io.aion.lists;

import static io.aion.lists.LimitColumns.ENABLED_BY_WORD;
import static io.aion.lists.LimitColumns.MILLIS_BY_UNIT;
import static io.aion.lists.LimitColumns.PRIORITY_BY_WORD;

import io.aion.rules.Coverage;
import io.aion.rules.Limit;
import io.aion.rules.LimitTable;
import io.aion.rules.LimitTerms;
import io.aion.rules.LimitTerms.Comparison;
import io.aion.rules.TagPath;
import io.aion.rules.TagValues;
import io.aion.services.Microservice;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the CSV file that an {@code alarm} rule names in its setting {@code limits}. An invalid row is skipped and
 * reported as an error.
 *
 * <p>The file has one of two formats. A list of limits has low and high columns for each tag (PLC variable). An alarm
 * list has one row per alarm; see {@link AlarmRows}. This class maps the headers to column keys, such as "high" or
 * "trip low".
 *
 * <p>A row applies to the machine that it names, or else to all machines. It may have two levels: the ordinary
 * (warning) limits, and the more extreme trip limits.
 */
public final class LimitsFile extends ListFile {

    /** The maximum file size, which is enough for 100,000 rows with a text each. */
    static final int MAX_BYTES = 8 << 20;

    /** The number of leading bytes that {@link #of} examines to tell a list of limits from an alarm list. */
    private static final int PROBE_BYTES = 8 << 10;

    private static final int MAX_TEXT_LENGTH = 500;
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,30}(?:([.,])\\d{1,30})?(?:[Ee][+-]?\\d\\d?)?");
    /** Matches a number such as {@code 1,500}, whose separator may mark either decimals or thousands. */
    private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("[+-]?[1-9]\\d{0,2}[.,]\\d{3}");

    private static final Pattern DELAY = Pattern.compile("(\\d{1,6}(?:[.,]\\d\\d?)?) ?(\\p{L}*)");

    private record AmbiguousNumber(Row row, String cell, String separator) {}

    /** The limits by machine and {@link Limit#key}. The empty machine name stands for all machines. */
    private final Map<String, Map<String, Limit>> limitsByMachine = new HashMap<>();
    /** Interns equal limits, which are common among machines of the same type. */
    private final Map<Limit, Limit> internedLimits = new HashMap<>();

    /** The first line number of each limit. */
    private final Map<Limit, Integer> lineByLimit = new LinkedHashMap<>();

    private PriorityScale priorityScale = new PriorityScale(0);

    /** The decimal separators of the unambiguous numbers in the file. */
    private final Set<String> decimalSeparators = new HashSet<>();

    private final List<AmbiguousNumber> ambiguousNumbers = new ArrayList<>();
    /** The line on which each machine name and tag name first occurs. */
    private final Map<String, Integer> lineByName = new LinkedHashMap<>();

    private final List<Row> disabledRows = new ArrayList<>();
    /** The unit in each column's header, by column key. It has no entries until a header is found. */
    private final Map<String, String> unitByColumn = new HashMap<>();

    private boolean isAlarmList;
    /**
     * Whether the file is the sheet of analog alarms from Siemens TIA Portal, which exports the limits on another
     * sheet.
     */
    private boolean isAnalogSheet;

    private int errorsInCurrentRow;
    private int lastRowLine;
    private boolean isTruncated;

    LimitsFile(String name) {
        super(name);
    }

    /** Returns the path in a microservice's {@code limits}, relative to the folder of {@code services.yml}. */
    public static Optional<String> configuredPath(Microservice service) {
        return service.readyMade()
                .filter(_ -> service.isRule())
                .map(rule -> rule.settings().get("limits"))
                .map(Object::toString);
    }

    /** Parses the content of a limits file. */
    public static LimitsFile of(String name, byte[] content) {
        // A title above a list of limits may look like the header of an alarm list. Therefore first parse the start of
        // the file as a list of limits. Accept an alarm list's header only if that finds no limits.
        LimitsFile probe = new LimitsFile(name);
        probe.read(Arrays.copyOf(content, Math.min(content.length, PROBE_BYTES)), LimitsFile::isLimitsHeader);
        Predicate<Set<String>> headerTest =
                columns -> isLimitsHeader(columns) || (probe.lineByLimit.isEmpty() && AlarmRows.isHeader(columns));
        LimitsFile file = new LimitsFile(name);
        file.read(content, headerTest);
        if (file.unitByColumn.isEmpty()) { // no header was found, so guess the columns from the first row
            file = new LimitsFile(name);
            file.isHeaderless = true;
            file.read(content, headerTest);
        } else if (file.priorityScale.widerScale().orElse(null) instanceof PriorityScale widerScale) {
            file = new LimitsFile(name);
            // Read again: the meaning of a numeric priority depends on the largest one, which is known only now.
            file.priorityScale = widerScale;
            file.read(content, headerTest);
        }
        return file;
    }

    /** Returns the limits of the valid rows. */
    public LimitTable limits() {
        return new LimitTable(limitsByMachine, errors().isEmpty());
    }

    /**
     * Returns the line number of the last row, or 0 if that row may be truncated. {@link #checkTruncation} compares the
     * next version of the file with this number.
     */
    public int completeLineCount() {
        return isTruncated ? 0 : lastRowLine;
    }

    /**
     * Adds an error if this file looks like a partly saved copy of the file that it replaces: its last row is
     * incomplete, and it has no more lines than that file.
     *
     * @param previousLineCount the {@link #completeLineCount} of the replaced file
     */
    public void checkTruncation(int previousLineCount) {
        if (isTruncated && lastRowLine <= previousLineCount) {
            error(
                    lastRowLine,
                    "the file ends within this row, so it may be half saved (if it is complete, add a line end)");
        }
    }

    /**
     * Warns about each machine and tag that is not among the known names, since its alarm could never be raised.
     *
     * <p>A path such as {@code motor.heat} counts as known if one of its segments is known. The bit {@code faults.3}
     * counts as known if the integer {@code faults} is known. The machine {@code ovens/left} counts as known if both
     * parts of its name are known.
     */
    public void warnOfUnknownNames(Set<String> knownNames) {
        Set<String> knownFields = knownNames.stream().map(Limit::fieldOf).collect(Collectors.toSet());
        lineByName.forEach((tag, line) -> {
            if (!knownFields.contains(Limit.fieldOf(tag))
                    && !knownFields.contains(Limit.fieldOf(TagValues.wordOf(tag)))
                    && Stream.of(tag.split("[.\\[]")).noneMatch(knownNames::contains)
                    && !knownNames.containsAll(List.of(tag.split("/", 2)))) {
                warning(line, "no sender of this alarm reads '" + tag + "' (check its spelling)");
            }
        });
    }

    /** Warns about each limit that its tag's type can never violate, and about each bit alarm on a numeric tag. */
    public void warnOfTypeMismatches(TagRanges ranges) {
        lineByLimit.forEach((limit, line) -> {
            List<String> sides = ranges.unreachableSides(limit);
            if (!sides.isEmpty()) {
                String reason = Coverage.unreachableReason(sides);
                warning(line, "'" + limit.key() + "' is blind: " + reason + " (correct the row or the type)");
            } else if (limit.terms().comparison() == Comparison.UNEQUAL
                    && limit.high() == 0
                    && ranges.isNumber(limit.field())) {
                warning(line, "'" + limit.tag() + "' is a number, so each value but 0 raises this alarm");
            }
        });
    }

    /** Returns notes on how AION has interpreted the list, in the format {@code NAME: note: TEXT}. */
    public List<String> notes() {
        String meaning = "this is an alarm list, so a row without a limit rings while its tag or bit is set";
        return Stream.of(
                        isAlarmList ? meaning : "",
                        isAlarmList && isHeaderless ? "it has no header, so each S7 bit address is a tag" : "",
                        priorityScale.describeMapping().isEmpty()
                                ? ""
                                : "priorities: " + priorityScale.describeMapping())
                .filter(text -> !text.isEmpty())
                .map(text -> name + ": note: " + text)
                .toList();
    }

    private void read(byte[] content, Predicate<Set<String>> headerTest) {
        if (content.length > MAX_BYTES) {
            error(1, "it has more than " + (MAX_BYTES >> 20) + " MiB (divide it among several alarms)");
        } else if (read(content, LimitColumns.HEADERS, headerTest) == 0) {
            error(
                    1,
                    "no line has the headers 'tag' and 'low', 'high' or 'text' (give these to its columns, and save it as CSV)");
        } else if (limitsByMachine.isEmpty() && errors().isEmpty()) {
            warning(1, "it has no limits");
        }
        // "1,500" counts as a decimal only if another number, such as "0,5", shows that the file uses that decimal
        // separator.
        ambiguousNumbers.stream()
                .filter(number -> !decimalSeparators.contains(number.separator()))
                .forEach(this::rejectAmbiguous);
        // A disabled row becomes a limit without bounds. For that row's machine, it overrides a row that applies to all
        // machines.
        for (Row row : disabledRows) {
            String tag = row.cells().getOrDefault("tag", "");
            limitsOfMachine(row).putIfAbsent(tag, Limit.of(tag, null, null, BigDecimal.ZERO, 0, "", ""));
        }
    }

    private void rejectAmbiguous(AmbiguousNumber number) {
        Row row = number.row();
        error(row.line(), "'" + number.cell() + "' may mean thousands (add a 0 to its decimals, or remove the mark)");
        if (limitsByMachine.get(row.cells().getOrDefault("machine", "")) instanceof Map<String, Limit> machineLimits) {
            machineLimits
                    .values()
                    .removeIf(limit -> limit.tag().equals(row.cells().get("tag")));
        }
    }

    private static boolean isLimitsHeader(Set<String> columns) {
        return columns.contains("tag") && hasLimitColumn(columns);
    }

    private static boolean hasLimitColumn(Set<String> columns) {
        return columns.stream().anyMatch(key -> key.endsWith("low") || key.endsWith("high"));
    }

    @Override
    protected String headerKey(String header) {
        return LimitColumns.headerKey(header);
    }

    @Override
    protected void onHeader(Map<String, Integer> indexes, List<String> header) {
        LimitColumns.reduceToTwoLevels(indexes);
        isAlarmList = !isLimitsHeader(indexes.keySet());
        AlarmRows.resolvePrefixedColumns(indexes, isAlarmList);
        indexes.forEach((key, index) -> unitByColumn.put(key, LimitColumns.unitOf(header.get(index))));
        List<String> headerKeys = header.stream().map(this::headerKey).toList();
        isAnalogSheet = headerKeys.contains("fieldinfo") && !indexes.containsKey("bit");
        priorityScale.detectDirection(
                indexes.get("priority") instanceof Integer index ? headerKeys.get(index) : "", headerKeys);
        if (indexes.get("hysteresis") instanceof Integer index
                && header.get(index).contains("%")) {
            warning(1, "'" + header.get(index) + "' counts in the unit of the value, not as a percentage of its limit");
        }
    }

    @Override
    protected void onTruncated() {
        isTruncated = true;
    }

    /**
     * Adds, disables or ignores a row. In a list of limits, a row without a limit is not an error, so one file can list
     * all tags and give limits to only some.
     */
    @Override
    protected void onRow(Row row) {
        Map<String, String> cells = row.cells();
        lastRowLine = row.line();
        if (isAlarmList) {
            AlarmRows.normalizeCells(cells);
        }
        // "-" means no value. A row whose limits are all "-" is disabled.
        boolean hadLimit = hasLimitColumn(cells.keySet());
        cells.entrySet()
                .removeIf(cell -> cell.getValue().equals("-") && !cell.getKey().equals("machine"));
        String enabled = cells.getOrDefault("enabled", "yes").toLowerCase(Locale.ROOT);
        if (row.isComment()) {
            if (hadLimit || isAlarmList) {
                ignoreRow(row, "a # at the start");
            }
        } else if (!ENABLED_BY_WORD.getOrDefault(enabled, true) || (hadLimit && !hasLimitColumn(cells.keySet()))) {
            ignoreRow(row, "disabled limits");
            disabledRows.add(row);
        } else if (hadLimit || (isAlarmList && cells.containsKey("tag"))) {
            errorsInCurrentRow = 0;
            if (!ENABLED_BY_WORD.containsKey(enabled)) {
                warning(row.line(), "'" + enabled + "' is neither yes nor no, so this row is enabled");
            }
            addRow(row);
        } else {
            ignoreRow(row, isAlarmList ? "no tag" : "no limit");
        }
    }

    /** Validates a row and adds up to two limits: the warning level and the more severe trip level. */
    private void addRow(Row row) {
        Map<String, String> cells = row.cells();
        String tag = cells.getOrDefault("tag", "");
        check(row, !row.hasExtraCells(), "it has more cells than the header (put quotes around a cell with a comma)");
        check(row, !tag.isEmpty() && tag.length() <= 256 && !tag.contains("\n"), "it needs a tag of one short line");
        check(row, cells.getOrDefault("bit", "0").matches("[0-9]{1,5}"), "its bit is not a number");
        Optional<Comparison> comparison = hasLimitColumn(cells.keySet())
                ? Optional.of(Comparison.BEYOND)
                : AlarmRows.copyLimitToColumn(cells, isAnalogSheet);
        check(row, comparison.isPresent(), "its limit has no direction or no number (write it as in > 80 or = 5)");
        BigDecimal hysteresis =
                Optional.ofNullable(parseNumber(row, "hysteresis")).orElse(BigDecimal.ZERO);
        check(row, hysteresis.signum() >= 0, "the hysteresis is negative");
        String priority = parsePriority(row);
        String text = cells.getOrDefault("text", "");
        check(row, text.length() <= MAX_TEXT_LENGTH, "the text has more than " + MAX_TEXT_LENGTH + " characters");
        long delayMillis = parseDelayMillis(row, "delay");
        long clearDelayMillis = parseDelayMillis(row, "clear delay");
        // The column "while" names a tag that must be true for the limit to apply, or false after "not" or "!".
        String whileCell = cells.getOrDefault("while", "");
        String conditionTag = whileCell.replaceFirst("(?i)^(not |!)", "");
        List<Limit> levels = new ArrayList<>();
        for (String levelPrefix : List.of("", "trip ")) {
            if (cells.containsKey(levelPrefix + "low") || cells.containsKey(levelPrefix + "high")) {
                LimitTerms terms = new LimitTerms(
                        comparison.orElse(Comparison.BEYOND),
                        conditionTag.isEmpty() ? null : parseTagPath(conditionTag),
                        !conditionTag.equals(whileCell),
                        limitTag(row, levelPrefix + "low"),
                        limitTag(row, levelPrefix + "high"),
                        hysteresis,
                        clearDelayMillis);
                BigDecimal low = terms.lowTag() == null ? parseNumber(row, levelPrefix + "low") : null;
                BigDecimal high = terms.highTag() == null ? parseNumber(row, levelPrefix + "high") : null;
                checkRange(row, low, high, hysteresis);
                // A trip has high priority, unless it is the row's only level and the row sets a priority.
                String levelPriority =
                        levelPrefix.isEmpty() || (levels.isEmpty() && !priority.isEmpty()) ? priority : "high";
                levels.add(Limit.of(tag, low, high, hysteresis, delayMillis, levelPriority, text)
                        .withLevelAndTerms(levelPrefix.strip(), terms));
            }
        }
        Limit warningLevel = levels.getFirst();
        Limit tripLevel = levels.getLast();
        if ((Double.isFinite(warningLevel.high()) && tripLevel.high() < warningLevel.high())
                || (Double.isFinite(warningLevel.low()) && tripLevel.low() > warningLevel.low())) {
            warning(row.line(), "'" + tag + "' trips before it warns (swap the two limits)");
        }
        levels.forEach(limit -> storeLimit(row, limit));
    }

    /**
     * Returns the row's priority from the column "priority", or else from "class". The result is empty if neither gives
     * one.
     */
    private String parsePriority(Row row) {
        String cell = row.cells().getOrDefault("priority", "");
        String level = priorityScale.levelOf(cell);
        check(row, level != null, "the priority '" + cell + "' is not high, medium, low or a number");
        return level == null || level.isEmpty()
                ? PRIORITY_BY_WORD.getOrDefault(normalize(row.cells().getOrDefault("class", "")), "")
                : level;
    }

    /** Returns the tag that supplies a limit, written in braces in the cell, or null for any other cell. */
    private static @Nullable TagPath limitTag(Row row, String column) {
        String cell = row.cells().getOrDefault(column, "");
        return cell.startsWith("{") && cell.endsWith("}") ? parseTagPath(cell) : null;
    }

    private static TagPath parseTagPath(String cell) {
        return TagPath.of(cell.replaceAll("[{}\\n]", "").strip());
    }

    private void checkRange(Row row, @Nullable BigDecimal low, @Nullable BigDecimal high, BigDecimal hysteresis) {
        if (low != null && high != null && check(row, low.compareTo(high) <= 0, "low is above high")) {
            check(row, low.add(hysteresis).compareTo(high) <= 0, "the hysteresis is wider than from low to high");
        }
    }

    /**
     * Stores the limit of a valid row. If the tag already has a limit, the new limit gets a key that includes its
     * trigger, such as "high 90".
     */
    private void storeLimit(Row row, Limit limit) {
        if (errorsInCurrentRow == 0) {
            String tag = limit.tag();
            lineByName.putIfAbsent(row.cells().getOrDefault("machine", tag), row.line());
            lineByName.putIfAbsent(tag, row.line());
            limit.terms()
                    .referencedTags()
                    .forEach(referencedTag -> lineByName.putIfAbsent(referencedTag.tag(), row.line()));
            Limit existing = limitsOfMachine(row).get(limit.key());
            // An equality test, such as the fault code "= 5", always gets its trigger in its key. The keys of a tag's
            // fault codes then do not depend on the order of the rows.
            boolean keepsPlainKey = existing == null && limit.terms().comparison() != Comparison.EQUAL;
            Limit keyedLimit = keepsPlainKey
                    ? limit
                    : limit.withLevelAndTerms((limit.level() + " " + limit.triggerText()).strip(), limit.terms());
            lineByLimit.putIfAbsent(keyedLimit, row.line());
            if (limit.equals(existing)
                    || limitsOfMachine(row)
                                    .putIfAbsent(
                                            keyedLimit.key(),
                                            internedLimits.computeIfAbsent(keyedLimit, _ -> keyedLimit))
                            != null) {
                ignoreRow(row, "the tag and limit of an earlier row");
            }
        }
    }

    private Map<String, Limit> limitsOfMachine(Row row) {
        return limitsByMachine.computeIfAbsent(row.cells().getOrDefault("machine", ""), _ -> new LinkedHashMap<>());
    }

    /**
     * Returns the number in a column, or null if the cell is empty or invalid. An invalid cell is reported as an error.
     */
    private @Nullable BigDecimal parseNumber(Row row, String column) {
        String cell = row.cells().get(column);
        if (cell == null) {
            return null;
        }
        Matcher matcher = NUMBER.matcher(cell);
        if (!check(
                row, matcher.matches(), "the " + column + " '" + cell + "' is not a plain number, as in 80 or -0.5")) {
            return null;
        }
        if (AMBIGUOUS_NUMBER.matcher(cell).matches()) {
            ambiguousNumbers.add(new AmbiguousNumber(row, cell, matcher.group(1)));
        } else if (matcher.group(1) != null) {
            decimalSeparators.add(matcher.group(1));
        }
        return new BigDecimal(cell.replace(',', '.'));
    }

    /**
     * Returns a delay in milliseconds. A bare number takes its unit from the column's header, or else means seconds.
     */
    private long parseDelayMillis(Row row, String column) {
        String rawCell = row.cells().getOrDefault(column, "0s");
        String cell =
                Character.isDigit(rawCell.charAt(rawCell.length() - 1)) ? rawCell + unitByColumn.get(column) : rawCell;
        Matcher matcher = DELAY.matcher(cell);
        Integer millisPerUnit = matcher.matches() ? MILLIS_BY_UNIT.get(matcher.group(2)) : null;
        check(
                row,
                millisPerUnit != null,
                "the " + column + " '" + cell + "' is not a duration, as in 500ms, 10s or 5m");
        return millisPerUnit == null
                ? 0
                : Math.round(Double.parseDouble(matcher.group(1).replace(',', '.')) * millisPerUnit);
    }

    /** Reports an error for the row if the condition is false, and returns the condition. */
    private boolean check(Row row, boolean condition, String message) {
        if (!condition) {
            errorsInCurrentRow++;
            error(row.line(), message);
        }
        return condition;
    }
}
