package io.aion.replicator.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.store.Documents;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.StoredKanban;
import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import io.aion.spring.DataLinks;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.TestMongo;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the signed download links for the files that are attached to a logged kanban (message). */
@OnMongoDb
class FileLinksTest {

    @TempDir
    static Path home;

    @Test
    void linkContainsThePathTheExpiryTimeAndASignature() {
        // A link expires at the end of the next day, which is 172,800 s after the epoch.
        assertThat(links("", List.of("/var/lib/aion/Data/camera_1/a b.jpg")).getFirst())
                .startsWith("/api/data?path=%2Fvar%2Flib%2Faion%2FData%2Fcamera_1%2Fa+b.jpg&until=172800&proof=");
    }

    @Test
    void relativeNameIsResolvedInTheKanbansFolderOrElseInTheSendersFolder() {
        assertThat(links("/data", List.of("a.jpg")).getFirst()).contains("path=%2Fdata%2Fa.jpg&");
        assertThat(links("", List.of("a.jpg")).getFirst()).contains("path=camera.front_1%2Fa.jpg&");
    }

    @Test
    void numberOfLinksIsLimited() {
        assertThat(links("", IntStream.range(0, 5_000).mapToObj(i -> i + ".jpg").toList()))
                .hasSize(FileLinks.MAX_LINKS);
    }

    /**
     * Logs a kanban from instance 1 of "camera.front" with these files, and returns their links at the epoch.
     * {@code dataPath} is the kanban's own folder, or empty.
     */
    private static List<String> links(String dataPath, List<String> files) {
        try (EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
                KanbanStore store = Stores.open(Stores.newDatabase(TestMongo.insteadOf(embedded.url())))) {
            AMQP.BasicProperties properties = TrailHeaders.toProperties(
                    Entries.trail("k", "k", "camera.front", 1), KanbanCodec.JSON_CONTENT_TYPE);
            byte[] body = KanbanCodec.toJson(Kanban.empty().withFiles(dataPath, files));
            Documents.write(
                    store,
                    List.of(KanbanDocument.of(Entries.entry(properties, body), 0)
                            .getFirst()
                            .document()));
            StoredKanban kanban =
                    store.findByIds(List.of("k"), LogSelection.ALL).kanban().getFirst();
            DataLinks links = new DataLinks(
                    ApiToken.readOrCreate(new AionHome(home)), Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
            return new FileLinks(links)
                    .filesOf(kanban).stream().map(FileLinks.KanbanFile::link).toList();
        }
    }
}
