package io.aion.avis.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.store.LineErasure;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.TestMongo;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the erasure of stored log lines that mention a person, here the id 4711. Lines are stored in blocks per
 * service. An erased line becomes a placeholder, and a fully erased block is deleted.
 */
@Timeout(60)
@OnMongoDb
class LineErasureTest {

    private static LogLine line(String service, long at, String text) {
        return new LogLine(service, 1, StandardStream.ANY, LineLevel.NONE, at, text);
    }

    /** Returns each stored line as "SERVICE TEXT", sorted. */
    private static List<String> texts(Logs logs) {
        List<String> texts = new ArrayList<>();
        logs.index
                .find(block -> true)
                .forEach(block -> logs.store.read(
                        block,
                        stored -> texts.add(
                                stored.line().service() + " " + stored.line().text())));
        return texts.stream().sorted().toList();
    }

    @Test
    void linesAreErasedDuringConcurrentWritesAndStayErasedAfterARestart() throws Exception {
        try (EmbeddedStore server = EmbeddedStore.open(StoreOptions.inMemory())) {
            String url = TestMongo.insteadOf(server.url()) + "/erase";
            try (Logs logs = new Logs(url, Clock.systemUTC())) {
                LineErasure erasure = new LineErasure(logs.store, logs.index, logs.writer);
                logs.writer
                        .write(List.of(
                                line("door", 1, "seen 4711"), line("door", 2, "open"), line("camera", 3, "4711 again")))
                        .get(30, TimeUnit.SECONDS);
                // The last argument selects a dry run, which only counts the matches.
                assertThat(erasure.erase(block -> true, line -> line.text().contains("4711"), true))
                        .isEqualTo(2);
                Thread writer =
                        Thread.ofVirtual().start(() -> IntStream.range(0, 500).forEach(i -> write(logs, i)));
                assertThat(erasure.erase(block -> true, line -> line.text().contains("4711"), false))
                        .isEqualTo(2);
                assertThat(erasure.erase(block -> true, line -> line.text().contains("4711"), false))
                        .isZero();
                writer.join();
                logs.writer.flush().get(30, TimeUnit.SECONDS);
            }
            try (Logs again = new Logs(url, Clock.systemUTC())) {
                again.writer.indexLoaded().get(30, TimeUnit.SECONDS);
                // The two original lines of "door", and the 500 that were written concurrently.
                assertThat(texts(again))
                        .hasSize(502)
                        .contains("door " + LineErasure.PLACEHOLDER, "door open", "door more 0", "door more 499")
                        .noneMatch(text -> text.contains("4711"))
                        .as("a block without other lines goes")
                        .noneMatch(text -> text.startsWith("camera"));
            }
        }
    }

    private static void write(Logs logs, int number) {
        try {
            logs.writer.write(List.of(line("door", 10, "more " + number)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
