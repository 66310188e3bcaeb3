package io.aion.replicator.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.replicator.StoredBatches;
import io.aion.replicator.retention.RetentionLimits;
import io.aion.replicator.retention.RetentionTask;
import io.aion.replicator.store.KanbanStore;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that a log in the batch format of an earlier release gives the same responses as in that release. The recorded
 * log has 240 kanban (messages) in two buckets (stored groups) of 120. They form 80 flows through the microservices
 * sensor, control and valve.
 */
class WholeBatchesTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-01-01T00:01:00Z"), ZoneOffset.UTC);

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final JsonNode recorded;
    private final KanbanStore store;
    private final KanbanLog log;

    WholeBatchesTest() throws IOException {
        recorded = StoredBatches.read();
        store = StoredBatches.open(embedded.url());
        log = new KanbanLog(store, CLOCK);
    }

    @AfterEach
    void close() {
        store.close();
        embedded.close();
    }

    @Test
    void pagingReturnsEveryKanban() {
        assertMatchesRecorded(findAll(Map.of()), 240);
    }

    @Test
    void kanbanAreFoundBySenderTextMetadataAndId() {
        assertThat(findAll(Map.of("service", List.of("valve")))).hasSize(80);
        // The text is in the kanban of control, of which one has an invalid body.
        assertThat(findAll(Map.of("text", List.of("弁")))).hasSize(79);
        assertThat(findAll(Map.of("meta.names", List.of("operator 47")))).hasSize(1);
        assertThat(log.get(recorded.at("/kanban/200/id").asString(), "")).isPresent();
    }

    @Test
    void tracesHaveEveryHop() {
        assertThat(recorded.path("traces")).hasSize(2).allSatisfy(trace -> {
            List<Trace.Hop> hops =
                    log.trace(trace.path("flow").asString()).orElseThrow().hops();
            assertThat(hops).extracting(Trace.Hop::service).containsExactly("sensor", "control", "valve");
            assertContainsRecordedFields(hops, trace.path("hops"));
        });
    }

    @Test
    void retentionDropsOneBucketAndSplitsTheOther() {
        // Keeps 90 of the 240 kanban.
        RetentionLimits limits = new RetentionLimits(Duration.ofDays(1), 90, Long.MAX_VALUE);
        try (RetentionTask retention = new RetentionTask(store, limits, Duration.ofDays(1), CLOCK)) {
            assertThat(retention.sweep()).isEqualTo(150);
        }
        assertMatchesRecorded(findAll(Map.of()), 90);
    }

    /** Reads all pages, as the recording for a dry run does. */
    private List<KanbanView> findAll(Map<String, List<String>> conditions) {
        Map<String, List<String>> query = new HashMap<>(conditions);
        query.put("limit", List.of("50"));
        List<KanbanView> all = new ArrayList<>();
        while (true) {
            KanbanView.Page page = log.find(query);
            all.addAll(page.kanban());
            if (!(page.next() instanceof String next)) {
                return all;
            }
            query.put("next", List.of(next));
        }
    }

    private void assertMatchesRecorded(List<KanbanView> newest, int count) {
        assertThat(newest).hasSize(count);
        assertContainsRecordedFields(newest, recorded.path("kanban"));
    }

    /** Checks only the recorded fields, because a later release may add fields. */
    private static void assertContainsRecordedFields(List<?> actual, JsonNode earlier) {
        JsonNode answers = JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsString(actual));
        for (int i = 0; i < actual.size(); i++) {
            assertThat(answers.get(i).properties()).containsAll(earlier.get(i).properties());
        }
    }
}
