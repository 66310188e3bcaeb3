package io.aion.status.watch;

import io.aion.messaging.message.Micros;
import io.aion.services.Cycle;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.SerialScheduler;
import io.aion.status.cycle.CycleState;
import io.aion.status.cycle.DelayCause;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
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
    private static final long MAX_DRIFT_MICROS = 1_000;
    /** How long after a late cycle to keep looking for the other program that uses the most CPU time. */
    private static final long COMPETITOR_SEARCH_SECONDS = 60;

    private final LiveBoard board;
    private final BooleanSupplier isReadingLog;
    private final InstanceProcesses processes;
    private final CyclePrecedence precedence;
    private final Clock clock;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofPlatform().daemon().name("cycles"),
            e -> LOG.warn("could not record one second of cycle statistics: {}", e, e));
    private Set<String> shortCycleServices = Set.of();
    private @Nullable Future<?> tickTask;
    private @Nullable ClockReading lastReading;

    /**
     * A reading of the wall clock and the monotonic clock, in microseconds. {@code uncertaintyMicros} is the maximum time between
     * the two reads.
     */
    private record ClockReading(long wallMicros, long monotonicMicros, long uncertaintyMicros) {}

    /**
     * Creates the watcher.
     *
     * @param isReadingLog returns whether the board is reading the log
     */
    public CycleWatch(
            LiveBoard board,
            BooleanSupplier isReadingLog,
            InstanceProcesses processes,
            CyclePrecedence precedence,
            Clock clock) {
        this.board = board;
        this.isReadingLog = isReadingLog;
        this.processes = processes;
        this.precedence = precedence;
        this.clock = clock;
    }

    /** Starts or stops watching, depending on whether {@code services.yml} declares a cycle. */
    public synchronized void configure(ServicesFile file) {
        shortCycleServices = file.microservices().values().stream()
                .filter(service -> service.cycle().filter(Cycle::isShort).isPresent())
                .map(Microservice::name)
                .collect(Collectors.toSet());
        if (shortCycleServices.isEmpty()) {
            precedence.reset();
        }
        boolean hasCycles = file.microservices().values().stream()
                .anyMatch(service -> service.cycle().isPresent());
        if (hasCycles && tickTask == null) {
            tickTask = scheduler.repeat(Duration.ZERO, Duration.ofSeconds(1), this::tick);
        } else if (!hasCycles && tickTask != null) {
            tickTask.cancel(false);
            tickTask = null;
            lastReading = null;
        }
    }

    synchronized void tick() {
        List<CycleState> states = board.cycles();
        Set<Instance> instances = states.stream()
                .map(state -> new Instance(state.service(), state.number()))
                .collect(Collectors.toSet());
        ClockReading now = readClocks();
        ClockReading previous = lastReading == null ? now : lastReading;
        lastReading = now;
        long elapsedMicros = now.monotonicMicros() - previous.monotonicMicros();
        long jumpMicros = now.wallMicros() - previous.wallMicros() - elapsedMicros;
        if (Math.abs(jumpMicros) > MAX_DRIFT_MICROS + now.uncertaintyMicros() + previous.uncertaintyMicros()) {
            LOG.warn(
                    "the clock jumped by {} ms, so the last few seconds are left out of the cycle time statistics",
                    jumpMicros / 1_000);
            board.recordClockJump();
        }
        boolean shouldFindCompetitor = states.stream().anyMatch(this::isShortOfCpu);
        board.tick(
                now.wallMicros(),
                elapsedMicros,
                isReadingLog.getAsBoolean(),
                processes.sample(instances, shouldFindCompetitor));
        if (!shortCycleServices.isEmpty()) {
            precedence.apply(processes.pidsOf(shortCycleServices));
        }
    }

    /** Returns whether the instance was late recently, and some of its cycles were late for lack of a free CPU core. */
    private boolean isShortOfCpu(CycleState state) {
        Instant lastLateAt = state.lastLateAt();
        return state.lateCount(DelayCause.CORE) > 0
                && lastLateAt != null
                && lastLateAt.plusSeconds(COMPETITOR_SEARCH_SECONDS).isAfter(clock.instant());
    }

    private ClockReading readClocks() {
        long startNanos = System.nanoTime();
        long wallMicros = Micros.now(clock);
        return new ClockReading(wallMicros, startNanos / 1_000, (System.nanoTime() - startNanos) / 1_000);
    }

    @Override
    public synchronized void close() {
        scheduler.close();
        shortCycleServices = Set.of();
        precedence.reset();
    }
}
