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
 * Measures one instance. The log arrives later than the samples of the process, so each second stays open until the log is
 * read past its end. Then its cycles are compared with the waits of the process, and go into the window.
 */
final class CycleMeter {

    /** The log is in the order of time within so many microseconds. */
    private static final long DISORDER = 1_000_000;
    /** A kanban that is so much older than the one before it comes from a clock that went back. */
    private static final long BACKWARDS = 10_000_000;

    /** After its first kanban, a program loads code and works off what came while it started. */
    private static final long WARM_UP = 5_000_000;

    private static final int MOST_OPEN = 120;
    /** Covers the open seconds at 1,000 kanban a second. */
    private static final int RECENT = 4_096;
    /** Cycles before and after the longest delay whose kanban are kept with it. */
    private static final int NEARBY = 4;

    private static final int MOST_NEARBY = 16;

    private record Second(
            long end, CycleTally tally, @Nullable ProcessWaits waits) {}

    private final Instance instance;
    private final boolean source;
    private final CycleWindow window;
    private final WaitEvidence evidence = new WaitEvidence();
    private final Deque<Second> open = new ArrayDeque<>();
    /** When the last kanban were done, as a ring. */
    private final long[] recent = new long[RECENT];

    private Cycle cycle;
    private CycleCounter counter;
    private CycleTally current = new CycleTally();
    private CycleState state;
    private int next;
    /** Older kanban do not count: the board begins to read a minute back. */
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

    /** Takes another goal. Returns false if the counts so far do not fit the new cycle. */
    boolean change(Cycle other, boolean isSource) {
        if (other.micros() != cycle.micros() || isSource != source) {
            return false;
        }
        cycle = other;
        return true;
    }

    void sentTo(String id, long sent, long now) {
        if (!source && sent > now + DISORDER) {
            clockJumped(now);
        } else if (counter instanceof ReceiverCycles receiver && sent >= since) {
            receiver.sentTo(id, sent);
        }
    }

    void unanswered(String id) {
        if (counter instanceof ReceiverCycles receiver) {
            receiver.unanswered(id);
        }
    }

    /** The instance has finished a kanban. {@code entered} and {@code left} are 0 if it does not tell them. */
    void finished(List<String> parents, long sent, long entered, long left, long now) {
        long done = source || entered == 0 ? sent : left;
        if (done == 0) {
            return;
        }
        boolean jumped = done > now + DISORDER || done < lastDone - BACKWARDS;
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

    /** Drops the open seconds, whose times no longer fit together, and goes on from now. */
    void clockJumped(long now) {
        open.clear();
        current = new CycleTally();
        since = now;
        warmAt = Math.min(warmAt, now);
        counter = newCounter();
        window.clockJumped(now);
    }

    /**
     * Ends a second.
     *
     * @param passed microseconds since the last call, by a clock that does not jump
     * @param waits null if the process was not seen
     */
    void tick(long now, long passed, long readUntil, @Nullable ProcessWaits waits) {
        open.addLast(new Second(now, current, waits));
        current = new CycleTally();
        window.pass(passed);
        counter.countMissing(readUntil);
        while (!open.isEmpty() && (open.getFirst().end() < readUntil - DISORDER || open.size() > MOST_OPEN)) {
            close(open.removeFirst());
        }
        state = window.state(instance, cycle, source, waits != null);
    }

    CycleState state() {
        return state;
    }

    private void close(Second second) {
        CycleTally tally = second.tally();
        if (tally.late > 0 && second.end() <= warmAt) {
            return;
        }
        evidence.judge(tally, second.waits());
        CycleTally.Longest longest = tally.longest;
        if (longest != null && window.isLongest(longest.micros())) {
            tally.longest = new CycleTally.Longest(longest.micros(), longest.at(), longest.cause(), nearby(longest));
        }
        window.add(tally, second.end());
    }

    private List<Long> nearby(CycleTally.Longest longest) {
        long begin = longest.at() - longest.micros();
        long reach = NEARBY * cycle.micros();
        return LongStream.concat(between(begin - reach, begin), between(longest.at(), longest.at() + reach))
                .distinct()
                .boxed()
                .toList();
    }

    private LongStream between(long from, long to) {
        return Arrays.stream(recent)
                .filter(at -> at >= from && at <= to)
                .sorted()
                .limit(MOST_NEARBY);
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
