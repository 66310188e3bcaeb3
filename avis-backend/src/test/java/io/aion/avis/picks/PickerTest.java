package io.aion.avis.picks;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.picks.rules.RuleTimeBudget;
import io.aion.avis.picks.state.PickLimits;
import io.aion.avis.picks.state.PickTime;
import io.aion.avis.picks.state.PickView;
import io.aion.avis.picks.state.Picks;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.FreePorts;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the picker, which selects important log lines (picks), counts each line once despite restarts and
 * overload. A {@code Scene} holds the log store and the picker; {@code say} logs lines, and {@code picks} returns each
 * pick as "COUNT TEXT".
 */
@Timeout(120)
class PickerTest {

    @TempDir
    Path folder;

    @Test
    void aRestartLosesNothingAndCountsNothingTwice() throws Exception {
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inMemory())) {
            try (Scene scene = new Scene(store, "restart").started()) {
                scene.say("ERROR no camera", "ERROR no camera");
                await().until(() -> scene.picks().equals(List.of("2 no camera")));
            }
            try (Scene scene = new Scene(store, "restart")) {
                // The picker has not started yet.
                scene.say("ERROR no camera", "ERROR no labels");
                scene.picker.start();
                await().until(() -> scene.picks().size() == 2);
                assertThat(scene.picks()).containsExactlyInAnyOrder("3 no camera", "1 no labels");
            }
        }
    }

    /** Simulates a kill: the first picker is never closed before the second starts, so it has not stored its state. */
    @Test
    void aKillLosesNothing() throws Exception {
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inMemory());
                Scene killed = new Scene(store, "kill").started()) {
            killed.say("ERROR no camera", "ERROR no camera");
            await().until(() -> killed.picks().equals(List.of("2 no camera")));
            try (Scene next = new Scene(store, "kill").started()) {
                await().until(() -> next.picks().equals(List.of("2 no camera")));
            }
        }
    }

    @Test
    void linesThatOverflowTheQueueAreReadFromTheStore() throws Exception {
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inMemory());
                Scene scene = new Scene(store, "fast").started()) {
            scene.say("ERROR no camera");
            await().until(() -> !scene.picks().isEmpty());
            String long30k = " " + "x".repeat(30_000);
            // These lines exceed the capacity of the queue.
            scene.say(IntStream.range(0, 300)
                    .mapToObj(i -> "ERROR no camera" + (i % 2 == 0 ? "" : long30k))
                    .toArray(String[]::new));
            await().until(() ->
                    scene.views().stream().mapToInt(view -> view.count()).sum() == 301);
        }
    }

    @Test
    void missedLinesAreReadOnceMongoDbIsBack() throws Exception {
        StoreOptions options = StoreOptions.inFolder(folder).withPort(FreePorts.next());
        EmbeddedStore first = EmbeddedStore.open(options);
        try (Scene scene = new Scene(first, "withheld", Duration.ofSeconds(2)).started()) {
            scene.say("ERROR no camera");
            await().until(() -> !scene.picks().isEmpty());
            // While this change blocks the picker, it misses a line and the store (a stand-in for MongoDB) stops.
            scene.picker.change(picks -> {
                scene.feed.markMissed();
                scene.say("ERROR no labels");
                first.close();
                return true;
            });
            await().atMost(Duration.ofSeconds(40))
                    .until(() -> scene.picker.problem().startsWith("could not reread the stored log lines"));
            try (EmbeddedStore _ = EmbeddedStore.open(options)) {
                await().atMost(Duration.ofSeconds(40)).until(() -> scene.picks().size() == 2);
            }
        }
    }

    /** The long test run uses a million lines. */
    private static final int FLOOD = Integer.getInteger("aion.kills", 1) > 1 ? 1_000_000 : 30_000;

    /** Runs in a process with a third of the memory that AION has for all its services. */
    @Test
    @Timeout(900)
    void floodOfDistinctLinesKeepsMemoryAndCpuFlatAndHidesNoError() throws Exception {
        Path output = folder.resolve("said");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx32m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Flood.class.getName(),
                        String.valueOf(FLOOD))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(14, TimeUnit.MINUTES)).isTrue();
            String[] found = Files.readString(output).strip().split(" ");
            assertThat(found)
                    .as("error count, memory growth and CPU growth in: %s", String.join(" ", found))
                    .hasSize(3);
            // One error in each of the ten parts.
            assertThat(found[0]).isEqualTo("10");
            assertThat(Double.parseDouble(found[1])).as("growth of memory").isLessThan(1.2);
            assertThat(Double.parseDouble(found[2]))
                    .as("growth of processor time")
                    .isLessThan(2);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /**
     * Feeds distinct lines from ten services to the picks, in ten parts with one error each. Prints the number of
     * picked errors, and the growth of memory and processor time.
     */
    static final class Flood {
        private static final int PARTS = 10;

        public static void main(String[] args) {
            int part = Integer.parseInt(args[0]) / PARTS;
            // At most 5,000 groups of similar lines, and no learning period.
            Picks picks = new Picks(new PickLimits(5_000, 0, false), new RuleTimeBudget(System::nanoTime));
            Random random = new Random(1);
            double[] memory = new double[PARTS];
            double[] time = new double[PARTS];
            long date = 1_769_854_830_000L;
            for (int i = 0; i < PARTS; i++) {
                long begun = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                for (int line = 0; line < part; line++) {
                    date++;
                    boolean error = line == part / 2;
                    picks.add(line(date, error ? "no camera" : randomText(random), error), new PickTime(date, date));
                }
                time[i] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begun;
                System.gc();
                memory[i] = Runtime.getRuntime().totalMemory()
                        - Runtime.getRuntime().freeMemory();
            }
            picks.tick(new PickTime(date + 1, date + 60_000), name -> false, false);
            List<PickView> found =
                    picks.page(new PickView.Period(0, date + 2, date), false).picks();
            System.out.println(
                    found.stream().mapToInt(PickView::count).sum() + " " + growth(memory) + " " + growth(time));
        }

        private static StoredLine line(long sequence, String text, boolean error) {
            LineLevel level = error ? LineLevel.ERROR : LineLevel.NONE;
            return new StoredLine(
                    sequence, 1, new LogLine("s" + sequence % 10, 1, StandardStream.ANY, level, sequence, text));
        }

        private static String randomText(Random random) {
            char[] text = new char[60];
            for (int at = 0; at < text.length; at++) {
                text[at] = at % 6 == 5 ? ' ' : (char) ('a' + random.nextInt(26));
            }
            return String.valueOf(text);
        }

        /** Returns the ratio of the last three parts to the three before them. Earlier parts fill the caches. */
        private static double growth(double[] parts) {
            return DoubleStream.of(parts).skip(7).sum()
                    / DoubleStream.of(parts).skip(4).limit(3).sum();
        }
    }
}
