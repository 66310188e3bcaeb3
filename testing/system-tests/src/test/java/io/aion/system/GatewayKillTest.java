package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.OnRabbitMq;
import io.aion.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills status-kanban (the gRPC gateway) with SIGKILL and restarts it, while numbered kanban (messages) flow through it
 * between gRPC clients: four instances each of {@code from}, {@code over} and {@code to}. Every confirmed kanban must
 * arrive. Duplicates are only counted, because gRPC without acknowledgements can't prevent them.
 *
 * <p>{@code -Daion.kills} sets the number of kills (3 in {@code make test-more}). {@code -Daion.rate} sets the kanban
 * per second. The default is low, so that a slow machine has time for the restart.
 */
@OnRabbitMq
@Tag("more")
class GatewayKillTest {

    private static final int KILLS = Integer.getInteger("aion.kills", 3);
    private static final int INSTANCES = 4;
    private static final int PER_SECOND = Integer.getInteger("aion.rate", 80) / INSTANCES;
    /** The size of each sender's range of kanban numbers, which is far more than it sends. */
    private static final long NUMBERS_PER_SENDER = 1_000_000;
    /**
     * Clients retry after 1.6, 2.6, 4.1 s and so on, and the service takes seconds to start. This allows for a machine
     * that is ten times slower.
     */
    private static final Duration LIMIT = Duration.ofSeconds(120);

    private static final String SERVICES = """
            microservices:
              from:
                scale: 4
                always: yes
                nextService:
                  default: [{name: over}]
              over:
                scale: 4
                always: yes
                nextService:
                  default: [{name: to}]
              to: {scale: 4, always: yes}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    /** The confirmed kanban and those that the last service handled, in order, by instance number. */
    private final Map<Integer, List<Long>> confirmed = new ConcurrentHashMap<>();

    private final Map<Integer, List<Long>> handled = new ConcurrentHashMap<>();
    private final AtomicLong arrived = new AtomicLong();

    @Test
    void nothingConfirmedIsLostWhenTheGatewayIsKilled() {
        Seeds.once(this::nothingConfirmedIsLost);
    }

    private void nothingConfirmedIsLost(Random random) throws Exception {
        List<Duration> pauses = new ArrayList<>();
        try (Apart device = new Apart(folder, SERVICES);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<GrpcCaller> senders = new ArrayList<>();
            List<GrpcCaller> receivers = new ArrayList<>();
            List<Future<?>> running = new ArrayList<>();
            try {
                for (int number = 1; number <= INSTANCES; number++) {
                    startClients(device.grpc(), number, senders, receivers, running, threads);
                }
                awaitMore(100, device, running);
                for (int kill = 0; kill < KILLS; kill++) {
                    awaitMore(20 + random.nextInt(300), device, running);
                    // Vary the moment, so that the kill does not always follow an arrival.
                    LockSupport.parkNanos(random.nextInt(20_000_000));
                    long start = System.nanoTime();
                    device.gateway().kill();
                    device.gateway().start();
                    device.awaitReady();
                    long ready = System.nanoTime();
                    awaitMore(1, device, running);
                    pauses.add(Duration.ofNanos(System.nanoTime() - ready));
                    awaitMore(100, device, running);
                    System.out.printf(
                            "kill %d: ready again after %.1f s, next kanban handled %.1f s later%n",
                            kill + 1, (ready - start) / 1e9, pauses.getLast().toMillis() / 1e3);
                }
                senders.forEach(GrpcCaller::close);
                await("every confirmed kanban is handled at the end")
                        .atMost(LIMIT)
                        .pollInterval(Duration.ofMillis(100))
                        .untilAsserted(() -> assertThat(missing()).isEmpty());
            } finally {
                senders.forEach(GrpcCaller::close);
                receivers.forEach(GrpcCaller::close);
            }
        }
        printReport(pauses);
    }

    /** Starts the instance with this number of each of the three services. */
    private void startClients(
            int port,
            int number,
            List<GrpcCaller> senders,
            List<GrpcCaller> receivers,
            List<Future<?>> running,
            ExecutorService threads) {
        List<Long> sent = Collections.synchronizedList(new ArrayList<>());
        List<Long> got = Collections.synchronizedList(new ArrayList<>());
        confirmed.put(number, sent);
        handled.put(number, got);
        GrpcCaller from = new GrpcCaller(port, "from", number);
        GrpcCaller over = new GrpcCaller(port, "over", number);
        GrpcCaller to = new GrpcCaller(port, "to", number);
        senders.add(from);
        receivers.addAll(List.of(over, to));
        running.add(threads.submit(() -> to.receive(n -> {
            got.add(n);
            arrived.incrementAndGet();
        })));
        running.add(threads.submit(() -> over.receive(n -> {})));
        running.add(threads.submit(() -> from.sendSteadily(PER_SECOND, number * NUMBERS_PER_SENDER, sent::add)));
    }

    /**
     * Waits until this many more kanban have reached the last service. Fails with the reason if a client has given up.
     */
    private void awaitMore(long more, Apart device, List<Future<?>> running) {
        long wanted = arrived.get() + more;
        try {
            await(more + " more kanban at the end")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> {
                        for (Future<?> client : running) {
                            if (client.isDone()) {
                                client.get();
                            }
                        }
                        return arrived.get() >= wanted;
                    });
        } catch (RuntimeException e) {
            throw new AssertionError(e.getMessage() + "; " + device.gateway().tail(), e);
        }
    }

    private Set<Long> missing() {
        Set<Long> missing = new HashSet<>();
        confirmed.forEach((number, all) -> missing.addAll(copy(all)));
        handled.forEach((number, all) -> missing.removeAll(new HashSet<>(copy(all))));
        return missing;
    }

    private static List<Long> copy(List<Long> list) {
        synchronized (list) {
            return List.copyOf(list);
        }
    }

    private void printReport(List<Duration> pauses) {
        long sent = confirmed.values().stream().mapToLong(List::size).sum();
        long duplicates = 0;
        long disordered = 0;
        for (List<Long> all : handled.values()) {
            Map<Long, Integer> seen = new HashMap<>();
            long last = 0;
            for (long n : copy(all)) {
                if (seen.merge(n, 1, Integer::sum) > 1) {
                    duplicates++;
                } else if (n < last) {
                    disordered++;
                }
                last = Math.max(last, n);
            }
        }
        List<Duration> sorted = pauses.stream().sorted().toList();
        Printed printed = new Printed("gateway-kills");
        printed.line(
                "| status-kanban killed, kanban from gRPC over gRPC to gRPC | sent and confirmed | lost | handled again | out of order"
                        + " | ready again until the next one is handled, median (worst) |");
        printed.line("|---|---|---|---|---|---|");
        printed.line("| %d times at %d/s, 12 instances | %,d | %d | %d | %d | %.1f s (%.1f s) |"
                .formatted(
                        KILLS,
                        INSTANCES * PER_SECOND,
                        sent,
                        missing().size(),
                        duplicates,
                        disordered,
                        sorted.get(sorted.size() / 2).toMillis() / 1e3,
                        sorted.getLast().toMillis() / 1e3));
    }
}
