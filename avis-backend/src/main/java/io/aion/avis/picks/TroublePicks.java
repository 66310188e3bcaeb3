package io.aion.avis.picks;

import io.aion.avis.picks.state.PickTime;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.TroubleReader;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Polls the health alerts (troubles) of this device, and adds each one once to the list of important log lines (picks).
 */
final class TroublePicks {

    /**
     * The alerts that AION raises only after their condition has lasted a while. Any other alert must appear in two
     * consecutive polls, so that a normal startup creates no pick.
     */
    private static final Set<String> DEBOUNCED = Set.of("stuck", "outage", "cant-judge", "cycle", "rollout");

    private final TroubleReader troubles;
    private final Picker picker;
    private final Clock clock;
    private final Instant started;
    private Map<String, Integer> timesSeen = Map.of();

    TroublePicks(TroubleReader troubles, Picker picker, Clock clock) {
        this.troubles = troubles;
        this.picker = picker;
        this.clock = clock;
        started = clock.instant();
    }

    void poll() {
        if (!picker.isLoaded()) {
            return;
        }
        Map<String, Integer> seen = new HashMap<>();
        for (DeviceTrouble trouble : troubles.read()) {
            String key = trouble.identity() + trouble.since();
            int times = timesSeen.getOrDefault(key, 0) + 1;
            seen.put(key, times);
            // Skip a roll-out that stopped before this process started, because a user may have acknowledged its pick.
            boolean old = trouble.kind() == PipelineTrouble.ROLLOUT
                    && Instant.parse(trouble.since()).isBefore(started);
            // The count matches in only one poll, so each alert is added once. Alerts about workers are skipped.
            if (times == (DEBOUNCED.contains(trouble.code()) ? 1 : 2)
                    && trouble.worker().isEmpty()
                    && !old) {
                PickTime now = new PickTime(clock.millis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
                picker.change(picks -> {
                    picks.addAlert(trouble, now);
                    return true;
                });
            }
        }
        timesSeen = seen;
    }
}
