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
 * Polls this device's health alerts, which AION calls troubles. Adds each alert once to the picks, the list of
 * important log lines.
 */
final class TroublePoller {

    /**
     * The alerts that AION raises only after their condition has lasted a while. Any other alert must appear in two
     * consecutive polls, so that a normal startup creates no pick.
     */
    private static final Set<String> DEBOUNCED_CODES = Set.of("stuck", "outage", "cant-judge", "cycle", "rollout");

    private final TroubleReader troubleReader;
    private final Picker picker;
    private final Clock clock;
    private final Instant startedAt;
    /** The number of consecutive polls in which each current alert has appeared. */
    private Map<String, Integer> pollCountByAlert = Map.of();

    TroublePoller(TroubleReader troubleReader, Picker picker, Clock clock) {
        this.troubleReader = troubleReader;
        this.picker = picker;
        this.clock = clock;
        startedAt = clock.instant();
    }

    void poll() {
        if (!picker.isLoaded()) {
            return;
        }
        Map<String, Integer> newCounts = new HashMap<>();
        for (DeviceTrouble trouble : troubleReader.read()) {
            String key = trouble.identity() + trouble.since();
            int pollCount = pollCountByAlert.getOrDefault(key, 0) + 1;
            newCounts.put(key, pollCount);
            // Skip a roll-out that stopped before this process started, because a user may have acknowledged its pick.
            boolean isOldRollout = trouble.kind() == PipelineTrouble.ROLLOUT
                    && Instant.parse(trouble.since()).isBefore(startedAt);
            // The count matches in only one poll, so each alert is added once. Alerts about other devices (workers) are
            // skipped.
            if (pollCount == (DEBOUNCED_CODES.contains(trouble.code()) ? 1 : 2)
                    && trouble.worker().isEmpty()
                    && !isOldRollout) {
                PickTime now = new PickTime(clock.millis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
                picker.change(picks -> {
                    picks.addAlert(trouble, now);
                    return true;
                });
            }
        }
        pollCountByAlert = newCounts;
    }
}
