package io.aion.status.cycle;

import io.aion.messaging.message.Micros;
import io.aion.services.Cycle;
import io.aion.status.cycle.CycleState.CauseCount;
import io.aion.status.cycle.CycleState.Delays;
import io.aion.topology.Names.Instance;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates an instance's on-time and late cycles over a sliding window of 60 steps. A cycle is the period within
 * which the instance must send or handle a message. A step is one minute, or one cycle if that is longer. Times are in
 * microseconds.
 */
final class CycleWindow {

    private static final int STEPS = 60;
    private static final long SECOND = 1_000_000;
    private static final long MINUTE = 60 * SECOND;

    private final long step;
    private final Deque<CycleTally> steps = new ArrayDeque<>(List.of(new CycleTally()));
    /** The time since measuring began, by a monotonic clock. */
    private long elapsed;
    /** The value of {@link #elapsed} at the first cycle, or -1 until there is one. */
    private long firstCycle = -1;

    private long lastLateAt;
    private long jumpedAt;
    private long jumpedAge;

    CycleWindow(long cycle) {
        step = Math.max(MINUTE, cycle);
    }

    /** Advances the window by this time, adding an empty tally for each step boundary that it crosses. */
    void advance(long micros) {
        for (long added = Math.min(STEPS, (elapsed + micros) / step - elapsed / step); added > 0; added--) {
            steps.addLast(new CycleTally());
        }
        while (steps.size() > STEPS) {
            steps.removeFirst();
        }
        elapsed += micros;
    }

    /** Adds the tally of one second to the current step. */
    void add(CycleTally second, long at) {
        steps.getLast().add(second);
        firstCycle = firstCycle < 0 && second.cycles > 0 ? elapsed : firstCycle;
        lastLateAt = second.late > 0 ? at : lastLateAt;
    }

    /** Returns whether a delay is the longest of the current step. */
    boolean isLongest(long delay) {
        CycleTally.Longest longest = steps.getLast().longest;
        return longest == null || delay > longest.micros();
    }

    void clockJumped(long now) {
        jumpedAt = now;
        jumpedAge = elapsed;
    }

    /**
     * Returns the statistics of the whole window.
     *
     * @param source whether the instance sends on its own timer
     * @param processSeen whether AION can sample the instance's process to find the causes of delays
     */
    CycleState state(Instance instance, Cycle cycle, boolean source, boolean processSeen) {
        CycleTally all = new CycleTally();
        List<Long> lateByStep = new ArrayList<>(Collections.nCopies(STEPS - steps.size(), 0L));
        for (CycleTally tally : steps) {
            all.add(tally);
            lateByStep.add(tally.late);
        }
        long measured = firstCycle < 0 ? 0 : Math.min(elapsed - firstCycle + SECOND, STEPS * step);
        // Extrapolate to a full minute. Otherwise a single late cycle during startup would miss the goal.
        double cycles = all.cycles * Math.max(1, (double) MINUTE / Math.max(SECOND, measured));
        // The goal is the percentage of cycles that must be on time. The argument belowGoal compares in thousandths of
        // a percent, so that floating-point error can't tip the result.
        return new CycleState(
                instance.service(),
                instance.number(),
                source,
                millis(cycle.micros()),
                cycle.goal(),
                all.cycles == 0 ? null : percent(all.cycles - all.late, all.cycles),
                all.late * 100_000.0 > cycles * Math.round((100 - cycle.goal()) * 1_000),
                measured / SECOND,
                all.cycles,
                all.late,
                all.causes.entrySet().stream()
                        .map(cause -> new CauseCount(cause.getKey().word(), cause.getValue()))
                        .sorted(Comparator.comparingLong(CauseCount::late).reversed())
                        .toList(),
                all.rival,
                processSeen,
                delays(all),
                step / SECOND,
                List.copyOf(lateByStep),
                date(lastLateAt),
                elapsed - jumpedAge < STEPS * step ? date(jumpedAt) : null);
    }

    /**
     * Returns a percentage that is rounded down, with more decimals near 100. The result is 100 only if no cycle was
     * late.
     */
    private static double percent(long part, long all) {
        long thousandths = part * 100_000 / all;
        // Keep three decimals from 99.9%, two from 99%, and otherwise one.
        int unit = thousandths >= 99_900 ? 1 : thousandths >= 99_000 ? 10 : 100;
        return (thousandths - thousandths % unit) / 1_000.0;
    }

    private static @Nullable Delays delays(CycleTally all) {
        CycleTally.Longest longest = all.longest;
        if (longest == null) {
            return null;
        }
        long begin = longest.at() - longest.micros();
        return new Delays(
                millis(Math.min(longest.micros(), all.delays.percentile(0.5))),
                millis(Math.min(longest.micros(), all.delays.percentile(0.99))),
                millis(Math.min(longest.micros(), all.delays.percentile(0.999))),
                millis(longest.micros()),
                Micros.toInstant(longest.at()),
                longest.cause() == null ? null : longest.cause().word(),
                longest.nearby().stream().map(at -> millis(at - begin)).toList());
    }

    private static double millis(long micros) {
        return micros / 1_000.0;
    }

    private static @Nullable Instant date(long micros) {
        return micros == 0 ? null : Micros.toInstant(micros);
    }
}
