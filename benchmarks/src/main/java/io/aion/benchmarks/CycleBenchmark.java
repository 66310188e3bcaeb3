package io.aion.benchmarks;

import io.aion.client.MicroserviceClient;
import io.aion.messaging.BrokerAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends kanban at a fixed interval, the cycle, for {@code benchmarks/cycles}. A hop is one delivery to a handler. For
 * each hop, prints its position in the chain and its latency in microseconds. The first hop is measured from the
 * kanban's due time, so any delay of the sender counts as latency.
 */
final class CycleBenchmark {

    private static final int MESSAGE_BYTES = 256;
    private static final int MAX_IN_FLIGHT = 32;
    private static final int TIMEOUT_SECONDS = 60;

    private final Duration cycle;
    private final int warmUpCount;
    /**
     * The times in nanoseconds. {@code times[0][i]} is when kanban i was due, and {@code times[hop][i]} is when that
     * hop's handler received it.
     */
    private final long[][] times;

    private final CountDownLatch pendingHops;

    private CycleBenchmark(Duration cycle, int count, int warmUpCount, int hops) {
        this.warmUpCount = warmUpCount;
        this.cycle = cycle;
        times = new long[hops + 1][count];
        pendingHops = new CountDownLatch(hops * count);
    }

    /**
     * Measures one variant, with the services of {@code benchmarks/services.yml}.
     *
     * @param variant {@code default} for an ordinary receiver, {@code fast} for a receiver with {@code fast: yes},
     *     {@code chain} for two fast receivers in a row, {@code bare} for the plain RabbitMQ client with a log stream,
     *     or {@code unlogged} for that client without the stream
     * @param warmUpCount how many of the {@code count} kanban are for warming up; they are printed too
     */
    static void run(BrokerAddress broker, String variant, Duration cycle, int count, int warmUpCount) throws Exception {
        CycleBenchmark benchmark = new CycleBenchmark(cycle, count, warmUpCount, variant.equals("chain") ? 2 : 1);
        switch (variant) {
            case "fast" -> benchmark.measure(AionPair.withCycle(broker, "bench-e", "bench-f", cycle));
            case "default" -> benchmark.measure(AionPair.withCycle(broker, "bench-a", "bench-b", cycle));
            case "bare", "unlogged" ->
                benchmark.measure(new BarePair(
                        broker.connections(),
                        "cycle",
                        MAX_IN_FLIGHT,
                        MAX_IN_FLIGHT,
                        variant.equals("bare"),
                        "classic"));
            case "chain" -> {
                try (MicroserviceClient middle = AionPair.connect(broker, "bench-h", MAX_IN_FLIGHT, cycle)) {
                    middle.receive(work -> {
                        if (work.kanban().metadata().get("tag") instanceof Number tag) {
                            benchmark.recordArrival(1, tag.longValue());
                        }
                        work.finish(work.kanban());
                    });
                    benchmark.measure(AionPair.withCycle(broker, "bench-g", "bench-f", cycle));
                }
            }
            default -> throw new IllegalArgumentException("no way is called " + variant);
        }
        benchmark.print();
    }

    private void measure(ClientPair pair) throws Exception {
        try (pair) {
            pair.receive(tag -> recordArrival(times.length - 1, tag));
            long dueNanos = System.nanoTime();
            for (int i = 0; i < times[0].length; i++) {
                if (i == warmUpCount) {
                    // Drain the warm-up, so that the measured kanban don't queue behind it.
                    long measuredHops = (long) (times.length - 1) * (times[0].length - warmUpCount);
                    BoundedWait.until(
                            () -> pendingHops.getCount() <= measuredHops,
                            Duration.ofSeconds(TIMEOUT_SECONDS),
                            "the warm-up is handled");
                    dueNanos = System.nanoTime();
                }
                dueNanos += cycle.toNanos();
                while (System.nanoTime() < dueNanos) {
                    LockSupport.parkNanos(dueNanos - System.nanoTime());
                }
                times[0][i] = dueNanos;
                pair.send(i, MESSAGE_BYTES);
            }
            if (!pendingHops.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(pendingHops.getCount() + " hops have not ended");
            }
        }
    }

    private void recordArrival(int hop, long tag) {
        times[hop][(int) tag] = System.nanoTime();
        pendingHops.countDown();
    }

    private void print() {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < times[0].length; i++) {
            for (int hop = 1; hop < times.length; hop++) {
                lines.append(hop + " " + (times[hop][i] - times[hop - 1][i]) / 1_000 + "\n");
            }
        }
        System.out.print(lines);
    }
}
