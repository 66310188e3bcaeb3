package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.Level;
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
 * @param number the instance number, or 0 for any
 * @param level the minimum level
 * @param from the earliest timestamp (inclusive), in epoch milliseconds
 * @param to the latest timestamp (exclusive)
 * @param limit the maximum number of lines
 * @param before the sequence number below which to search, for paging
 */
record LogQuery(String text, String service, int number, Level level, long from, long to, int limit, long before) {

    static final int MAX_LIMIT = 1_000;

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_VALUE_CHARS = 1_024;
    private static final int MAX_DIGITS = 18;
    private static final Set<String> LIVE_PARAMETERS = Set.of("text", "service", "number", "level");
    private static final Set<String> SEARCH_PARAMETERS = Set.of("from", "to", "limit", "page");

    /** Parses the request parameters of a search. */
    static LogQuery forSearch(Map<String, List<String>> parameters, Instant now) {
        Set<String> known = new TreeSet<>(LIVE_PARAMETERS);
        known.addAll(SEARCH_PARAMETERS);
        return of(new Parameters(parameters, known), now);
    }

    /** Parses the request parameters of a live subscription. */
    static LogQuery forLive(Map<String, List<String>> parameters) {
        return of(new Parameters(parameters, new TreeSet<>(LIVE_PARAMETERS)), Instant.EPOCH);
    }

    private static LogQuery of(Parameters params, Instant now) {
        long from = params.time("from", now, Long.MIN_VALUE);
        long to = params.time("to", now, Long.MAX_VALUE);
        if (from >= to) {
            throw ProblemException.badRequest("from must be before to");
        }
        return new LogQuery(
                params.get("text", ""),
                params.get("service", ""),
                (int) params.number("number", 0, 1, Integer.MAX_VALUE),
                params.level(),
                from,
                to,
                (int) params.number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT),
                params.number("page", Long.MAX_VALUE, 0, Long.MAX_VALUE));
    }

    /** Validates and converts request parameters. */
    private record Parameters(Map<String, List<String>> all, Set<String> known) {

        Parameters {
            all.forEach((name, values) -> {
                if (!known.contains(name)) {
                    throw ProblemException.badRequest(
                            "there is no condition \"" + name + "\"; there are " + String.join(", ", known));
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
            String value = all.getOrDefault(name, List.of("")).getFirst();
            return value.isEmpty() ? fallback : value;
        }

        long number(String name, long fallback, long min, long max) {
            String value = get(name, "");
            if (value.isEmpty()) {
                return fallback;
            }
            boolean digits = value.length() <= MAX_DIGITS && value.chars().allMatch(c -> c >= '0' && c <= '9');
            // -1 is below every minimum, so anything but a number is rejected below.
            long number = digits ? Long.parseLong(value) : -1;
            if (number < min || number > max) {
                throw ProblemException.badRequest(
                        name.equals("page")
                                ? "page must be what the answer before gave as next, not \"" + value + "\""
                                : name + " must be a number from " + min + " to " + max + ", not \"" + value + "\"");
            }
            return number;
        }

        long time(String name, Instant now, long fallback) {
            String value = get(name, "");
            return value.isEmpty()
                    ? fallback
                    : TimeParameter.require(name, value, now).toEpochMilli();
        }

        Level level() {
            String value = get("level", "");
            return Level.ofWord(value)
                    .orElseThrow(() -> ProblemException.badRequest(
                            "level must be error, warning, info or debug, not \"" + value + "\""));
        }
    }

    /** Returns whether a block may contain matching lines. A block's id is the sequence number of its first line. */
    boolean mayBeIn(Block block) {
        return block.id() < before
                && (service.isEmpty() || block.service().equals(service))
                && block.worst().compareTo(level) >= 0
                && block.to() >= from
                && block.from() < to;
    }

    /** Tests lines against the query, with a precompiled pattern. */
    final class Match {
        private final Pattern pattern = Pattern.compile(
                VisibleText.of(text), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

        boolean matches(LogLine line) {
            return (service.isEmpty() || line.service().equals(service))
                    && (number == 0 || line.number() == number)
                    && line.level().compareTo(level) >= 0
                    && line.at() >= from
                    && line.at() < to
                    && (text.isEmpty()
                            || VisibleText.rawOrVisible(
                                    line.text(), one -> pattern.matcher(one).find()));
        }
    }
}
