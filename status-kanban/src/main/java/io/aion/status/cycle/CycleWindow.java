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

    private static final int STEP_COUNT = 60;
    private static final long SECOND_MICROS = 1_000_000;
    private static final long MINUTE_MICROS = 60 * SECOND_MICROS;

    private final long stepMicros;
    private final Deque<CycleTally> steps = new ArrayDeque<>(List.of(new CycleTally()));
    /** The time since measuring began, by a monotonic clock. */
    private long elapsedMicros;
    /** The value of {@link #elapsedMicros} at the first cycle, or -1 until there is one. */
    private long elapsedAtFirstCycle = -1;

    private long lastLateAt;
    private long clockJumpedAt;
    private long elapsedAtClockJump;

    CycleWindow(long cycleMicros) {
        stepMicros = Math.max(MINUTE_MICROS, cycleMicros);
    }

    /** Advances the window by this time, adding an empty tally for each step boundary that it crosses. */
    void advance(long micros) {
        for (long newSteps = Math.min(STEP_COUNT, (elapsedMicros + micros) / stepMicros - elapsedMicros / stepMicros);
                newSteps > 0;
                newSteps--) {
            steps.addLast(new CycleTally());
        }
        while (steps.size() > STEP_COUNT) {
            steps.removeFirst();
        }
        elapsedMicros += micros;
    }

    /** Adds the tally of one second to the current step. */
    void add(CycleTally tally, long endedAt) {
        steps.getLast().add(tally);
        elapsedAtFirstCycle = elapsedAtFirstCycle < 0 && tally.cycleCount > 0 ? elapsedMicros : elapsedAtFirstCycle;
        lastLateAt = tally.lateCount > 0 ? endedAt : lastLateAt;
    }

    /** Returns whether a delay is the longest of the current step. */
    boolean isLongest(long delay) {
        CycleTally.LongestDelay longest = steps.getLast().longest;
        return longest == null || delay > longest.micros();
    }

    void recordClockJump(long now) {
        clockJumpedAt = now;
        elapsedAtClockJump = elapsedMicros;
    }

    /**
     * Returns the statistics of the whole window.
     *
     * @param isSource whether the instance sends on its own timer
     * @param canSampleProcess whether AION can sample the instance's process to find the causes of delays
     */
    CycleState state(Instance instance, Cycle cycle, boolean isSource, boolean canSampleProcess) {
        CycleTally total = new CycleTally();
        List<Long> lateByStep = new ArrayList<>(Collections.nCopies(STEP_COUNT - steps.size(), 0L));
        for (CycleTally tally : steps) {
            total.add(tally);
            lateByStep.add(tally.lateCount);
        }
        long measuredMicros = elapsedAtFirstCycle < 0
                ? 0
                : Math.min(elapsedMicros - elapsedAtFirstCycle + SECOND_MICROS, STEP_COUNT * stepMicros);
        // Extrapolate to a full minute. Otherwise a single late cycle during startup would miss the goal.
        double extrapolatedCycles =
                total.cycleCount * Math.max(1, (double) MINUTE_MICROS / Math.max(SECOND_MICROS, measuredMicros));
        // The goal is the percentage of cycles that must be on time. The check whether it is missed compares
        // thousandths of a percent, so that floating-point error can't change the result.
        return new CycleState(
                instance.service(),
                instance.number(),
                isSource,
                millis(cycle.micros()),
                cycle.goal(),
                total.cycleCount == 0 ? null : percent(total.cycleCount - total.lateCount, total.cycleCount),
                total.lateCount * 100_000.0 > extrapolatedCycles * Math.round((100 - cycle.goal()) * 1_000),
                measuredMicros / SECOND_MICROS,
                total.cycleCount,
                total.lateCount,
                total.lateCountByCause.entrySet().stream()
                        .map(entry -> new CauseCount(entry.getKey().apiName(), entry.getValue()))
                        .sorted(Comparator.comparingLong(CauseCount::late).reversed())
                        .toList(),
                total.competingProgram,
                canSampleProcess,
                delays(total),
                stepMicros / SECOND_MICROS,
                List.copyOf(lateByStep),
                toInstantOrNull(lastLateAt),
                elapsedMicros - elapsedAtClockJump < STEP_COUNT * stepMicros ? toInstantOrNull(clockJumpedAt) : null);
    }

    /**
     * Returns a percentage that is rounded down, with more decimals near 100. The result is 100 only if no cycle was
     * late.
     */
    private static double percent(long part, long total) {
        long thousandths = part * 100_000 / total;
        // Keep three decimals from 99.9%, two from 99%, and otherwise one.
        int unit = thousandths >= 99_900 ? 1 : thousandths >= 99_000 ? 10 : 100;
        return (thousandths - thousandths % unit) / 1_000.0;
    }

    private static @Nullable Delays delays(CycleTally total) {
        CycleTally.LongestDelay longest = total.longest;
        if (longest == null) {
            return null;
        }
        long delayStart = longest.endedAt() - longest.micros();
        return new Delays(
                millis(Math.min(longest.micros(), total.delays.percentile(0.5))),
                millis(Math.min(longest.micros(), total.delays.percentile(0.99))),
                millis(Math.min(longest.micros(), total.delays.percentile(0.999))),
                millis(longest.micros()),
                Micros.toInstant(longest.endedAt()),
                longest.cause() == null ? null : longest.cause().apiName(),
                longest.nearbyTimes().stream()
                        .map(at -> millis(at - delayStart))
                        .toList());
    }

    private static double millis(long micros) {
        return micros / 1_000.0;
    }

    private static @Nullable Instant toInstantOrNull(long micros) {
        return micros == 0 ? null : Micros.toInstant(micros);
    }
}
