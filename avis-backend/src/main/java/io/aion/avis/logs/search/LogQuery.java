package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.VisibleText;
import io.aion.spring.ProblemException;
import io.aion.spring.TimeParameter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A filter for log lines. A line must meet all conditions.
 *
 * @param text a case-insensitive substring, or empty for any text
 * @param service the service, or empty for any
 * @param instanceNumber the instance number, or 0 for any
 * @param minLevel the minimum level
 * @param from the earliest timestamp (inclusive), in epoch milliseconds
 * @param to the latest timestamp (exclusive)
 * @param limit the maximum number of lines
 * @param beforeSequence the sequence number below which to search, for paging
 */
record LogQuery(
        String text,
        String service,
        int instanceNumber,
        LineLevel minLevel,
        long from,
        long to,
        int limit,
        long beforeSequence) {

    static final int MAX_LIMIT = 1_000;

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_VALUE_CHARS = 1_024;
    private static final int MAX_DIGITS = 18;
    private static final Set<String> LIVE_PARAMETERS = Set.of("text", "service", "number", "level");
    private static final Set<String> SEARCH_PARAMETERS = Set.of("from", "to", "limit", "page");

    /** Parses the request parameters of a search. */
    static LogQuery forSearch(Map<String, List<String>> parameters, Instant now) {
        Set<String> allowedNames = new TreeSet<>(LIVE_PARAMETERS);
        allowedNames.addAll(SEARCH_PARAMETERS);
        return of(new QueryParameters(parameters, allowedNames), now);
    }

    /** Parses the request parameters of a live subscription. */
    static LogQuery forLive(Map<String, List<String>> parameters) {
        return of(new QueryParameters(parameters, new TreeSet<>(LIVE_PARAMETERS)), Instant.EPOCH);
    }

    private static LogQuery of(QueryParameters parameters, Instant now) {
        long from = parameters.getTime("from", now, Long.MIN_VALUE);
        long to = parameters.getTime("to", now, Long.MAX_VALUE);
        if (from >= to) {
            throw ProblemException.badRequest("'from' must be earlier than 'to'");
        }
        return new LogQuery(
                parameters.get("text", ""),
                parameters.get("service", ""),
                (int) parameters.getNumber("number", 0, 1, Integer.MAX_VALUE),
                parameters.getLevel(),
                from,
                to,
                (int) parameters.getNumber("limit", DEFAULT_LIMIT, 1, MAX_LIMIT),
                parameters.getNumber("page", Long.MAX_VALUE, 0, Long.MAX_VALUE));
    }

    /** Validates and converts request parameters. */
    private record QueryParameters(Map<String, List<String>> valuesByName, Set<String> allowedNames) {

        QueryParameters {
            valuesByName.forEach((name, values) -> {
                if (!allowedNames.contains(name)) {
                    throw ProblemException.badRequest("unknown search parameter \"" + name
                            + "\". The valid parameters are: " + String.join(", ", allowedNames));
                }
                if (values.size() != 1) {
                    throw ProblemException.badRequest(name + " is given " + values.size() + " times; give it once");
                }
                if (values.getFirst().length() > MAX_VALUE_CHARS) {
                    throw ProblemException.badRequest(name + " has more than " + MAX_VALUE_CHARS + " characters");
                }
            });
        }

        /** Treats an empty parameter as absent, because a form sends all its fields. */
        String get(String name, String fallback) {
            String value = valuesByName.getOrDefault(name, List.of("")).getFirst();
            return value.isEmpty() ? fallback : value;
        }

        long getNumber(String name, long fallback, long min, long max) {
            String value = get(name, "");
            if (value.isEmpty()) {
                return fallback;
            }
            boolean isNumeric = value.length() <= MAX_DIGITS && value.chars().allMatch(c -> c >= '0' && c <= '9');
            // -1 is below every minimum, so anything but a number is rejected below.
            long number = isNumeric ? Long.parseLong(value) : -1;
            if (number < min || number > max) {
                throw ProblemException.badRequest(
                        name.equals("page")
                                ? "the parameter 'page' must be copied from the field 'next' of the previous response, not \""
                                        + value + "\""
                                : name + " must be a number from " + min + " to " + max + ", not \"" + value + "\"");
            }
            return number;
        }

        long getTime(String name, Instant now, long fallback) {
            String value = get(name, "");
            return value.isEmpty()
                    ? fallback
                    : TimeParameter.parseOrReject(name, value, now).toEpochMilli();
        }

        LineLevel getLevel() {
            String value = get("level", "");
            return LineLevel.fromApiName(value)
                    .orElseThrow(() -> ProblemException.badRequest(
                            "level must be error, warning, info or debug, not \"" + value + "\""));
        }
    }

    /** Returns whether a block may contain matching lines. A block's id is the sequence number of its first line. */
    boolean mayMatch(Block block) {
        return block.id() < beforeSequence
                && (service.isEmpty() || block.service().equals(service))
                && block.maxLevel().compareTo(minLevel) >= 0
                && block.maxTimestamp() >= from
                && block.minTimestamp() < to;
    }

    /** Tests lines against the query, with a precompiled pattern. */
    final class LineMatcher {
        private final Pattern pattern = Pattern.compile(
                VisibleText.of(text), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

        boolean matches(LogLine line) {
            return (service.isEmpty() || line.service().equals(service))
                    && (instanceNumber == 0 || line.instanceNumber() == instanceNumber)
                    && line.level().compareTo(minLevel) >= 0
                    && line.timestamp() >= from
                    && line.timestamp() < to
                    && (text.isEmpty()
                            || VisibleText.matchesRawOrVisible(
                                    line.text(),
                                    candidate -> pattern.matcher(candidate).find()));
        }
    }
}
