package io.aion.messaging.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.BrokerAddress;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SharedScene;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a reader does not keep all unacknowledged kanban (messages) on the heap. The reader runs in a child JVM.
 */
class LargeBacklogTest extends SharedScene {
    private static final int KANBAN_COUNT = 150;

    /** The bodies total 30 MB, and several times that when decoded. The reader's JVM has a 24 MB heap. */
    @Test
    void aReaderHoldsMoreUnsettledKanbanThanItsHeapHasRoomFor(@TempDir Path folder) throws Exception {
        // Declares the input queue of instance 1 of the service "waves".
        String queue = scene.before("waves", 1);
        String samples = "123456789,".repeat(20_000);
        for (int i = 0; i < KANBAN_COUNT; i++) {
            scene.publish(queue, "application/json", "k" + i, "{\"i\":" + i + ",\"samples\":[" + samples + "0]}");
        }
        Path output = folder.resolve("output");
        Process reader = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx24m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HoldsAll.class.getName(),
                        scene.address.uri(),
                        queue)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(reader.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(Files.readString(output))
                    .contains(BrokerScene.upTo(KANBAN_COUNT).toString());
        } finally {
            reader.destroyForcibly();
        }
    }

    /** Receives all kanban before it acknowledges any, and prints their numbers. */
    static final class HoldsAll {
        private HoldsAll() {}

        public static void main(String[] arguments) throws InterruptedException {
            BlockingQueue<Delivery> arrived = new ArrayBlockingQueue<>(KANBAN_COUNT);
            ReaderSettings settings = ReaderSettings.DEFAULT.withMaxPrefetch(KANBAN_COUNT);
            try (var _ = KanbanReader.open(
                    new BrokerAddress(arguments[0]), arguments[1], settings, arrived::add, Clock.systemUTC())) {
                List<Delivery> all = new ArrayList<>();
                while (all.size() < KANBAN_COUNT) {
                    all.add(arrived.take());
                }
                System.out.println(all.stream()
                        .map(delivery -> delivery.kanban().metadata().get("i"))
                        .toList());
                all.forEach(Delivery::acknowledge);
            }
        }
    }
}
