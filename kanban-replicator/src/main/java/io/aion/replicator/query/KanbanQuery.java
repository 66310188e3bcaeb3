package io.aion.replicator.query;

import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.MetadataCondition;
import io.aion.replicator.store.MetadataKeys;
import io.aion.replicator.store.PageCursor;
import io.aion.spring.ProblemException;
import io.aion.spring.TimeParameter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of {@code GET /api/kanban}. A kanban must meet all conditions.
 *
 * @param selection the conditions that the store evaluates
 * @param filter the conditions without an index, which filter the store's results
 * @param cursor the position at which the page starts
 * @param limit the maximum number of results
 */
record KanbanQuery(LogSelection selection, KanbanFilter filter, PageCursor cursor, int limit) {

    static final int DEFAULT_LIMIT = 100;
    static final int MAX_LIMIT = 1_000;

    private static final String METADATA_PREFIX = "meta.";
    /** How far another device's clock may be ahead. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

    private static final int MAX_VALUE_CHARS = 1_024;
    private static final int MAX_CONDITIONS = 16;
    /** The format of a cursor: the time in epoch microseconds, a hyphen, and the kanban's ID in hexadecimal. */
    private static final Pattern CURSOR_PATTERN = Pattern.compile("(\\d{1,18})-((?:[0-9a-f]{2})*)");

    private static final Set<String> PARAMETER_NAMES =
            Set.of("flow", "service", "key", "text", "from", "to", "limit", "next", "receipts");

    /**
     * Parses the request parameters.
     *
     * @throws ProblemException if a parameter is unknown, repeated or invalid
     */
    static KanbanQuery of(Map<String, List<String>> parameters, Instant now) {
        LogSelection selection = LogSelection.ALL;
        String key = "";
        String text = "";
        PageCursor cursor = PageCursor.NEWEST;
        int limit = DEFAULT_LIMIT;
        @Nullable Instant from = null;
        @Nullable Instant to = null;
        if (parameters.size() > MAX_CONDITIONS) {
            throw ProblemException.badRequest("more than " + MAX_CONDITIONS + " conditions");
        }
        for (Map.Entry<String, List<String>> parameter : parameters.entrySet()) {
            String name = parameter.getKey();
            String value = singleValue(name, parameter.getValue());
            switch (name) {
                case "flow" -> selection = selection.ofFlow(requireNotEmpty(name, value));
                case "service" -> selection = selection.ofServices(Set.of(requireNotEmpty(name, value)));
                case "key" -> key = requireNotEmpty(name, value);
                case "text" -> text = requireNotEmpty(name, value);
                case "receipts" -> selection = applyReceiptsParameter(value, selection);
                case "next" -> cursor = parseCursor(value);
                case "from" -> from = TimeParameter.parseOrReject(name, value, now);
                case "to" -> to = TimeParameter.parseOrReject(name, value, now);
                case "limit" -> limit = parseLimit(value);
                default -> selection = selection.with(parseMetadataCondition(name, value));
            }
        }
        if (to == null && !parameters.containsKey("flow")) {
            // Exclude kanban that are dated more than MAX_CLOCK_SKEW in the future, because they would fill the first
            // page and hide the current kanban. A single flow is small enough to show in full.
            selection = selection.before(ChronoUnit.MICROS.between(Instant.EPOCH, now.plus(MAX_CLOCK_SKEW)));
        }
        return new KanbanQuery(withTimeRange(selection, from, to), new KanbanFilter(text, key), cursor, limit);
    }

    private static String singleValue(String name, List<String> values) {
        if (values.size() != 1) {
            throw ProblemException.badRequest(name + " is given " + values.size() + " times; give it once");
        }
        if (values.getFirst().length() > MAX_VALUE_CHARS || name.length() > MAX_VALUE_CHARS) {
            throw ProblemException.badRequest("a query parameter has more than " + MAX_VALUE_CHARS + " characters");
        }
        return values.getFirst();
    }

    private static String requireNotEmpty(String name, String value) {
        if (value.isEmpty()) {
            throw ProblemException.badRequest(name + " is empty; give a value or leave it out");
        }
        return value;
    }

    /**
     * Applies the parameter {@code receipts}. A receipt is a log entry which records that a handler finished without an
     * output.
     */
    private static LogSelection applyReceiptsParameter(String value, LogSelection selection) {
        return switch (value) {
            case "true" -> selection;
            case "false" -> selection.withoutReceipts();
            default -> throw ProblemException.badRequest("'receipts' must be true or false, not \"" + value + "\"");
        };
    }

    private static int parseLimit(String value) {
        try {
            int limit = Integer.parseInt(value);
            if (limit >= 1 && limit <= MAX_LIMIT) {
                return limit;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw ProblemException.badRequest("limit must be a number from 1 to " + MAX_LIMIT + ", not \"" + value + "\"");
    }

    private static PageCursor parseCursor(String value) {
        Matcher matcher = CURSOR_PATTERN.matcher(value);
        if (!matcher.matches()) {
            throw ProblemException.badRequest(
                    "the parameter 'next' must be copied from the field 'next' of the previous response, not \"" + value
                            + "\"");
        }
        return new PageCursor(
                Long.parseLong(matcher.group(1)),
                new String(HexFormat.of().parseHex(matcher.group(2)), StandardCharsets.UTF_8));
    }

    /** Formats a cursor for the parameter {@code next}. It needs no URL encoding. */
    static String formatCursor(PageCursor cursor) {
        return cursor.at() + "-" + HexFormat.of().formatHex(cursor.id().getBytes(StandardCharsets.UTF_8));
    }

    private static LogSelection withTimeRange(LogSelection selection, @Nullable Instant from, @Nullable Instant to) {
        if (from != null && to != null && !from.isBefore(to)) {
            throw ProblemException.badRequest("'from' must be before 'to'");
        }
        LogSelection withStart =
                from == null ? selection : selection.since(ChronoUnit.MICROS.between(Instant.EPOCH, from));
        return to == null ? withStart : withStart.before(ChronoUnit.MICROS.between(Instant.EPOCH, to));
    }

    private static MetadataCondition parseMetadataCondition(String name, String value) {
        if (!name.startsWith(METADATA_PREFIX) || name.length() == METADATA_PREFIX.length()) {
            throw ProblemException.badRequest("unknown query parameter \"" + name + "\"; the valid parameters are "
                    + String.join(", ", PARAMETER_NAMES.stream().sorted().toList())
                    + " and meta.<path>, for instance meta.load=1");
        }
        return new MetadataCondition(
                MetadataKeys.toFieldPath(name.substring(METADATA_PREFIX.length())), possibleValues(value));
    }

    /**
     * Returns the metadata values that a parameter's text may stand for. For example, {@code 1} matches the number 1
     * and the string "1", while {@code "1"} in double quotes matches only the string.
     */
    private static List<@Nullable Object> possibleValues(String value) {
        if (value.length() >= 2 && value.startsWith("\"") && value.endsWith("\"")) {
            return List.of(value.substring(1, value.length() - 1));
        }
        return switch (value) {
            case "true", "false" -> List.of(value, Boolean.valueOf(value));
            case "null" -> Arrays.asList(value, null);
            default -> {
                Object number = parseNumber(value);
                yield number == null ? List.of(value) : List.of(value, number);
            }
        };
    }

    /**
     * Parses a number as a long if that is exact, and otherwise as a double. Returns null if the text is not a number
     * or is longer than 25 characters.
     */
    private static @Nullable Object parseNumber(String value) {
        if (value.length() > 25) {
            return null;
        }
        try {
            BigDecimal number = new BigDecimal(value);
            try {
                return number.longValueExact();
            } catch (ArithmeticException e) {
                return number.doubleValue();
            }
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
