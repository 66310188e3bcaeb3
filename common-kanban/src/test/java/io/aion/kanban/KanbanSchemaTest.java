package io.aion.kanban;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.aion.testing.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Checks that the published JSON schema and the codec accept the same kanban (messages). */
class KanbanSchemaTest {

    private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(schemaText());

    /** Values of all types, and those at the limits: the largest int, and 4,096 characters for a text or key. */
    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "0",
            "-1",
            "2147483647",
            "2147483648",
            "1.5",
            "\"\"",
            "\"text\"",
            "\"" + "x".repeat(4_096) + "\"",
            "\"" + "x".repeat(4_097) + "\"",
            "[]",
            "[\"a.jpg\"]",
            "[1]",
            "[null]",
            "{}",
            "{\"load\":0.93,\"deep\":[{\"a\":null}]}",
            "{\"" + "k".repeat(4_097) + "\":1}");

    private static final List<String> FIELDS = List.of(
            "startAt",
            "finishAt",
            "nextDeviceName",
            "connectionKey",
            "processNumber",
            "priorSuccess",
            "dataPath",
            "fileList",
            "metadata");

    @Test
    void schemaAcceptsExactlyTheKanbanThatTheCodecAccepts() {
        AtomicInteger valid = new AtomicInteger();
        AtomicInteger invalid = new AtomicInteger();
        // 3,000 runs, each with its own random seed.
        Seeds.forEach(3_000, random -> {
            String json = randomKanbanJson(random);
            boolean accepted = accepted(json);
            assertThat(SCHEMA.validate(json, InputFormat.JSON).isEmpty())
                    .as(() -> json)
                    .isEqualTo(accepted);
            (accepted ? valid : invalid).incrementAndGet();
        });
        // Both outcomes must be common, unless only a few seeds were run.
        assertThat(valid.get() + invalid.get() < 1_000 || (valid.get() > 100 && invalid.get() > 100))
                .as("%d valid and %d invalid kanban were generated", valid.get(), invalid.get())
                .isTrue();
    }

    @Test
    void schemaAcceptsTheCodecsOutput() {
        Kanban kanban = new Kanban(
                "2006-01-02T15:04:05.000+09:00",
                "",
                "edge",
                "alert",
                3,
                true,
                "/data",
                List.of("a", "b"),
                Map.of("n", 1, "deep", List.of(1.5, "x")));
        String json = new String(KanbanCodec.toJson(kanban), StandardCharsets.UTF_8);
        assertThat(SCHEMA.validate(json, InputFormat.JSON)).isEmpty();
    }

    @Test
    void schemaAndCodecHaveTheSameFileLimit() {
        for (int count : new int[] {10_000, 10_001}) {
            String json = "{\"fileList\":[" + "\"a\",".repeat(count - 1) + "\"a\"]}";
            assertThat(SCHEMA.validate(json, InputFormat.JSON).isEmpty())
                    .isEqualTo(accepted(json))
                    .isEqualTo(count == 10_000);
        }
    }

    private static boolean accepted(String json) {
        try {
            return !KanbanCodec.decode(KanbanCodec.JSON_CONTENT_TYPE, json.getBytes(StandardCharsets.UTF_8))
                    .foreign();
        } catch (BadKanban e) {
            return false;
        }
    }

    /**
     * Returns an object with at least one kanban field. An object without any is a foreign message, which the schema
     * does not describe.
     */
    private static String randomKanbanJson(Random random) {
        List<String> members = new ArrayList<>();
        int first = random.nextInt(FIELDS.size());
        // Avoid duplicate names, because a schema cannot specify which value counts.
        for (int field : random.nextBoolean() ? new int[] {first} : new int[] {first, (first + 1) % FIELDS.size()}) {
            members.add("\"" + FIELDS.get(field) + "\":" + VALUES.get(random.nextInt(VALUES.size())));
        }
        if (random.nextInt(4) == 0) {
            // A field that this version does not know.
            members.add("\"newer\":" + VALUES.get(random.nextInt(VALUES.size() - 1)));
        }
        return "{" + String.join(",", members) + "}";
    }

    private static String schemaText() {
        try (InputStream in = KanbanSchemaTest.class.getResourceAsStream("kanban.schema.json")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
