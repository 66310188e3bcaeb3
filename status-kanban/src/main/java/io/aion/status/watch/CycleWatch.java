package io.aion.status.watch;

import io.aion.messaging.message.Micros;
import io.aion.services.Cycle;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.status.cycle.CycleState;
import io.aion.status.cycle.DelayCause;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the periodic work for cycles. A cycle is the period within which a microservice must send or handle a message.
 * The watcher runs once a second, and only while {@code services.yml} declares a cycle.
 *
 * <p>It gives the board (the live status) the current time, any clock jump, and how long the processes had to wait. The
 * board uses these to count and explain late cycles. The watcher also applies {@link CyclePrecedence}, which lets
 * microservices with short cycles preempt AION's background work on the CPU.
 */
public final class CycleWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CycleWatch.class);
    /**
     * If the wall clock and the monotonic clock diverge by more than this, the wall clock was set. Gradual corrections
     * by NTP cause no divergence, because Linux applies them to both clocks.
     */
    private static final long MAX_DRIFT = 1_000;
    /** How long after a late cycle to keep looking for the other program that uses the most CPU time. */
    private static final long RIVAL_SECONDS = 60;

    private final LiveBoard board;
    private final BooleanSupplier reading;
    private final InstanceProcesses processes;
    private final CyclePrecedence precedence;
    private final Clock clock;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("cycles").factory());
    private Set<String> withShortCycle = Set.of();
    private @Nullable Future<?> ticks;
    private @Nullable Reading last;

    /**
     * A reading of the wall clock and the monotonic clock, in microseconds. {@code error} is the maximum time between
     * the two reads.
     */
    private record Reading(long wall, long steady, long error) {}

    /**
     * Creates the watcher.
     *
     * @param reading returns whether the board is reading the log
     */
    public CycleWatch(
            LiveBoard board,
            BooleanSupplier reading,
            InstanceProcesses processes,
            CyclePrecedence precedence,
            Clock clock) {
        this.board = board;
        this.reading = reading;
        this.processes = processes;
        this.precedence = precedence;
        this.clock = clock;
    }

    /** Starts or stops watching, depending on whether {@code services.yml} declares a cycle. */
    public synchronized void configure(ServicesFile file) {
        withShortCycle = file.microservices().values().stream()
                .filter(service -> service.cycle().filter(Cycle::isShort).isPresent())
                .map(Microservice::name)
                .collect(Collectors.toSet());
        if (withShortCycle.isEmpty()) {
            precedence.reset();
        }
        boolean needed = file.microservices().values().stream()
                .anyMatch(service -> service.cycle().isPresent());
        if (needed && ticks == null && !timer.isShutdown()) {
            ticks = timer.scheduleWithFixedDelay(this::tick, 0, 1, TimeUnit.SECONDS);
        } else if (!needed && ticks != null) {
            ticks.cancel(false);
            ticks = null;
            last = null;
        }
    }

    synchronized void tick() {
        try {
            List<CycleState> states = board.cycles();
            Set<Instance> instances = states.stream()
                    .map(state -> new Instance(state.service(), state.number()))
                    .collect(Collectors.toSet());
            Reading now = read();
            Reading before = last == null ? now : last;
            last = now;
            long elapsed = now.steady() - before.steady();
            long jump = now.wall() - before.wall() - elapsed;
            if (Math.abs(jump) > MAX_DRIFT + now.error() + before.error()) {
                LOG.warn("the clock jumped by {} ms; the cycles of the last seconds are not counted", jump / 1_000);
                board.clockJumped();
            }
            boolean findRival = states.stream().anyMatch(this::lacksCores);
            board.tick(now.wall(), elapsed, reading.getAsBoolean(), processes.sample(instances, findRival));
            if (!withShortCycle.isEmpty()) {
                precedence.apply(processes.pidsOf(withShortCycle));
            }
        } catch (RuntimeException e) {
            LOG.warn("the cycles miss a second: {}", e, e);
        }
    }

    /** Returns whether the instance was late recently, and some of its cycles were late for lack of a free CPU core. */
    private boolean lacksCores(CycleState state) {
        Instant late = state.lastLateAt();
        return state.lateBy(DelayCause.CORE) > 0
                && late != null
                && late.plusSeconds(RIVAL_SECONDS).isAfter(clock.instant());
    }

    private Reading read() {
        long before = System.nanoTime();
        long wall = Micros.now(clock);
        return new Reading(wall, before / 1_000, (System.nanoTime() - before) / 1_000);
    }

    @Override
    public synchronized void close() {
        timer.shutdownNow();
        withShortCycle = Set.of();
        precedence.reset();
    }
}
