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

class LargeBacklogTest extends SharedScene {
    private static final int KANBAN = 150;

    /** The bodies have 30 MB, and decoded several times that. */
    @Test
    void aReaderHoldsMoreUnsettledKanbanThanItsHeapHasRoomFor(@TempDir Path folder) throws Exception {
        String queue = scene.before("waves", 1);
        String samples = "123456789,".repeat(20_000);
        for (int i = 0; i < KANBAN; i++) {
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
                    .contains(BrokerScene.upTo(KANBAN).toString());
        } finally {
            reader.destroyForcibly();
        }
    }

    /** Settles none until it has all, and prints their numbers. */
    static final class HoldsAll {
        private HoldsAll() {}

        public static void main(String[] arguments) throws InterruptedException {
            BlockingQueue<Delivery> arrived = new ArrayBlockingQueue<>(KANBAN);
            ReaderSettings settings = ReaderSettings.DEFAULT.withMaxPrefetch(KANBAN);
            try (var _ = KanbanReader.open(
                    new BrokerAddress(arguments[0]), arguments[1], settings, arrived::add, Clock.systemUTC())) {
                List<Delivery> all = new ArrayList<>();
                while (all.size() < KANBAN) {
                    all.add(arrived.take());
                }
                System.out.println(all.stream()
                        .map(one -> one.kanban().metadata().get("i"))
                        .toList());
                all.forEach(Delivery::acknowledge);
            }
        }
    }
}
