package io.aion.status.cycle;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cycle statistics of one instance. A cycle is the period within which the instance must send or handle each
 * kanban. The statistics cover the last 60 steps, where a step is usually one minute. A value is {@code null} if it is
 * unknown or the event has not occurred.
 *
 * @param number the instance number
 * @param source whether the instance sends on its own timer; otherwise each kanban that it receives is a cycle
 * @param cycleMs the length of a cycle
 * @param goal the percentage of cycles that must be on time
 * @param onTime the percentage of cycles that were on time, rounded down
 * @param belowGoal whether more cycles were late than the goal allows; the first minute is evaluated as a full minute
 * @param seconds the duration of the measurement, at most 60 steps
 * @param cycles the number of measured cycles
 * @param late the number of late cycles
 * @param causes the causes of the late cycles, most frequent first
 * @param rival the name of the competing program that used the most CPU time when the instance last waited for a CPU
 *     core; empty if unknown
 * @param processSeen whether AION can sample the process, which is required to detect waits for a CPU core and for the
 *     garbage collector
 * @param delays the statistics of the delays within the cycles
 * @param stepSeconds the length of a step: one minute, or one cycle if that is longer
 * @param lateByStep the number of late cycles in each of the 60 steps, oldest first
 * @param lastLateAt when a cycle was last late
 * @param clockJumpedAt when a clock last jumped; the cycles around that time are not counted
 */
public record CycleState(
        String service,
        int number,
        boolean source,
        double cycleMs,
        double goal,
        @Nullable Double onTime,
        boolean belowGoal,
        long seconds,
        long cycles,
        long late,
        List<CauseCount> causes,
        String rival,
        boolean processSeen,
        @Nullable Delays delays,
        long stepSeconds,
        List<Long> lateByStep,
        @Nullable Instant lastLateAt,
        @Nullable Instant clockJumpedAt) {

    /** The number of late cycles that had one cause. The cause is given as its {@link DelayCause#apiName}. */
    public record CauseCount(String cause, long late) {}

    /**
     * The delays from the start of each cycle to its completion. Percentiles may be up to 12.5% too high.
     *
     * @param longestAt when the longest delay ended
     * @param longestCause the cause of the longest delay; null if even that cycle was on time
     * @param nearbyMs the completion times of the kanban around the longest delay, relative to the start of that delay
     */
    public record Delays(
            double p50Ms,
            double p99Ms,
            double p999Ms,
            double longestMs,
            Instant longestAt,
            @Nullable String longestCause,
            List<Double> nearbyMs) {}

    /** Returns the number of late cycles with this cause. */
    public long lateCount(DelayCause cause) {
        return causes.stream()
                .filter(count -> count.cause().equals(cause.apiName()))
                .mapToLong(CauseCount::late)
                .sum();
    }
}
