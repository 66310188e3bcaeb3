package io.aion.lists;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The properties of a whole {@link LimitsFile} that decide how each of its rows is read. Some come from the header.
 * Others come from all rows together, and are known only in a {@linkplain #forSecondPass second pass}.
 */
final class LimitFormat {

    /** The unit in each column's header, by column key. It has no entries until a header is found. */
    final Map<String, String> unitByColumn = new HashMap<>();

    /** The decimal separators of the unambiguous numbers in the file. */
    final Set<String> decimalSeparators = new HashSet<>();

    final PriorityScale priorityScale;
    final boolean isSecondPass;

    /** The keys of the low and high columns that state a tag's range rather than its alarm limits. */
    Set<String> rangeColumns = Set.of();

    /** The header of the condition if it may also stand for a data type or a category, as "Type" does. Else empty. */
    String categoryHeader = "";

    /** Whether the tag and the condition are mapped to one column, whose cells are like {@code heat > 80}. */
    boolean hasTagInCondition;

    /** Whether the mapping says that the list has no column for a condition. */
    boolean needsNoCondition;

    boolean isAlarmList;
    /** Whether the file is TIA Portal's sheet of analog alarms, whose limits are exported on another sheet. */
    boolean isAnalogSheet;
    /** Whether the file has a number such as {@code 1,500}, whose meaning depends on {@link #decimalSeparators}. */
    boolean hasAmbiguousNumber;

    LimitFormat() {
        this(new PriorityScale(0), false);
    }

    private LimitFormat(PriorityScale priorityScale, boolean isSecondPass) {
        this.priorityScale = priorityScale;
        this.isSecondPass = isSecondPass;
    }

    /**
     * Reads the header, and adapts the mapping of column keys to it.
     *
     * @param headerKeys the normalized form of each cell of {@code header}
     */
    void readHeader(Map<String, Integer> indexes, List<String> header, List<String> headerKeys, ColumnMapping mapping) {
        if (AlarmRows.isMapped(mapping)) {
            indexes.keySet().removeIf(key -> LimitColumns.isLimitColumn(key) && !mapping.maps(key));
        }
        LimitColumns.reduceToTwoLevels(indexes);
        isAlarmList = !LimitColumns.isLimitsHeader(indexes.keySet());
        AlarmRows.resolvePrefixedColumns(indexes, isAlarmList);
        indexes.forEach((key, index) -> unitByColumn.put(key, LimitColumns.unitOf(header.get(index))));
        rangeColumns = LimitColumns.rangeColumns(indexes, headerKeys);
        rangeColumns.removeIf(mapping::maps);
        needsNoCondition = "".equals(mapping.columnByKey().get("list mode"));
        hasTagInCondition = mapping.maps("list mode") && Objects.equals(indexes.get("tag"), indexes.get("mode"));
        if (indexes.get("mode") instanceof Integer index
                && !mapping.maps("list mode")
                && headerKeys.get(index).matches("(alarm)?(type|mode)")) {
            categoryHeader = header.get(index);
        }
        isAnalogSheet = headerKeys.contains("fieldinfo") && !indexes.containsKey("bit");
        priorityScale.detectDirection(
                indexes.get("priority") instanceof Integer index ? headerKeys.get(index) : "", headerKeys);
    }

    boolean needsSecondPass() {
        return hasAmbiguousNumber || priorityScale.widerScale().isPresent();
    }

    /** Returns a format that knows the decimal separators and the largest priority of the rows read so far. */
    LimitFormat forSecondPass() {
        LimitFormat next = new LimitFormat(priorityScale.widerScale().orElse(new PriorityScale(0)), true);
        next.decimalSeparators.addAll(decimalSeparators);
        return next;
    }
}
