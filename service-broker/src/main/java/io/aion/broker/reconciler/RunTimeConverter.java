package io.aion.broker.reconciler;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.Run;
import io.aion.time.SteadyClock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the wall-clock start and end times of runs (the processes or pods of microservices) to the monotonic clock.
 * Each time is converted once, when it is first reported, so that setting the clock later does not change the age of a
 * run.
 */
final class RunTimeConverter {

    private final SteadyClock clock;
    private Map<ReportedTime, Instant> convertedTimes = Map.of();

    RunTimeConverter(SteadyClock clock) {
        this.clock = clock;
    }

    /** A wall-clock time that the runtime reported for a run. */
    private record ReportedTime(String runId, Instant wallTime) {}

    List<Run> convert(List<Run> observed) {
        Map<ReportedTime, Instant> currentTimes = new HashMap<>();
        List<Run> runs = observed.stream()
                .map(run -> {
                    Instant started = toMonotonic(run, run.startedAt(), currentTimes);
                    Optional<Exit> convertedExit = run.exit().map(exit -> {
                        Instant ended = toMonotonic(run, exit.endedAt(), currentTimes);
                        return exit.withEndTime(ended.isBefore(started) ? started : ended);
                    });
                    return run.withTimes(started, convertedExit);
                })
                .toList();
        // Forget the times that are no longer reported.
        convertedTimes = currentTimes;
        return runs;
    }

    private Instant toMonotonic(Run run, Instant wallTime, Map<ReportedTime, Instant> currentTimes) {
        return currentTimes.computeIfAbsent(new ReportedTime(run.runId(), wallTime), key -> {
            Instant cached = convertedTimes.get(key);
            return cached == null ? clock.toMonotonic(wallTime) : cached;
        });
    }
}
