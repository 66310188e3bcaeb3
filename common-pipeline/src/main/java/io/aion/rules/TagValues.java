package io.aion.rules;

import io.aion.kanban.KanbanId;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads tags (a machine's named values), times and limits for the trend charts. It interprets kanban and conditions as
 * the rules do, so that a chart shows the same values and limits that an alarm has compared.
 *
 * <p>A tag can select one bit of an integer value, which PLCs call a <em>word</em>. For example, {@code faults.3} is
 * bit 3 of the word {@code faults}.
 */
public final class TagValues {

    private TagValues() {}

    /**
     * Returns the event time in epoch milliseconds: the {@linkplain #measurementTime measurement time} if there is one, or
     * else the start of the flow.
     *
     * @param flowId the flow's ID, which normally encodes its start time
     * @param fallback the result if the ID encodes no time
     */
    public static long eventTime(Map<String, @Nullable Object> metadata, String flowId, long fallback) {
        return measurementTime(metadata) instanceof Long time
                ? time
                : KanbanId.timestampMillis(flowId).orElse(fallback);
    }

    /**
     * Returns the measurement time of a value from a machine's history, or of the value behind an alarm. Returns null
     * for a live value.
     */
    static @Nullable Long measurementTime(Map<String, @Nullable Object> metadata) {
        Map<String, @Nullable Object> info = MachineId.machineInfo(metadata);
        Object time = Boolean.TRUE.equals(info.get("history"))
                ? info.get("time")
                : Metadata.asObject(metadata.get("alarm")).get("measured");
        try {
            return time instanceof String text ? Instant.parse(text).toEpochMilli() : null;
        } catch (DateTimeException | ArithmeticException e) {
            return null; // A user's own field happens to have this name.
        }
    }

    /** Returns whether a field is the user's data, and not one that AION adds. */
    public static boolean isTag(String path) {
        return !PartialReadings.rootField(path.replace("\"", "")).matches("machine|aionPage|aion-.*");
    }

    /**
     * Returns the paths at which a kanban may contain a tag, in order of precedence. A connector puts a value into
     * {@code machine.minor} if its change is within the connector's deadband.
     */
    public static List<String> pathsOf(String tag) {
        return Stream.of(tag, Limit.fieldOf(tag))
                .distinct()
                .flatMap(name -> Stream.of(name, "machine.minor." + name))
                .toList();
    }

    /** Returns whether the kanban has a field or a bit at the path, even if its value is null. */
    public static boolean has(Map<String, @Nullable Object> metadata, String path) {
        return Metadata.has(metadata, path) || readBit(metadata, path) != null;
    }

    /** Returns the value at a path; null if there is none. */
    public static @Nullable Object valueAt(Map<String, @Nullable Object> metadata, String path) {
        return Metadata.has(metadata, path)
                ? Metadata.get(metadata, path)
                : readBit(metadata, path) instanceof Boolean isSet ? isSet : null;
    }

    /**
     * Returns the word that contains a bit, such as {@code faults} for {@code faults.3}. Returns any other tag
     * unchanged.
     */
    public static String wordOf(String tag) {
        return TagPath.of(tag).word() instanceof TagPath word ? word.tag() : tag;
    }

    /**
     * Reads a path that selects a bit, such as {@code faults.3} or {@code faults bit 3} (see {@link TagPath}). Returns
     * null for any other path, or if the word is missing.
     */
    private static @Nullable Object readBit(Map<String, @Nullable Object> metadata, String path) {
        // Rule out most paths cheaply before parsing, such as machine.name, which the log looks up in every kanban.
        // A bit selector has a separator, and ends with a digit, or with a dot and one hexadecimal digit.
        if (path.isEmpty()
                || !(Character.isDigit(path.charAt(path.length() - 1)) || path.startsWith(".", path.length() - 2))
                || path.chars().noneMatch(c -> c == ' ' || c == '/' || c == '.')) {
            return null;
        }
        TagPath parsed = TagPath.of(path);
        return parsed.word() != null
                        && (metadata.containsKey(parsed.word().field())
                                || Metadata.has(metadata, parsed.word().tag()))
                ? parsed.valueIn(metadata)
                : null;
    }

    /**
     * Returns the value of the grouping field {@code by} as a text. If the kanban lacks the field, {@code machine.name}
     * and {@code machine.unit} are derived from the {@link MachineId}, and any other field gives an empty string.
     */
    public static String groupName(Map<String, @Nullable Object> metadata, String by, String sender) {
        if (valueAt(metadata, by) instanceof Object value) {
            return Metadata.toText(value);
        }
        String machine = OriginResolver.PLAIN.nameOf(metadata, sender);
        return by.equals(LimitTable.MACHINE_FIELD)
                ? machine
                : by.equals(MachineId.UNIT_FIELD) ? MachineId.unitOf(machine) : "";
    }

    /** Returns a limit for each plain comparison in a condition such as {@code bar > 180 or bar < 20}. */
    public static List<Limit> limitsInCondition(String condition) {
        return PlainComparison.in(condition).stream()
                .filter(PlainComparison::hasFixedLimit)
                .map(test -> test.isUpper()
                        ? Limit.of(test.tag(), null, new BigDecimal(test.limit()), BigDecimal.ZERO, 0, "", "")
                        : Limit.of(test.tag(), new BigDecimal(test.limit()), null, BigDecimal.ZERO, 0, "", ""))
                .toList();
    }
}
