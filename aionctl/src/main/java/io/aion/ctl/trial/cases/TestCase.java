package io.aion.ctl.trial.cases;

import io.aion.cache.PayloadReference;
import io.aion.ctl.json.PlainValues;
import io.aion.ctl.trial.engine.MetadataValues;
import io.aion.ctl.trial.engine.OutputKanban;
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
 * @param line the line number of the test's name, starting at 1
 * @param start the start of the simulated time
 * @param given the steps that produce the test's input
 * @param answers the stubs, by microservice name. A stubbed microservice does not run, and its stub sends each input
 *     on, with the answer's connection key and with the answer's metadata merged in
 * @param expect all kanban that each microservice must receive, by microservice name
 * @param dead all kanban that each microservice must dead-letter, by microservice name. Unlisted microservices must not
 *     dead-letter any
 */
public record TestCase(
        String name,
        int line,
        Instant start,
        List<Step> given,
        Map<String, KanbanSpec> answers,
        Map<String, List<KanbanSpec>> expect,
        Map<String, List<KanbanSpec>> dead) {

    /** One entry of {@code given}. */
    public sealed interface Step {}

    /**
     * Sends kanban as the output of the microservice {@code from}, or directly to the microservice {@code to}.
     *
     * @param from the sender, or empty if {@code to} is set
     * @param instanceNumber the sender's instance number
     * @param interval the interval between kanban, or zero for a single one
     * @param duration how long to keep sending
     * @param payloads the file with the content of each payload that the metadata refers to
     */
    public record Send(
            String from,
            String to,
            int instanceNumber,
            KanbanSpec spec,
            Duration interval,
            Duration duration,
            Map<PayloadReference, Path> payloads)
            implements Step {}

    /** Advances the simulated time. */
    public record Wait(Duration duration) implements Step {}

    /** Plays a recording with its original times. */
    public record Play(Path recording) implements Step {}

    /**
     * A kanban as a test specifies it: an input, a stub's answer or an expectation.
     *
     * @param from the sender; in an expectation, empty matches any sender
     * @param key the connection key; in an expectation, empty matches any key
     * @param files the absolute paths of the files that an input carries
     */
    public record KanbanSpec(String from, String key, Map<String, @Nullable Object> metadata, List<String> files) {

        /**
         * Returns whether an actual kanban matches this expectation. The actual kanban may have extra fields, but its
         * lists must have the expected length.
         */
        boolean matches(OutputKanban kanban) {
            return (from.isEmpty() || from.equals(kanban.sender().service()))
                    && (key.isEmpty() || key.equals(kanban.connectionKey()))
                    && isSubset(metadata, kanban.kanban().metadata());
        }

        /** Formats this kanban as a line of the test file. */
        String toLine() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("from", from);
            fields.put("key", key);
            fields.put("metadata", metadata);
            fields.values().removeIf(value -> value.equals("") || value.equals(Map.of()));
            return PlainValues.toCompactJson(fields);
        }

        static KanbanSpec of(OutputKanban kanban) {
            return new KanbanSpec(
                    kanban.sender().service(),
                    kanban.connectionKey(),
                    kanban.kanban().metadata(),
                    List.of());
        }

        private static boolean isSubset(@Nullable Object expected, @Nullable Object actual) {
            if (expected instanceof Map<?, ?> expectedFields) {
                return actual instanceof Map<?, ?> actualFields
                        && expectedFields.entrySet().stream()
                                .allMatch(field -> actualFields.containsKey(field.getKey())
                                        && isSubset(field.getValue(), actualFields.get(field.getKey())));
            }
            if (expected instanceof List<?> expectedItems) {
                return actual instanceof List<?> actualItems
                        && actualItems.size() == expectedItems.size()
                        && IntStream.range(0, actualItems.size())
                                .allMatch(i -> isSubset(expectedItems.get(i), actualItems.get(i)));
            }
            return MetadataValues.areEqual(expected, actual, BigDecimal.ZERO);
        }
    }
}
