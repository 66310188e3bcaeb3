package io.aion.lists;

import static io.aion.lists.LimitColumns.ENABLED_BY_WORD;
import static io.aion.lists.LimitColumns.hasLimitColumn;

import io.aion.rules.Coverage;
import io.aion.rules.Limit;
import io.aion.rules.LimitTable;
import io.aion.rules.LimitTable.InvalidRow;
import io.aion.rules.LimitTerms.Comparison;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the CSV file that an {@code alarm} rule names in its setting {@code limits}. An invalid row is reported as an
 * error, and does not affect the other rows.
 *
 * <p>The file has one of two formats. A list of limits has low and high columns for each tag (PLC variable). An alarm
 * list has one row per alarm; see {@link AlarmRows}. This class collects the limits that {@link LimitRow} reads.
 *
 * <p>A row applies to the machine that it names, or else to all machines. It may have two levels: the ordinary
 * (warning) limits, and the more extreme trip limits.
 */
public final class LimitsFile extends ListFile {

    /** The maximum file size, which is enough for 100,000 rows with a text each. */
    static final int MAX_BYTES = 8 << 20;

    /** The number of leading bytes that {@link #of} examines to tell a list of limits from an alarm list. */
    private static final int PROBE_BYTES = 8 << 10;

    /** The limits by machine and {@link Limit#key}. The empty machine name stands for all machines. */
    private final Map<String, Map<String, Limit>> limitsByMachine = new HashMap<>();
    /** Interns equal limits, which are common among machines of the same type. */
    private final Map<Limit, Limit> internedLimits = new HashMap<>();

    /** The first row of each limit. */
    private final Map<Limit, Source> sourceByLimit = new LinkedHashMap<>();

    /** The line on which each machine name and tag name first occurs. */
    private final Map<String, Integer> lineByName = new LinkedHashMap<>();

    private final List<Row> disabledRows = new ArrayList<>();
    private final List<InvalidRow> invalidRows = new ArrayList<>();
    /** The {@link InvalidRow#id} of each invalid row. */
    private final Set<String> invalidIds = new HashSet<>();

    private final LimitFormat format;
    private final boolean mayBeAlarmList;

    /** The number of errors that concern a single row, as opposed to the whole file. */
    private int rowErrorCount;
    /** The first line with the priority 0 or 4, or 0 if there is none. */
    private int extremePriorityLine;

    private int lastRowLine;
    private boolean isTruncated;

    private record Source(int line, String machine) {}

    LimitsFile(String name) {
        this(name, new LimitFormat(), false);
    }

    private LimitsFile(String name, LimitFormat format, boolean mayBeAlarmList) {
        super(name);
        this.format = format;
        this.mayBeAlarmList = mayBeAlarmList;
    }

    /** Returns the path in a microservice's {@code limits}, relative to the folder of {@code services.yml}. */
    public static Optional<String> configuredPath(Microservice service) {
        return service.isRule() && service.hasSetting("limits")
                ? Optional.of(service.setting("limits"))
                : Optional.empty();
    }

    /** Parses the content of a limits file that has built-in headers. */
    public static LimitsFile of(String name, byte[] content) {
        return of(name, content, ColumnMapping.NONE);
    }

    /** Parses the content of a limits file. */
    public static LimitsFile of(String name, byte[] content, ColumnMapping columns) {
        // A title above a list of limits may look like the header of an alarm list. Therefore accept an alarm list's
        // header only if the file has no limits otherwise. Searching a whole file for a header is slow.
        LimitsFile file =
                new LimitsFile(name).read(Arrays.copyOf(content, Math.min(content.length, PROBE_BYTES)), columns);
        if (file.hasHeader() && content.length > PROBE_BYTES) {
            file = new LimitsFile(name).read(content, columns);
        }
        if (file.sourceByLimit.isEmpty()) {
            file = new LimitsFile(name, new LimitFormat(), true).read(content, columns);
        }
        if (!file.hasHeader() && columns.equals(ColumnMapping.NONE)) { // guess the columns from the first row
            file = new LimitsFile(name, new LimitFormat(), true);
            file.isHeaderless = true;
            file.read(content, columns);
        }
        if (!file.format.needsSecondPass()) {
            return file;
        }
        LimitsFile secondPass = new LimitsFile(name, file.format.forSecondPass(), file.mayBeAlarmList);
        secondPass.isHeaderless = file.isHeaderless;
        return secondPass.read(content, columns);
    }

    /** Returns the limits of the valid rows, together with the invalid rows. */
    public LimitTable limits() {
        return new LimitTable(limitsByMachine, List.copyOf(invalidRows), errors().size() == rowErrorCount);
    }

    /** Identifies each invalid row by its file, machine and tag, as in {@code limits.csv: press-2, heat}. */
    public List<String> invalidRowIds() {
        return invalidRows.stream().map(row -> name + ": " + row.id()).toList();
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
                    "this last row has no line break, so the file may be only partly saved (if the row is complete, add a line break)");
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
                warning(
                        line,
                        "the tag '" + tag
                                + "' is not read by any microservice that sends to this alarm (check its spelling)");
            }
        });
    }

    /**
     * Compares the rows with their tags' types. A number without a direction is an error if the type does not fit it.
     * A limit that can never be violated, and a bit alarm or an equality on an analog tag, get a warning.
     */
    public void checkTypes(TagRanges ranges) {
        sourceByLimit.forEach((limit, source) -> {
            List<String> sides = ranges.unreachableSides(limit);
            if (ranges.contradicts(limit)) {
                String number =
                        BigDecimal.valueOf(limit.high()).stripTrailingZeros().toPlainString();
                String bitHint = ranges.isFloatingPoint(limit.field())
                        ? ""
                        : ". To test one bit, add its number to the tag, as in 'status bit 2'";
                reject(source, limit.tag(), List.of(AlarmTrigger.noDirection(number) + bitHint));
            } else if (!sides.isEmpty()) {
                String reason = Coverage.unreachableReason(sides);
                warning(
                        source.line(),
                        "'" + limit.key() + "' is not monitored: " + reason
                                + " (correct the limit or the tag's data type)");
            } else if (limit.terms().comparison() == Comparison.UNEQUAL
                    && limit.high() == 0
                    && ranges.isNumber(limit.field())) {
                warning(source.line(), "'" + limit.tag() + "' is a number, so every value except 0 raises this alarm");
            } else if (limit.terms().isDiscrete() && ranges.isFloatingPoint(limit.field())) {
                warning(
                        source.line(),
                        "'" + limit.tag()
                                + "' is a floating-point number, which rarely equals an exact value (use > or <)");
            }
        });
    }

    /** Returns notes on how AION has interpreted the list, in the format {@code NAME: note: TEXT}. */
    public List<String> notes() {
        return Stream.of(
                        format.isAlarmList && isHeaderless
                                ? "the list has no header, so AION uses each S7 bit address as a tag"
                                : "",
                        format.priorityScale.describeMapping().isEmpty()
                                ? ""
                                : "priorities: " + format.priorityScale.describeMapping())
                .filter(text -> !text.isEmpty())
                .map(text -> name + ": note: " + text)
                .toList();
    }

    private boolean hasHeader() {
        return !format.unitByColumn.isEmpty();
    }

    private LimitsFile read(byte[] content, ColumnMapping columns) {
        Predicate<Set<String>> headerTest =
                keys -> LimitColumns.isLimitsHeader(keys) || (mayBeAlarmList && AlarmRows.isHeader(keys, mapping));
        if (content.length > MAX_BYTES) {
            error(1, "the file has more than " + (MAX_BYTES >> 20) + " MiB (divide it among several alarm rules)");
        } else if (read(content, LimitColumns.HEADERS, columns, headerTest) == 0) {
            error(
                    1,
                    describeMissingHeader(
                            "that AION needs: 'tag', and at least one of 'low', 'high' and 'text'",
                            List.of("list tag", "list mode", "list limit", "list text")));
        } else if (limitsByMachine.isEmpty() && errors().isEmpty()) {
            warning(1, "the file has no limits");
        }
        if (extremePriorityLine > 0 && format.priorityScale.mayBeReversed()) {
            warning(
                    extremePriorityLine,
                    "AION treats the lowest number as the highest priority, but lists from Ignition SCADA use 4 for the highest"
                            + " (replace the priority numbers with high, medium or low)");
        }
        // A disabled row becomes a limit without bounds. For that row's machine, it overrides a row that applies to all
        // machines.
        for (Row row : disabledRows) {
            String tag = row.cells().getOrDefault("tag", "");
            limitsOfMachine(row).putIfAbsent(tag, Limit.of(tag, null, null, BigDecimal.ZERO, 0, "", ""));
        }
        return this;
    }

    @Override
    protected String settingKey(String columnKey) {
        return LimitColumns.settingKey(columnKey);
    }

    @Override
    protected String headerKey(String header) {
        return LimitColumns.headerKey(header, mayBeAlarmList);
    }

    @Override
    protected void onHeader(Map<String, Integer> indexes, List<String> header) {
        format.readHeader(indexes, header, header.stream().map(this::headerKey).toList(), mapping);
        if (!format.isAlarmList && AlarmRows.isMapped(mapping)) {
            error(
                    1,
                    "'columns' can't have a low or high column beside 'bit', 'condition', 'limit' or 'value' (remove one kind)");
        }
        if (indexes.get("hysteresis") instanceof Integer index
                && header.get(index).contains("%")) {
            warning(
                    1,
                    "the hysteresis column '" + header.get(index)
                            + "' is read as an absolute amount, not as a percentage of the limit");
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
        boolean isAlarmList = format.isAlarmList;
        lastRowLine = row.line();
        if (format.hasTagInCondition) {
            AlarmRows.splitTagFromCondition(cells);
        }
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
            if (!ENABLED_BY_WORD.containsKey(enabled)) {
                warning(
                        row.line(),
                        "the 'enabled' value '" + enabled
                                + "' is neither yes nor no, so AION treats this row as enabled");
            }
            addRow(row);
        } else {
            ignoreRow(row, isAlarmList ? "no tag" : "no limit");
        }
    }

    private void addRow(Row row) {
        Source source = new Source(row.line(), row.cells().getOrDefault("machine", ""));
        LimitRow parsed = new LimitRow(row, format);
        if (!parsed.errors.isEmpty()) {
            reject(source, row.cells().getOrDefault("tag", ""), parsed.errors);
            return;
        }
        parsed.warnings.forEach(message -> warning(row.line(), message));
        parsed.levels.forEach(limit -> storeLimit(row, source, limit));
        parsed.cellByGroupedWarning.forEach((message, cell) -> groupedWarning(row.line(), message, cell));
        if (extremePriorityLine == 0 && row.cells().getOrDefault("priority", "").matches("[04]([.,]00?)?")) {
            extremePriorityLine = row.line();
        }
    }

    private void reject(Source source, String tag, List<String> messages) {
        messages.forEach(message -> error(source.line(), message));
        rowErrorCount += messages.size();
        invalidRows.add(new InvalidRow(source.machine(), tag, name + ":" + source.line() + ": " + messages.getFirst()));
        invalidIds.add(invalidRows.getLast().id());
    }

    /**
     * Stores the limit of a valid row. If the tag already has a limit, the new limit gets a key that includes its
     * trigger, such as "high 90".
     */
    private void storeLimit(Row row, Source source, Limit limit) {
        String tag = limit.tag();
        lineByName.putIfAbsent(row.cells().getOrDefault("machine", tag), row.line());
        lineByName.putIfAbsent(tag, row.line());
        limit.terms().referencedTags().forEach(referenced -> lineByName.putIfAbsent(referenced.tag(), row.line()));
        Map<String, Limit> limits = limitsOfMachine(row);
        Limit existing = limits.get(limit.key());
        // An equality test, such as the fault code "= 5", always gets its trigger in its key. The keys of a tag's fault
        // codes then do not depend on the order of the rows. An invalid row keeps its key, whose alarm may be raised.
        boolean keepsPlainKey = existing == null
                && !limit.terms().comparison().isEquality()
                && !(limit.level().isEmpty() && invalidIds.contains(InvalidRow.id(source.machine(), tag)));
        Limit keyed = keepsPlainKey
                ? limit
                : limit.withLevelAndTerms((limit.level() + " " + limit.triggerText()).strip(), limit.terms());
        if (limit.equals(existing)
                || limits.putIfAbsent(keyed.key(), internedLimits.computeIfAbsent(keyed, _ -> keyed)) != null) {
            ignoreRow(row, "the same tag and limit as an earlier row");
        } else {
            sourceByLimit.putIfAbsent(keyed, source);
            describe(row.line(), () -> LimitWords.describe(source.machine(), keyed));
        }
    }

    private Map<String, Limit> limitsOfMachine(Row row) {
        return limitsByMachine.computeIfAbsent(row.cells().getOrDefault("machine", ""), _ -> new LinkedHashMap<>());
    }
}
