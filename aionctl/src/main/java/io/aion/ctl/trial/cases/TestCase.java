package io.aion.ctl.trial.cases;

import io.aion.ctl.json.PlainValues;
import io.aion.ctl.trial.engine.Finished;
import io.aion.ctl.trial.engine.Values;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One test of {@code services.test.yml}.
 *
 * @param line of its name, from 1
 * @param start when its made-up time begins
 * @param answers what a microservice that does not run finishes for each kanban, by its name
 * @param expect all that a microservice receives, by its name
 * @param dead all that a microservice gives up, by its name; any other gives up nothing
 */
public record TestCase(
        String name,
        int line,
        Instant start,
        List<Step> given,
        Map<String, Content> answers,
        Map<String, List<Content>> expect,
        Map<String, List<Content>> dead) {

    /** One entry of {@code given}. */
    public sealed interface Step {}

    /**
     * Kanban that a microservice finishes, or that it gets directly.
     *
     * @param from empty for one that goes to {@code to}
     * @param every time between two of them; zero for a single one
     * @param length how long that goes on
     */
    public record Send(String from, String to, int number, Content content, Duration every, Duration length)
            implements Step {}

    /** Time passes. */
    public record Wait(Duration length) implements Step {}

    /** The kanban of a recording, on their own time. */
    public record Play(Path recording) implements Step {}

    /**
     * What a test says about a kanban.
     *
     * @param from its sender; empty for any
     * @param key its connection key; empty for any
     * @param files absolute paths
     */
    public record Content(String from, String key, Map<String, @Nullable Object> metadata, List<String> files) {

        /** Whether a kanban has all of this. It may have further fields, but no longer lists. */
        boolean fits(Finished kanban) {
            return (from.isEmpty() || from.equals(kanban.sender().service()))
                    && (key.isEmpty() || key.equals(kanban.key()))
                    && within(metadata, kanban.kanban().metadata());
        }

        /** As a line of the test file. */
        String line() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("from", from);
            fields.put("key", key);
            fields.put("metadata", metadata);
            fields.values().removeIf(value -> value.equals("") || value.equals(Map.of()));
            return PlainValues.line(fields);
        }

        static Content of(Finished kanban) {
            return new Content(
                    kanban.sender().service(), kanban.key(), kanban.kanban().metadata(), List.of());
        }

        private static boolean within(@Nullable Object expected, @Nullable Object actual) {
            if (expected instanceof Map<?, ?> fields) {
                return actual instanceof Map<?, ?> all
                        && fields.entrySet().stream()
                                .allMatch(field -> all.containsKey(field.getKey())
                                        && within(field.getValue(), all.get(field.getKey())));
            }
            if (expected instanceof List<?> items) {
                return actual instanceof List<?> all
                        && all.size() == items.size()
                        && IntStream.range(0, all.size()).allMatch(i -> within(items.get(i), all.get(i)));
            }
            return Values.same(expected, actual, BigDecimal.ZERO);
        }
    }
}
