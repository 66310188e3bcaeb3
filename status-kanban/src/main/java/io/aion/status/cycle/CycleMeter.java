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
    private static final long MAX_REORDER = 1_000_000;
    /** A kanban that is this much older than its predecessor indicates that the clock was set back. */
    private static final long MIN_SET_BACK = 10_000_000;

    /** The warm-up time after the first kanban, in which a program loads code and works off its startup backlog. */
    private static final long WARM_UP = 5_000_000;

    /** The maximum number of open seconds. Beyond it, the oldest is closed without waiting for the log. */
    private static final int MAX_OPEN = 120;
    /** The size of the ring buffer, which covers four seconds at 1,000 kanban a second. */
    private static final int RECENT = 4_096;
    /** The longest delay is stored with the completion times of the kanban this many cycles before and after it. */
    private static final int NEARBY = 4;

    /** The maximum number of completion times stored on each side of the longest delay. */
    private static final int MAX_NEARBY = 16;

    private record Second(
            long end, CycleTally tally, @Nullable ProcessWaits waits) {}

    private final Instance instance;
    /**
     * Whether the instance is a source, which only sends. A source must send once per cycle, whereas a receiver must
     * handle each kanban within a cycle.
     */
    private final boolean source;

    private final CycleWindow window;
    private final WaitEvidence evidence = new WaitEvidence();
    private final Deque<Second> open = new ArrayDeque<>();
    /** A ring buffer with the completion times of the most recent kanban. */
    private final long[] recent = new long[RECENT];

    private Cycle cycle;
    private CycleCounter counter;
    private CycleTally current = new CycleTally();
    private CycleState state;
    private int next;
    /** Kanban before this time are ignored, because the live status starts reading the log a minute in the past. */
    private long since;

    private long lastDone;
    /** When the warm-up ends; 0 before the first kanban. */
    private long warmAt;

    CycleMeter(Instance instance, Cycle cycle, boolean source, long now) {
        this.instance = instance;
        this.cycle = cycle;
        this.source = source;
        since = now;
        window = new CycleWindow(cycle.micros());
        counter = newCounter();
        state = window.state(instance, cycle, source, false);
    }

    /**
     * Applies changed cycle settings. Returns {@code false} if the existing counts are not valid for the new settings.
     */
    boolean reconfigure(Cycle other, boolean isSource) {
        if (other.micros() != cycle.micros() || isSource != source) {
            return false;
        }
        cycle = other;
        return true;
    }

    /** Records a kanban that was sent to this instance. */
    void sentTo(String id, long sent, long now) {
        // A send time in the future means that the clock was set back.
        if (!source && sent > now + MAX_REORDER) {
            clockJumped(now);
        } else if (counter instanceof ReceiverCycles receiver && sent >= since) {
            receiver.sentTo(id, sent);
        }
    }

    /** Stops waiting for a kanban that was handled without an output. Its completion time is unknown. */
    void unanswered(String id) {
        if (counter instanceof ReceiverCycles receiver) {
            receiver.unanswered(id);
        }
    }

    /**
     * Records a finished kanban. {@code entered} and {@code left} are when its handler was called and returned, or 0 if
     * the instance does not report them.
     */
    void finished(List<String> parents, long sent, long entered, long left, long now) {
        long done = source || entered == 0 ? sent : left;
        if (done == 0) {
            return;
        }
        boolean jumped = done > now + MAX_REORDER || done < lastDone - MIN_SET_BACK;
        lastDone = done;
        if (jumped) {
            clockJumped(now);
            return;
        }
        if (done < since) {
            return;
        }
        warmAt = warmAt == 0 ? done + WARM_UP : warmAt;
        recent[next] = done;
        next = (next + 1) % RECENT;
        switch (counter) {
            case SourceCycles cycles -> cycles.sent(done);
            case ReceiverCycles cycles ->
                parents.forEach(id -> cycles.handled(id, entered == 0 ? done : entered, done));
        }
    }

    /** Discards the open seconds, whose times are now inconsistent, and resumes measuring at {@code now}. */
    void clockJumped(long now) {
        open.clear();
        current = new CycleTally();
        since = now;
        warmAt = Math.min(warmAt, now);
        counter = newCounter();
        window.clockJumped(now);
    }

    /**
     * Ends the current second.
     *
     * @param elapsed the microseconds since the last call, measured by a monotonic clock
     * @param readUntil the time up to which the log has been read
     * @param waits the process's wait times, or {@code null} if it could not be sampled
     */
    void tick(long now, long elapsed, long readUntil, @Nullable ProcessWaits waits) {
        open.addLast(new Second(now, current, waits));
        current = new CycleTally();
        window.advance(elapsed);
        counter.countMissing(readUntil);
        while (!open.isEmpty() && (open.getFirst().end() < readUntil - MAX_REORDER || open.size() > MAX_OPEN)) {
            close(open.removeFirst());
        }
        state = window.state(instance, cycle, source, waits != null);
    }

    CycleState state() {
        return state;
    }

    /**
     * Determines the causes of a second's late cycles, and adds the second to the window. A second with late cycles is
     * discarded if it ends during the warm-up.
     */
    private void close(Second second) {
        CycleTally tally = second.tally();
        if (tally.late > 0 && second.end() <= warmAt) {
            return;
        }
        evidence.attribute(tally, second.waits());
        CycleTally.Longest longest = tally.longest;
        if (longest != null && window.isLongest(longest.micros())) {
            tally.longest = new CycleTally.Longest(longest.micros(), longest.at(), longest.cause(), nearby(longest));
        }
        window.add(tally, second.end());
    }

    /** Returns the completion times of the kanban just before and after a delay. */
    private List<Long> nearby(CycleTally.Longest longest) {
        long begin = longest.at() - longest.micros();
        long margin = NEARBY * cycle.micros();
        return LongStream.concat(between(begin - margin, begin), between(longest.at(), longest.at() + margin))
                .distinct()
                .boxed()
                .toList();
    }

    private LongStream between(long from, long to) {
        return Arrays.stream(recent)
                .filter(at -> at >= from && at <= to)
                .sorted()
                .limit(MAX_NEARBY);
    }

    private CycleCounter newCounter() {
        return source
                ? new SourceCycles(cycle.micros(), since, this::tallyAt)
                : new ReceiverCycles(cycle.micros(), this::tallyAt);
    }

    private CycleTally tallyAt(long time) {
        for (Second second : open) {
            if (time <= second.end()) {
                return second.tally();
            }
        }
        return current;
    }
}
