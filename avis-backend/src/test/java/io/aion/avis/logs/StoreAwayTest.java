package io.aion.avis.logs;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the writer of log lines while its database is unreachable. {@code logs.stored()} returns the lines that live
 * viewers have received, whether or not the database has them.
 */
@Timeout(60)
class StoreAwayTest {

    @TempDir
    Path folder;

    @Test
    void writesAreNotAcknowledgedWhileTheStoreIsDownAndCompleteAfterwards() throws Exception {
        StoreOptions options = StoreOptions.inFolder(folder).withPort(FreePorts.next());
        EmbeddedStore first = EmbeddedStore.open(options);
        try (Logs logs = new Logs(first, "away")) {
            logs.writer.write(lines(0)).get(30, TimeUnit.SECONDS);
            first.close();
            CompletableFuture<Void> waiting = logs.writer.write(lines(1));
            await().until(() -> !logs.writer.problem().isEmpty());
            assertThat(waiting).isNotDone();
            assertThat(logs.writer.flush()).isNotDone();
            assertThat(logs.stored()).as("who watches sees it already").hasSize(2);
            try (EmbeddedStore second = EmbeddedStore.open(options)) {
                waiting.get(30, TimeUnit.SECONDS);
                assertThat(logs.writer.problem()).isEmpty();
                List<String> texts = new ArrayList<>();
                try (Logs other = new Logs(second, "away")) {
                    other.writer.indexLoaded().get(30, TimeUnit.SECONDS);
                    other.index
                            .find(block -> true)
                            .forEach(block -> other.store.read(
                                    block, line -> texts.add(line.line().text())));
                }
                assertThat(texts).containsExactly("line 0", "line 1");
            }
        }
    }

    private static List<LogLine> lines(int number) {
        return List.of(new LogLine("camera", 0, StandardStream.ANY, LineLevel.NONE, 0, "line " + number));
    }
}
