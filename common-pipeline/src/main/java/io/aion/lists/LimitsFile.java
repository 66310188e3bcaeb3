package io.aion.lists;

import static io.aion.lists.LimitColumns.ENABLED;
import static io.aion.lists.LimitColumns.MILLIS;
import static io.aion.lists.LimitColumns.PRIORITIES;

import io.aion.rules.Coverage;
import io.aion.rules.Limit;
import io.aion.rules.LimitTerms;
import io.aion.rules.LimitTerms.Comparison;
import io.aion.rules.Limits;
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
 * Parses the CSV file that an {@code alarm} names in {@code limits}. The file is either a list of limits, with low and
 * high columns for each tag (PLC variable), or an alarm list with one row per alarm (see {@link AlarmRows}). An invalid
 * row is skipped and reported as an error.
 *
 * <p>A row applies to the machine that it names, or else to all machines. It may have two levels: ordinary limits that
 * warn, and more extreme limits that trip. This class maps the headers to column keys, such as "high" or "trip low".
 */
public final class LimitsFile extends ListFile {

    /** The maximum file size, which is enough for 100,000 rows with a text each. */
    static final int MAX_BYTES = 8 << 20;

    /** The number of leading bytes that {@link #of} examines to tell the two kinds of list apart. */
    private static final int TITLE_BYTES = 8 << 10;

    private static final int MAX_TEXT = 500;
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,30}(?:([.,])\\d{1,30})?(?:[Ee][+-]?\\d\\d?)?");
    /** Matches a number such as {@code 1,500}, whose separator may mark either decimals or thousands. */
    private static final Pattern THOUSANDS = Pattern.compile("[+-]?[1-9]\\d{0,2}[.,]\\d{3}");

    private static final Pattern DELAY = Pattern.compile("(\\d{1,6}(?:[.,]\\d\\d?)?) ?(\\p{L}*)");

    private record AmbiguousNumber(Row row, String cell, String mark) {}

    /** The limits by machine and {@link Limit#key}. The empty machine name stands for all machines. */
    private final Map<String, Map<String, Limit>> byMachine = new HashMap<>();
    /** Interns equal limits, which are common among machines of the same type. */
    private final Map<Limit, Limit> distinct = new HashMap<>();

    /** The first line number of each limit. */
    private final Map<Limit, Integer> lines = new LinkedHashMap<>();

    private PriorityScale priorities = new PriorityScale(0);

    /** The decimal separators of the unambiguous numbers in the file. */
    private final Set<String> separators = new HashSet<>();

    private final List<AmbiguousNumber> ambiguous = new ArrayList<>();
    /** The line on which each machine name and tag name first occurs. */
    private final Map<String, Integer> names = new LinkedHashMap<>();

    private final List<Row> disabled = new ArrayList<>();
    /** The unit in each column's header, by column key. It has no entries until a header is found. */
    private final Map<String, String> units = new HashMap<>();

    private boolean alarmList;
    /**
     * Whether the file is the sheet of analog alarms from Siemens TIA Portal, which exports the limits on another
     * sheet.
     */
    private boolean analogSheet;

    private int rowErrors;
    private int lastLine;
    private boolean truncated;

    LimitsFile(String name) {
        super(name);
    }

    /** Returns the path in a microservice's {@code limits}, relative to the folder of {@code services.yml}. */
    public static Optional<String> namedBy(Microservice service) {
        return service.readyMade()
                .filter(_ -> service.isRule())
                .map(rule -> rule.settings().get("limits"))
                .map(Object::toString);
    }

    /** Parses the content of a limits file. */
    public static LimitsFile of(String name, byte[] content) {
        // A title above a list of limits may look like the header of an alarm list. Therefore first parse the start of
        // the file as a list of limits. Accept an alarm list's header only if that finds no limits.
        LimitsFile start = new LimitsFile(name);
        start.read(Arrays.copyOf(content, Math.min(content.length, TITLE_BYTES)), LimitsFile::isHeader);
        Predicate<Set<String>> header =
                columns -> isHeader(columns) || (start.lines.isEmpty() && AlarmRows.isHeader(columns));
        LimitsFile file = new LimitsFile(name);
        file.read(content, header);
        if (file.units.isEmpty()) { // no header was found, so guess the columns from the first row
            file = new LimitsFile(name);
            file.headerless = true;
            file.read(content, header);
        } else if (file.priorities.wider().orElse(null) instanceof PriorityScale wider) {
            file = new LimitsFile(name);
            // Read again: the meaning of a numeric priority depends on the largest one, which is known only now.
            file.priorities = wider;
            file.read(content, header);
        }
        return file;
    }

    /** Returns the limits of the valid rows. */
    public Limits limits() {
        return new Limits(byMachine, errors().isEmpty());
    }

    /** Returns the line number of the last row, or 0 if that row may be truncated. */
    public int completeLines() {
        return truncated ? 0 : lastLine;
    }

    /**
     * Adds an error if this file looks like a partly saved copy of the file that it replaces: its last row is
     * incomplete, and it has no more lines than that file.
     *
     * @param previousLines the {@link #completeLines} of the replaced file
     */
    public void checkTruncation(int previousLines) {
        if (truncated && lastLine <= previousLines) {
            error(
                    lastLine,
                    "the file ends within this row, so it may be half saved (if it is complete, add a line end)");
        }
    }

    /**
     * Warns about each machine and tag that is not among the known names, since its alarm could never be raised.
     *
     * <p>A path such as {@code motor.heat} is known if one of its segments is. A bit such as {@code faults.3} is known
     * if the integer that contains it, {@code faults}, is. A machine such as {@code ovens/left} is known if both its
     * parts are.
     */
    public void warnOfUnknownNames(Set<String> known) {
        Set<String> fields = known.stream().map(Limit::fieldOf).collect(Collectors.toSet());
        names.forEach((tag, line) -> {
            if (!fields.contains(Limit.fieldOf(tag))
                    && !fields.contains(Limit.fieldOf(TagValues.wordOf(tag)))
                    && Stream.of(tag.split("[.\\[]")).noneMatch(known::contains)
                    && !known.containsAll(List.of(tag.split("/", 2)))) {
                warning(line, "no sender of this alarm reads '" + tag + "' (check its spelling)");
            }
        });
    }

    /** Warns about each limit that its tag's type can never violate, and about each bit alarm on a numeric tag. */
    public void warnOfTypes(TagRanges ranges) {
        lines.forEach((limit, line) -> {
            List<String> sides = ranges.unreachable(limit);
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
                        alarmList ? meaning : "",
                        alarmList && headerless ? "it has no header, so each S7 bit address is a tag" : "",
                        priorities.mapping().isEmpty() ? "" : "priorities: " + priorities.mapping())
                .filter(text -> !text.isEmpty())
                .map(text -> name + ": note: " + text)
                .toList();
    }

    private void read(byte[] content, Predicate<Set<String>> header) {
        if (content.length > MAX_BYTES) {
            error(1, "it has more than " + (MAX_BYTES >> 20) + " MiB (divide it among several alarms)");
        } else if (read(content, LimitColumns.HEADERS, header) == 0) {
            error(
                    1,
                    "no line has the headers 'tag' and 'low', 'high' or 'text' (give these to its columns, and save it as CSV)");
        } else if (byMachine.isEmpty() && errors().isEmpty()) {
            warning(1, "it has no limits");
        }
        // "1,500" counts as a decimal only if another number, such as "0,5", shows that the file uses that decimal
        // separator.
        ambiguous.stream().filter(number -> !separators.contains(number.mark())).forEach(this::rejectAmbiguous);
        // A disabled row becomes a limit without bounds, which overrides the row for all machines.
        for (Row row : disabled) {
            String tag = row.cells().getOrDefault("tag", "");
            rowsOf(row).putIfAbsent(tag, Limit.of(tag, null, null, BigDecimal.ZERO, 0, "", ""));
        }
    }

    private void rejectAmbiguous(AmbiguousNumber number) {
        Row row = number.row();
        error(row.line(), "'" + number.cell() + "' may mean thousands (add a 0 to its decimals, or remove the mark)");
        if (byMachine.get(row.cells().getOrDefault("machine", "")) instanceof Map<String, Limit> rows) {
            rows.values().removeIf(limit -> limit.tag().equals(row.cells().get("tag")));
        }
    }

    private static boolean isHeader(Set<String> columns) {
        return columns.contains("tag") && hasLimit(columns);
    }

    private static boolean hasLimit(Set<String> columns) {
        return columns.stream().anyMatch(key -> key.endsWith("low") || key.endsWith("high"));
    }

    @Override
    protected String headerKey(String header) {
        return LimitColumns.headerKey(header);
    }

    @Override
    protected void onHeader(Map<String, Integer> indexes, List<String> header) {
        LimitColumns.chooseLevels(indexes);
        alarmList = !isHeader(indexes.keySet());
        AlarmRows.chooseColumns(indexes, alarmList);
        indexes.forEach((key, index) -> units.put(key, LimitColumns.unit(header.get(index))));
        List<String> words = header.stream().map(this::headerKey).toList();
        analogSheet = words.contains("fieldinfo") && !indexes.containsKey("bit");
        priorities.detectDirection(indexes.get("priority") instanceof Integer index ? words.get(index) : "", words);
        if (indexes.get("hysteresis") instanceof Integer index
                && header.get(index).contains("%")) {
            warning(1, "'" + header.get(index) + "' counts in the unit of the value, not as a percentage of its limit");
        }
    }

    @Override
    protected void onTruncated() {
        truncated = true;
    }

    /**
     * Adds, disables or ignores a row. In a list of limits, a row without a limit is not an error, so one file can list
     * all tags and give limits to only some.
     */
    @Override
    protected void onRow(Row row) {
        Map<String, String> cells = row.cells();
        lastLine = row.line();
        if (alarmList) {
            AlarmRows.clean(cells);
        }
        // "-" means no value. A row whose limits are all "-" is disabled.
        boolean hadLimit = hasLimit(cells.keySet());
        cells.entrySet()
                .removeIf(cell -> cell.getValue().equals("-") && !cell.getKey().equals("machine"));
        String enabled = cells.getOrDefault("enabled", "yes").toLowerCase(Locale.ROOT);
        if (row.comment()) {
            if (hadLimit || alarmList) {
                ignore(row, "a # at the start");
            }
        } else if (!ENABLED.getOrDefault(enabled, true) || (hadLimit && !hasLimit(cells.keySet()))) {
            ignore(row, "disabled limits");
            disabled.add(row);
        } else if (hadLimit || (alarmList && cells.containsKey("tag"))) {
            rowErrors = 0;
            if (!ENABLED.containsKey(enabled)) {
                warning(row.line(), "'" + enabled + "' is neither yes nor no, so this row is enabled");
            }
            add(row);
        } else {
            ignore(row, alarmList ? "no tag" : "no limit");
        }
    }

    /** Validates a row and adds up to two limits: the ordinary level and the more severe trip level. */
    private void add(Row row) {
        Map<String, String> cells = row.cells();
        String tag = cells.getOrDefault("tag", "");
        require(row, !row.surplus(), "it has more cells than the header (put quotes around a cell with a comma)");
        require(row, !tag.isEmpty() && tag.length() <= 256 && !tag.contains("\n"), "it needs a tag of one short line");
        require(row, cells.getOrDefault("bit", "0").matches("[0-9]{1,5}"), "its bit is not a number");
        Optional<Comparison> comparison =
                hasLimit(cells.keySet()) ? Optional.of(Comparison.BEYOND) : AlarmRows.placeLimit(cells, analogSheet);
        require(row, comparison.isPresent(), "its limit has no direction or no number (write it as in > 80 or = 5)");
        BigDecimal hysteresis = Optional.ofNullable(number(row, "hysteresis")).orElse(BigDecimal.ZERO);
        require(row, hysteresis.signum() >= 0, "the hysteresis is negative");
        String priority = priority(row);
        String text = cells.getOrDefault("text", "");
        require(row, text.length() <= MAX_TEXT, "the text has more than " + MAX_TEXT + " characters");
        long delay = delay(row, "delay");
        long clearDelay = delay(row, "clear delay");
        // The column "while" names a tag that must be true for the limit to apply, or false after "not" or "!".
        String raw = cells.getOrDefault("while", "");
        String condition = raw.replaceFirst("(?i)^(not |!)", "");
        List<Limit> levels = new ArrayList<>();
        for (String level : List.of("", "trip ")) {
            if (cells.containsKey(level + "low") || cells.containsKey(level + "high")) {
                LimitTerms terms = new LimitTerms(
                        comparison.orElse(Comparison.BEYOND),
                        condition.isEmpty() ? null : path(condition),
                        !condition.equals(raw),
                        limitTag(row, level + "low"),
                        limitTag(row, level + "high"),
                        hysteresis,
                        clearDelay);
                BigDecimal low = terms.lowTag() == null ? number(row, level + "low") : null;
                BigDecimal high = terms.highTag() == null ? number(row, level + "high") : null;
                checkRange(row, low, high, hysteresis);
                // A trip has high priority, unless it is the row's only level and the row sets a priority.
                String urgency = level.isEmpty() || (levels.isEmpty() && !priority.isEmpty()) ? priority : "high";
                levels.add(Limit.of(tag, low, high, hysteresis, delay, urgency, text)
                        .with(level.strip(), terms));
            }
        }
        Limit inner = levels.getFirst();
        Limit outer = levels.getLast();
        if ((Double.isFinite(inner.high()) && outer.high() < inner.high())
                || (Double.isFinite(inner.low()) && outer.low() > inner.low())) {
            warning(row.line(), "'" + tag + "' trips before it warns (swap the two limits)");
        }
        levels.forEach(limit -> put(row, limit));
    }

    /**
     * Returns the row's priority from the column "priority", or else from "class". The result is empty if neither gives
     * one.
     */
    private String priority(Row row) {
        String raw = row.cells().getOrDefault("priority", "");
        String level = priorities.level(raw);
        require(row, level != null, "the priority '" + raw + "' is not high, medium, low or a number");
        return level == null || level.isEmpty()
                ? PRIORITIES.getOrDefault(normalize(row.cells().getOrDefault("class", "")), "")
                : level;
    }

    /** Returns the tag that supplies a limit, written in braces in the cell, or null for any other cell. */
    private static @Nullable TagPath limitTag(Row row, String column) {
        String cell = row.cells().getOrDefault(column, "");
        return cell.startsWith("{") && cell.endsWith("}") ? path(cell) : null;
    }

    private static TagPath path(String cell) {
        return TagPath.of(cell.replaceAll("[{}\\n]", "").strip());
    }

    private void checkRange(Row row, @Nullable BigDecimal low, @Nullable BigDecimal high, BigDecimal hysteresis) {
        if (low != null && high != null && require(row, low.compareTo(high) <= 0, "low is above high")) {
            require(row, low.add(hysteresis).compareTo(high) <= 0, "the hysteresis is wider than from low to high");
        }
    }

    /**
     * Stores the limit of a valid row. If the tag already has a limit, the new limit is distinguished by a key that
     * includes its trigger, such as "high 90".
     */
    private void put(Row row, Limit limit) {
        if (rowErrors == 0) {
            String tag = limit.tag();
            names.putIfAbsent(row.cells().getOrDefault("machine", tag), row.line());
            names.putIfAbsent(tag, row.line());
            limit.terms().tags().forEach(other -> names.putIfAbsent(other.tag(), row.line()));
            Limit first = rowsOf(row).get(limit.key());
            // A fault code, such as "= 5", always gets its trigger in its key, so that row order does not matter.
            boolean plain = first == null && limit.terms().comparison() != Comparison.EQUAL;
            Limit named = plain ? limit : limit.with((limit.level() + " " + limit.trigger()).strip(), limit.terms());
            lines.putIfAbsent(named, row.line());
            if (limit.equals(first)
                    || rowsOf(row).putIfAbsent(named.key(), distinct.computeIfAbsent(named, _ -> named)) != null) {
                ignore(row, "the tag and limit of an earlier row");
            }
        }
    }

    private Map<String, Limit> rowsOf(Row row) {
        return byMachine.computeIfAbsent(row.cells().getOrDefault("machine", ""), _ -> new LinkedHashMap<>());
    }

    /**
     * Returns the number in a column, or null if the cell is empty or invalid. An invalid cell is reported as an error.
     */
    private @Nullable BigDecimal number(Row row, String column) {
        String cell = row.cells().get(column);
        if (cell == null) {
            return null;
        }
        Matcher number = NUMBER.matcher(cell);
        if (!require(
                row, number.matches(), "the " + column + " '" + cell + "' is not a plain number, as in 80 or -0.5")) {
            return null;
        }
        if (THOUSANDS.matcher(cell).matches()) {
            ambiguous.add(new AmbiguousNumber(row, cell, number.group(1)));
        } else if (number.group(1) != null) {
            separators.add(number.group(1));
        }
        return new BigDecimal(cell.replace(',', '.'));
    }

    /**
     * Returns a delay in milliseconds. A bare number takes its unit from the column's header, or else means seconds.
     */
    private long delay(Row row, String column) {
        String raw = row.cells().getOrDefault(column, "0s");
        String cell = Character.isDigit(raw.charAt(raw.length() - 1)) ? raw + units.get(column) : raw;
        Matcher delay = DELAY.matcher(cell);
        Integer unit = delay.matches() ? MILLIS.get(delay.group(2)) : null;
        require(row, unit != null, "the " + column + " '" + cell + "' is not a duration, as in 500ms, 10s or 5m");
        return unit == null ? 0 : Math.round(Double.parseDouble(delay.group(1).replace(',', '.')) * unit);
    }

    /** Reports an error for the row if the condition is false, and returns the condition. */
    private boolean require(Row row, boolean condition, String message) {
        if (!condition) {
            rowErrors++;
            error(row.line(), message);
        }
        return condition;
    }
}
