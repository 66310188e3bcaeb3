package io.aion.status.cycle;

import io.aion.services.Cycle;
import io.aion.topology.Names.Instance;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how often a microservice instance sends or handles its kanban within its cycle time. Times are in
 * microseconds.
 *
 * <p>The meter has two inputs. The kanban log shows which cycles were late. A sample of the process's wait times, taken
 * every second, shows why. Log entries arrive later than the samples, so each second stays <em>open</em> until the log
 * has been read past its end. It is then added to the {@link CycleWindow}, the sliding statistics that the live status
 * shows.
 */
final class CycleMeter {

    /** The maximum time by which log entries can be out of order. */
    private static final long MAX_REORDER_MICROS = 1_000_000;
    /** A kanban that is this much older than its predecessor indicates that the clock was set back. */
    private static final long MIN_CLOCK_SETBACK_MICROS = 10_000_000;

    /** The warm-up time after the first kanban, in which a program loads code and works off its startup backlog. */
    private static final long WARM_UP_MICROS = 5_000_000;

    /** The maximum number of open seconds. Beyond it, the oldest is closed without waiting for the log. */
    private static final int MAX_OPEN_SECONDS = 120;
    /** The size of the ring buffer, which covers four seconds at 1,000 kanban a second. */
    private static final int RING_BUFFER_SIZE = 4_096;
    /**
     * The longest delay is stored together with the completion times of the kanban within this many cycles before and
     * after it.
     */
    private static final int NEARBY_CYCLES = 4;

    /** The maximum number of completion times stored on each side of the longest delay. */
    private static final int MAX_NEARBY_TIMES = 16;

    private record OpenSecond(
            long end, CycleTally tally, @Nullable ProcessWaits waits) {}

    private final Instance instance;
    /**
     * Whether the instance is a source, which only sends. A source must send once per cycle, whereas a receiver must
     * handle each kanban within a cycle.
     */
    private final boolean isSource;

    private final CycleWindow window;
    private final WaitAttribution waitAttribution = new WaitAttribution();
    private final Deque<OpenSecond> openSeconds = new ArrayDeque<>();
    /** A ring buffer with the completion times of the most recent kanban. */
    private final long[] completionTimes = new long[RING_BUFFER_SIZE];

    private Cycle cycle;
    private CycleCounter counter;
    private CycleTally currentTally = new CycleTally();
    private CycleState state;
    private int ringIndex;
    /**
     * Kanban from before this time are ignored. They occur because the board starts reading the log a minute in the
     * past.
     */
    private long measuringSince;

    private long lastCompletedAt;
    /** When the warm-up ends; 0 before the first kanban. */
    private long warmUpEnd;

    CycleMeter(Instance instance, Cycle cycle, boolean isSource, long now) {
        this.instance = instance;
        this.cycle = cycle;
        this.isSource = isSource;
        measuringSince = now;
        window = new CycleWindow(cycle.micros());
        counter = newCounter();
        state = window.state(instance, cycle, isSource, false);
    }

    /**
     * Applies changed cycle settings. Returns {@code false} if the existing counts are not valid for the new settings.
     */
    boolean reconfigure(Cycle newCycle, boolean newIsSource) {
        if (newCycle.micros() != cycle.micros() || newIsSource != isSource) {
            return false;
        }
        cycle = newCycle;
        return true;
    }

    /** Records a kanban that was sent to this instance. */
    void recordInput(String id, long sentAt, long now) {
        // A send time in the future means that the clock was set back.
        if (!isSource && sentAt > now + MAX_REORDER_MICROS) {
            recordClockJump(now);
        } else if (counter instanceof ReceiverCycles receiver && sentAt >= measuringSince) {
            receiver.recordInput(id, sentAt);
        }
    }

    /** Stops waiting for a kanban that was handled without an output. Its completion time is unknown. */
    void recordNoOutput(String id) {
        if (counter instanceof ReceiverCycles receiver) {
            receiver.recordNoOutput(id);
        }
    }

    /**
     * Records a finished kanban. {@code handlerStart} and {@code handlerEnd} are when its handler was called and returned, or 0 if
     * the instance does not report them.
     */
    void recordFinished(List<String> parentIds, long sentAt, long handlerStart, long handlerEnd, long now) {
        long completedAt = isSource || handlerStart == 0 ? sentAt : handlerEnd;
        if (completedAt == 0) {
            return;
        }
        boolean hasClockJumped =
                completedAt > now + MAX_REORDER_MICROS || completedAt < lastCompletedAt - MIN_CLOCK_SETBACK_MICROS;
        lastCompletedAt = completedAt;
        if (hasClockJumped) {
            recordClockJump(now);
            return;
        }
        if (completedAt < measuringSince) {
            return;
        }
        warmUpEnd = warmUpEnd == 0 ? completedAt + WARM_UP_MICROS : warmUpEnd;
        completionTimes[ringIndex] = completedAt;
        ringIndex = (ringIndex + 1) % RING_BUFFER_SIZE;
        switch (counter) {
            case SourceCycles cycles -> cycles.recordSent(completedAt);
            case ReceiverCycles cycles ->
                parentIds.forEach(
                        id -> cycles.recordHandled(id, handlerStart == 0 ? completedAt : handlerStart, completedAt));
        }
    }

    /** Discards the open seconds, whose times are now inconsistent, and resumes measuring at {@code now}. */
    void recordClockJump(long now) {
        openSeconds.clear();
        currentTally = new CycleTally();
        measuringSince = now;
        warmUpEnd = Math.min(warmUpEnd, now);
        counter = newCounter();
        window.recordClockJump(now);
    }

    /**
     * Ends the current second.
     *
     * @param elapsedMicros the microseconds since the last call, measured by a monotonic clock
     * @param readUntil the time up to which the log has been read
     * @param waits the process's wait times, or {@code null} if it could not be sampled
     */
    void tick(long now, long elapsedMicros, long readUntil, @Nullable ProcessWaits waits) {
        openSeconds.addLast(new OpenSecond(now, currentTally, waits));
        currentTally = new CycleTally();
        window.advance(elapsedMicros);
        counter.countMissing(readUntil);
        while (!openSeconds.isEmpty()
                && (openSeconds.getFirst().end() < readUntil - MAX_REORDER_MICROS
                        || openSeconds.size() > MAX_OPEN_SECONDS)) {
            closeSecond(openSeconds.removeFirst());
        }
        state = window.state(instance, cycle, isSource, waits != null);
    }

    CycleState state() {
        return state;
    }

    /**
     * Determines the causes of a second's late cycles, and adds the second to the window. A second with late cycles is
     * discarded if it ends during the warm-up.
     */
    private void closeSecond(OpenSecond second) {
        CycleTally tally = second.tally();
        if (tally.lateCount > 0 && second.end() <= warmUpEnd) {
            return;
        }
        waitAttribution.attributeLateCycles(tally, second.waits());
        CycleTally.LongestDelay longest = tally.longest;
        if (longest != null && window.isLongest(longest.micros())) {
            tally.longest = new CycleTally.LongestDelay(
                    longest.micros(), longest.endedAt(), longest.cause(), nearbyTimes(longest));
        }
        window.add(tally, second.end());
    }

    /** Returns the completion times of the kanban around a delay. If one side has too many, the earliest are kept. */
    private List<Long> nearbyTimes(CycleTally.LongestDelay longest) {
        long delayStart = longest.endedAt() - longest.micros();
        long margin = NEARBY_CYCLES * cycle.micros();
        return LongStream.concat(
                        completionsBetween(delayStart - margin, delayStart),
                        completionsBetween(longest.endedAt(), longest.endedAt() + margin))
                .distinct()
                .boxed()
                .toList();
    }

    private LongStream completionsBetween(long from, long to) {
        return Arrays.stream(completionTimes)
                .filter(at -> at >= from && at <= to)
                .sorted()
                .limit(MAX_NEARBY_TIMES);
    }

    private CycleCounter newCounter() {
        return isSource
                ? new SourceCycles(cycle.micros(), measuringSince, this::tallyAt)
                : new ReceiverCycles(cycle.micros(), this::tallyAt);
    }

    private CycleTally tallyAt(long time) {
        for (OpenSecond second : openSeconds) {
            if (time <= second.end()) {
                return second.tally();
            }
        }
        return currentTally;
    }
}
