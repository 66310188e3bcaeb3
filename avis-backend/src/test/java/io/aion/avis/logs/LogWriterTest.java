package io.aion.avis.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.LogRetention;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code LogWriter.runBetweenWrites}, which runs a task on the thread that stores log lines. */
class LogWriterTest {

    @Test
    @Timeout(120)
    void aTaskThatArrivesDuringAWriteRunsOnce() throws Exception {
        Clock clock = Clock.systemUTC();
        try (EmbeddedStore server = EmbeddedStore.open(StoreOptions.inMemory());
                LogStore store = new LogStore(StoreDatabase.connect(server.url() + "/aion", Duration.ofSeconds(30)));
                LogWriter writer = new LogWriter(
                        store,
                        new BlockIndex(),
                        new LogRetention(Duration.ofDays(1).toMillis(), 1 << 20),
                        clock,
                        _ -> {})) {
            writer.start();
            writer.indexLoaded().get();
            Semaphore runs = new Semaphore(0);
            LogLine line = new LogLine("reader", 1, StandardStream.ANY, LineLevel.INFO, clock.millis(), "ready");

            // The lock delays the write, so that the writer's own thread adds the task when the write completes.
            synchronized (writer) {
                var _ = writer.write(List.of(line)).thenRun(() -> writer.runBetweenWrites(runs::release));
            }
            runs.acquire();

            // Each run of the first task adds a permit, so a repeated run would leave one.
            CompletableFuture<Integer> furtherRuns = new CompletableFuture<>();
            writer.runBetweenWrites(() -> furtherRuns.complete(runs.availablePermits()));
            assertThat(furtherRuns.get()).isZero();
        }
    }
}
