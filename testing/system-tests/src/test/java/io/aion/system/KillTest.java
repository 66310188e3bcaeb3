package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.OnRabbitMq;
import io.aion.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills each process of a device with SIGKILL while kanban flow from source through middle to sink, and restarts it
 * unless AION does. No confirmed kanban may be lost, the order must hold, duplicates must be marked, and the pipeline
 * must recover by itself. The order is {@code strict}, because otherwise a refused kanban could be overtaken.
 *
 * <ul>
 * <li>{@code -Daion.rounds} sets the number of rounds: 1 in {@code make test-more}, 20 in {@code make test-long}.
 * <li>{@code -Daion.kill} kills only the named process.
 * <li>{@code -Daion.apart} sets how many more kanban pass before each kill.
 * <li>{@code -Daion.rate} sets the kanban per second: 200 in {@code make test-long}, and fewer in
 * {@code make test-more}, so that a slow machine has time to restart AION.
 * <li>{@code -Daion.inMemory=true} makes both hops in-memory. RabbitMQ is then not killed, because that may lose
 * kanban.
 * </ul>
 */
@OnRabbitMq
@Tag("more")
class KillTest {

    private static final int ROUNDS = Integer.getInteger("aion.rounds", 1);
    private static final String ONLY = System.getProperty("aion.kill", "");
    private static final int KANBAN_BETWEEN_KILLS = Integer.getInteger("aion.apart", 20);
    private static final int RATE = Integer.getInteger("aion.rate", 50);
    private static final boolean IN_MEMORY = Boolean.getBoolean("aion.inMemory");
    /** The number of kanban (messages) that must pass the pipeline to show that it is running. */
    private static final int FLOWING = 100;

    /** Kept after a failure, because the files of sent and handled kanban and the logs explain it. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void nothingConfirmedIsLostWhateverIsKilled() {
        Seeds.once(this::nothingConfirmedIsLost);
    }

    private void nothingConfirmedIsLost(Random random) throws Exception {
        try (Device device = new Device(folder)) {
            // Middle has a quorum queue and sink a classic one, so each kill tests both types. A long run also covers
            // the client's code for a short cycle.
            String cycle = ROUNDS > 1 ? "    cycle: 5ms\n" : "";
            String services = Chain.services(RATE, 0).replace("  sink:\n", "  sink:\n    fast: yes\n" + cycle);
            device.apply(IN_MEMORY ? services.replaceAll("  (middle|sink):\n", "$0    inMemory: yes\n") : services);
            Chain chain = new Chain(device);
            chain.awaitHandled(FLOWING);
            List<Kill> kills = kills(device, chain).stream()
                    .filter(kill -> ONLY.isEmpty() || kill.name().equals(ONLY))
                    .filter(kill -> !IN_MEMORY || !kill.name().equals("rabbitmq"))
                    .toList();
            assertThat(kills).as("kills named '%s'", ONLY).isNotEmpty();
            List<Outage> outages = new ArrayList<>();
            for (int round = 1; round <= ROUNDS; round++) {
                for (Kill kill : kills) {
                    chain.awaitPassed(KANBAN_BETWEEN_KILLS + random.nextInt(60));
                    Instant start = Instant.now();
                    kill.action().run();
                    Instant started = Instant.now();
                    chain.awaitMore(FLOWING);
                    Outage outage = new Outage(kill.name(), start, started, Instant.now());
                    outages.add(outage);
                    System.out.printf(
                            "%-14s round %2d: started again after %.1f s, %d kanban later after %.1f s%n",
                            kill.name(),
                            round,
                            seconds(outage.untilRestarted()),
                            FLOWING,
                            seconds(outage.untilFlowing()));
                }
            }
            Record record = chain.end("sink");
            printReport(record, outages);
            record.verify();
            assertThat(record.confirmed()).hasSizeGreaterThan(FLOWING * kills.size());
        }
    }

    /**
     * Records when a process was killed, when it ran again (for a microservice: when it was gone), and when 100 more
     * kanban had arrived.
     */
    private record Outage(String name, Instant start, Instant started, Instant flowing) {
        Duration untilRestarted() {
            return Duration.between(start, started);
        }

        Duration untilFlowing() {
            return Duration.between(start, flowing);
        }
    }

    private static void printReport(Record record, List<Outage> outages) {
        Printed printed = new Printed("kill");
        printed.line("%,d confirmed at %d/s, %d lost, %d handled again; %d rounds of each kill"
                .formatted(
                        record.confirmed().size(),
                        RATE,
                        record.missing().size(),
                        record.handled().stream()
                                .filter(Record.Handled::repeated)
                                .count(),
                        ROUNDS));
        printed.line("");
        printed.line("| killed | ready again, median (worst) | no kanban at the sink for, median (worst)"
                + " | 100 more handled after, median (worst) |");
        printed.line("|---|---|---|---|");
        for (String name :
                new LinkedHashSet<>(outages.stream().map(Outage::name).toList())) {
            List<Outage> own =
                    outages.stream().filter(one -> one.name().equals(name)).toList();
            printed.line("| %s | %s | %s | %s |"
                    .formatted(
                            name,
                            name.equals("middle") || name.equals("sink")
                                    ? ""
                                    : medianAndWorst(own.stream().map(Outage::untilRestarted)),
                            medianAndWorst(own.stream().map(one -> record.longestPause(one.start(), one.flowing()))),
                            medianAndWorst(own.stream().map(Outage::untilFlowing))));
        }
    }

    private static String medianAndWorst(Stream<Duration> durations) {
        List<Duration> sorted = durations.sorted().toList();
        return "%.1f s (%.1f s)".formatted(seconds(sorted.get(sorted.size() / 2)), seconds(sorted.getLast()));
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }

    private record Kill(String name, Action action) {}

    private interface Action {
        void run() throws Exception;
    }

    private static List<Kill> kills(Device device, Chain chain) {
        return List.of(
                // all-in-one runs all of AION's own services, and the store is the database of its log.
                new Kill("all-in-one", () -> {
                    device.allInOne().kill();
                    device.allInOne().start();
                    device.awaitReady();
                }),
                new Kill("middle", () -> killInHandler(device, chain)),
                new Kill("sink", () -> device.process("sink").destroyForcibly()),
                new Kill("rabbitmq", () -> {
                    device.broker().kill();
                    device.broker().restart();
                }),
                new Kill("redis", () -> {
                    device.redis().kill();
                    device.redis().restart();
                }),
                new Kill("store", () -> {
                    device.store().kill();
                    device.store().start();
                }));
    }

    /** Kills middle while it is blocked inside its handler. */
    private static void killInHandler(Device device, Chain chain) throws IOException {
        chain.hold();
        device.process("middle").destroyForcibly();
        chain.release();
    }
}
