package io.aion.replicator.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.log.LogPosition;
import io.aion.replicator.Stores;
import io.aion.replicator.store.KanbanStore;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the kanban (message) log of each earlier release can still be read. Each archive in
 * {@code testing/system-tests/stored} has a release's database, and that release's API responses in answers.json.
 */
class ReleasedLogsTest {

    private static final JsonMapper JSON = JsonMapper.shared();

    static List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../testing/system-tests/stored"))) {
            return files.filter(file -> file.toString().endsWith(".tar.gz")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void logOfAReleaseHasAllItsKanbanAndTraces(Path release, @TempDir Path unpacked) throws Exception {
        Process tar = new ProcessBuilder("tar", "-xzf", release.toString(), "-C", unpacked.toString()).start();
        assertThat(tar.waitFor()).isZero();
        JsonNode answers = JSON.readTree(Files.readString(unpacked.resolve("answers.json")));
        JsonNode recorded = answers.path("/api/kanban?limit=500").path("kanban");
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inFolder(unpacked.resolve("state/store")));
                KanbanStore store = Stores.open(embedded.url() + "/aion")) {
            store.prepare();
            KanbanLog log = new KanbanLog(store, Clock.systemUTC());
            List<KanbanView> all = allKanban(log);
            assertThat(all).hasSize(recorded.size()).isNotEmpty();
            for (JsonNode kanban : recorded) {
                KanbanView view =
                        KanbanView.of(log.get(kanban.path("id").asString(), "").orElseThrow());
                assertThat(JSON.readTree(JSON.writeValueAsString(view)).properties())
                        .containsAll(kanban.properties());
            }
            assertThat(traces(log, all)).allMatch(Trace::complete);
            assertThat(store.position(Names.LOG_STREAM))
                    .extracting(LogPosition::id)
                    .isNotNull();
        }
    }

    private static List<KanbanView> allKanban(KanbanLog log) {
        return log.find(Map.of("limit", List.of("500"), "to", List.of("2999-01-01T00:00:00Z")))
                .kanban();
    }

    private static List<Trace> traces(KanbanLog log, List<KanbanView> kanban) {
        return kanban.stream()
                .map(KanbanView::flow)
                .distinct()
                .map(flow -> log.trace(flow).orElseThrow())
                .toList();
    }
}
