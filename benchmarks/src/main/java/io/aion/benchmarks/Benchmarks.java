package io.aion.benchmarks;

import com.rabbitmq.client.ConnectionFactory;
import io.aion.messaging.BrokerAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * The entry point of the Java benchmarks. {@code Benchmarks NAME AMQP_URL [ARGUMENT...]} runs a benchmark, or a helper
 * process for a script in {@code benchmarks}. Results go to standard output.
 *
 * <p>This class itself compares AION's client with the plain ("bare") RabbitMQ client, in throughput and in the latency
 * of a hop, which is one delivery from a sender to a handler. That requires the services of
 * {@code benchmarks/services.yml}, which {@code scripts/bench} applies.
 */
public final class Benchmarks {

    private static final int IN_FLIGHT = 32;
    private static final int BARE_PREFETCH = 32;
    private static final int WARM_UP = Integer.getInteger("warmup", 2);
    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final double MILLION = 1_000_000.0;

    private final String url;
    private final BrokerAddress broker;

    private Benchmarks(String url) {
        this.url = url;
        this.broker = new BrokerAddress(url);
    }

    public static void main(String[] args) throws Exception {
        if (args.length < 2) {
            System.err.println("usage: Benchmarks NAME AMQP_URL [ARGUMENT...], as the scripts in benchmarks call it");
            System.exit(2);
        }
        Benchmarks benchmarks = new Benchmarks(args[1]);
        List<String> rest = List.of(args).subList(2, args.length);
        switch (args[0]) {
            case "hop" -> benchmarks.hop();
            case "rate" -> benchmarks.rate();
            case "hops-meanwhile" -> {
                try (Pair pair = rest.isEmpty()
                        ? AionPair.between(benchmarks.broker, "bench-a", "bench-b", IN_FLIGHT)
                        : BenchmarkTopology.declare(benchmarks.factory(), benchmarks.broker, rest.getFirst(), IN_FLIGHT)
                                .closingPair()) {
                    HopsUnderLoad.run(pair);
                }
            }
            case "alone-aion" -> benchmarks.alone(true);
            case "alone-bare" -> benchmarks.alone(false);
            case "cycles" ->
                Cycles.run(
                        benchmarks.broker,
                        rest.get(0),
                        Duration.ofMillis(number(rest, 1)),
                        number(rest, 2),
                        number(rest, 3));
            case "chain-link" -> ChainLink.run(rest.get(0), number(rest, 1));
            case "rules" -> new RuleRate(benchmarks.url, rest.getFirst()).run();
            case "press-day" -> PressDay.write(rest.get(0), number(rest, 1), number(rest, 2));
            case "plant-day" -> PlantDay.write(rest.get(0), number(rest, 1), number(rest, 2));
            case "loss" -> new LossBenchmark(benchmarks.broker).run();
            case "log" ->
                new TraceBenchmark(rest.get(0), number(rest, 2))
                        .run(rest.get(1), number(rest, 3), number(rest, 4), rest.subList(5, rest.size()));
            case "replication" ->
                new Replication(benchmarks.factory(), benchmarks.broker, rest.get(0))
                        .run(rest.get(1), number(rest, 2), number(rest, 3));
            case "device-declare" -> TwoDevices.declare(benchmarks.factory());
            case "device-out" -> TwoDevices.send(benchmarks.broker, Path.of(rest.get(0)), rest.get(1), number(rest, 2));
            case "device-in" ->
                TwoDevices.receive(benchmarks.broker, Path.of(rest.get(0)), rest.get(1), number(rest, 2));
            case "device-both" ->
                TwoDevices.runBoth(benchmarks.broker, URI.create(rest.get(0)), Path.of(rest.get(1)), number(rest, 2));
            case "device-offer" -> DeviceKanban.sendFiles(benchmarks.broker);
            case "device-arrive" -> DeviceKanban.printArrivals(benchmarks.broker);
            case "device-gather" -> DeviceKanban.buildBacklog(benchmarks.broker, number(rest, 0));
            case "device-count" -> DeviceKanban.count(benchmarks.broker, number(rest, 0));
            default -> {
                System.err.println("no benchmark is called " + args[0]);
                System.exit(2);
            }
        }
    }

    private static int number(List<String> arguments, int index) {
        return Integer.parseInt(arguments.get(index));
    }

    private void hop() throws Exception {
        try (Pair aion = AionPair.between(broker, "bench-a", "bench-b", IN_FLIGHT);
                Pair grpc = new GrpcPair("bench-c", "bench-d", IN_FLIGHT);
                Pair bare = new BarePair(factory(), "hop", IN_FLIGHT, BARE_PREFETCH, true, "quorum")) {
            // Rounds of 1,000 messages of 256 bytes, at 100 messages per second.
            compareHops(100, 1_000, 256, aion, grpc, bare);
        }
    }

    /** Measures the hop latency of the pairs in alternating rounds. The last pair is the baseline. */
    private static void compareHops(int perSecond, int count, int bytes, Pair... pairs) throws Exception {
        List<Hop> hops = new ArrayList<>();
        for (Pair pair : pairs) {
            Hop hop = new Hop();
            hop.attach(pair);
            hops.add(hop);
        }
        List<List<Histogram>> results = new ArrayList<>();
        // Negative rounds are the warm-up.
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            System.err.printf("hop: round %d of %d%s ...%n", round + 1, ROUNDS, round < 0 ? " (warm-up)" : "");
            List<Histogram> times = new ArrayList<>();
            for (int i = 0; i < pairs.length; i++) {
                times.add(hops.get(i).round(pairs[i], count, perSecond, bytes));
            }
            if (round >= 0) {
                results.add(times);
            }
        }
        int base = pairs.length - 1;
        StringBuilder head = new StringBuilder(String.format(
                "| hop at %d/s, %d B, %d rounds of %d | %s |", perSecond, bytes, ROUNDS, count, pairs[base].name()));
        for (int i = 0; i < base; i++) {
            head.append(String.format(" %s | ratio to %s |", pairs[i].name(), pairs[base].name()));
        }
        System.out.println(head + "\n|---|---|" + "---|---|".repeat(base));
        for (double percentile : new double[] {50, 90, 99, 99.9}) {
            Figures baseline = figures(results, base, percentile);
            StringBuilder row = new StringBuilder(
                    "| p" + (percentile == 99.9 ? "99.9" : (int) percentile) + " | " + baseline.text("%.2f") + " ms |");
            for (int i = 0; i < base; i++) {
                Figures measured = figures(results, i, percentile);
                row.append(String.format(
                        " %s ms | %s |",
                        measured.text("%.2f"), measured.dividedBy(baseline).text("%.2f")));
            }
            System.out.println(row);
        }
    }

    private static Figures figures(List<List<Histogram>> rounds, int pair, double percentile) {
        Figures figures = new Figures();
        rounds.forEach(round -> figures.add(round.get(pair).getValueAtPercentile(percentile) / MILLION));
        return figures;
    }

    private void rate() throws Exception {
        System.out.printf(
                "| sustained rate, %d rounds | AION | bare | ratio, round by round |%n|---|---|---|---|%n", ROUNDS);
        try (Pair aion = AionPair.between(broker, "bench-a", "bench-b", IN_FLIGHT);
                Pair bare = new BarePair(factory(), "rate", IN_FLIGHT, BARE_PREFETCH, true, "quorum")) {
            compareRates(aion, bare, IN_FLIGHT, 256);
        }
    }

    /**
     * Runs one pair alone, so that a script can measure its cost. Prints {@code begin} after the warm-up. At the end,
     * prints the message count, the rate per second, and this process's CPU microseconds per message.
     */
    private void alone(boolean aion) throws Exception {
        try (Pair pair = aion
                ? AionPair.between(broker, "bench-a", "bench-b", IN_FLIGHT)
                : new BarePair(factory(), "alone", IN_FLIGHT, BARE_PREFETCH, true, "quorum")) {
            RateRun rate = new RateRun();
            rate.attach(pair);
            rate.perSecond(pair, 20_000, 256);
            System.out.println("begin");
            Duration before = processorTime();
            int count = ROUNDS * 20_000;
            double perSecond = rate.perSecond(pair, count, 256);
            double cpuMicros = processorTime().minus(before).toNanos() / 1e3 / count;
            System.out.printf(Locale.ROOT, "%d %.0f %.1f%n", count, perSecond, cpuMicros);
        }
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static void compareRates(Pair aion, Pair bare, int inFlight, int bytes) throws Exception {
        int count = 20_000;
        RateRun first = new RateRun();
        RateRun second = new RateRun();
        first.attach(aion);
        second.attach(bare);
        // Warm up both pairs.
        first.perSecond(aion, count, bytes);
        second.perSecond(bare, count, bytes);
        Figures a = new Figures();
        Figures b = new Figures();
        for (int round = 0; round < ROUNDS; round++) {
            a.add(first.perSecond(aion, count, bytes));
            b.add(second.perSecond(bare, count, bytes));
        }
        System.out.printf(
                Locale.ROOT,
                "| %d in flight, %d B, %d a round | %s /s | %s /s | %s |%n",
                inFlight,
                bytes,
                count,
                a.text("%.0f"),
                b.text("%.0f"),
                a.dividedBy(b).text("%.2f"));
    }

    private ConnectionFactory factory() {
        return broker.connections();
    }
}
