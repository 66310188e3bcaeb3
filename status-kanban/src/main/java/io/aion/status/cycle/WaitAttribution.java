package io.aion.status.cycle;

import org.jspecify.annotations.Nullable;

/**
 * Decides, second by second, whether a microservice was late because its process waited for a CPU core or for the
 * garbage collector.
 *
 * <p>The microservice must send or handle one kanban (message) per <em>cycle</em>, a fixed period such as 10 ms. The
 * <em>lost time</em> is how far it fell behind that schedule.
 */
final class WaitAttribution {

    /**
     * The upper bound of the normal wait for a CPU core, in microseconds per second. Every wake-up waits briefly, but
     * more than this indicates a CPU shortage.
     */
    private static final double MAX_BASELINE_MICROS = 50_000;
    /** The weight of the newest second in the moving average of the normal wait. */
    private static final double SMOOTHING_FACTOR = 0.2;
    /**
     * The fraction of the lost time that a cause must explain. It is below 1, because a program also needs time to
     * resume its work after a wait.
     */
    private static final double MIN_EXPLAINED_FRACTION = 0.75;

    /** The mean wait for a core, in microseconds, while no cycle is late. */
    private double baselineWaitMicros;

    private @Nullable DelayCause lastCause;

    /**
     * Overrides the causes of a second's late cycles if the process's waits explain most of the lost time.
     *
     * @param tally the counts of that second. If no core was free, the busiest other program is recorded there too
     * @param waits the wait times, or {@code null} if the process could not be sampled
     */
    void attributeLateCycles(CycleTally tally, @Nullable ProcessWaits waits) {
        if (waits == null) {
            lastCause = null;
        } else if (tally.lateCount == 0) {
            lastCause = null;
            baselineWaitMicros +=
                    SMOOTHING_FACTOR * (Math.min(waits.cpuWaitMicros(), MAX_BASELINE_MICROS) - baselineWaitMicros);
        } else {
            // An instance that is late without losing more time is still working off the backlog from the previous
            // cause.
            lastCause = tally.lostMicros == 0 ? lastCause : findCause(tally.lostMicros, waits);
            if (lastCause != null) {
                tally.attributeTo(lastCause);
                tally.competingProgram = lastCause == DelayCause.CORE ? waits.competingProgram() : "";
            }
        }
    }

    private @Nullable DelayCause findCause(long lostMicros, ProcessWaits waits) {
        if (waits.gcPauseMicros() >= MIN_EXPLAINED_FRACTION * lostMicros) {
            return DelayCause.COLLECTOR;
        }
        return waits.cpuWaitMicros() - baselineWaitMicros >= MIN_EXPLAINED_FRACTION * lostMicros
                ? DelayCause.CORE
                : null;
    }
}
