package io.aion.ctl.trial.recording;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.PlainValues;
import io.aion.ctl.trial.engine.StartState;
import io.aion.rules.StateEntry;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The starting point of a dry run or replay over a time span of the log. Rules, such as alarms, keep state. That state
 * is rebuilt from a snapshot and from the kanban logged after the snapshot.
 *
 * @param isStateKnown whether the state can be rebuilt; if not, the rules start empty
 * @param readFrom the time from which to read the log
 * @param nextKnownStart if the state can't be rebuilt, the earliest later start time for which it can
 */
public record SpanStart(boolean isStateKnown, StartState state, Instant readFrom, Optional<Instant> nextKnownStart) {

    private static final String SNAPSHOTS_PATH = "/api/board/snapshots";

    /** How long before a snapshot to start reading, to include kanban that were still queued at that time. */
    private static final Duration QUEUE_MARGIN = Duration.ofMinutes(1);

    /** Returns a starting point at which the rules start empty. */
    public static SpanStart withoutState(Instant from) {
        return new SpanStart(false, StartState.NONE, from, Optional.empty());
    }

    /**
     * Finds the starting point for a span that begins at {@code from}, using the device's last snapshot before that
     * time. If no snapshot is usable, the result has no state.
     */
    public static SpanStart find(AionApi api, Instant from) {
        List<Json> snapshots = fetchSnapshots(api);
        // The index of the last snapshot at or before `from`, or -1 if all are later.
        int lastIndex = (int) snapshots.stream()
                        .filter(snapshot -> !timeOf(snapshot).isAfter(from))
                        .count()
                - 1;
        List<Json> candidates = snapshots.subList(Math.max(0, lastIndex), snapshots.size());
        // Find the snapshots that are older than the log: the kanban that followed them may have expired.
        List<Json> olderThanLog = candidates.stream()
                .takeWhile(snapshot -> !hasKanbanBefore(api, timeOf(snapshot)))
                .toList();
        // A snapshot after `from` is usable only if it is "blank": it contains no rule. Snapshots older than the log
        // are usable only if they are all "idle": no rule had consumed a kanban since the rule started.
        if (candidates.isEmpty()
                || (lastIndex < 0 && !candidates.getFirst().isTrue("blank"))
                || !olderThanLog.stream().allMatch(snapshot -> snapshot.isTrue("idle"))) {
            return new SpanStart(
                    false,
                    StartState.NONE,
                    from,
                    candidates.stream().skip(olderThanLog.size()).findFirst().map(SpanStart::timeOf));
        }
        Instant snapshotTime = timeOf(candidates.getFirst());
        return new SpanStart(
                true,
                fetchState(api, snapshotTime),
                lastIndex < 0 ? from : snapshotTime.minus(QUEUE_MARGIN),
                Optional.empty());
    }

    private static List<Json> fetchSnapshots(AionApi api) {
        try {
            return api.get(SNAPSHOTS_PATH).items();
        } catch (CommandFailedException e) {
            // Continue without snapshots: older versions of AION have none, and Redis may be unreachable.
            if (e.exitCode() == ExitCode.INTERRUPTED) {
                throw e;
            }
            return List.of();
        }
    }

    private static boolean hasKanbanBefore(AionApi api, Instant time) {
        return !api.get("/api/kanban?limit=1&to=" + time).items("kanban").isEmpty();
    }

    private static StartState fetchState(AionApi api, Instant snapshotTime) {
        Map<Instance, StartState.RuleInstanceState> rules = new HashMap<>();
        for (Json rule :
                api.get(SNAPSHOTS_PATH + "/" + snapshotTime.toEpochMilli()).items()) {
            Map<String, StateEntry> entries = new HashMap<>();
            rule.at("entries")
                    .fields()
                    .forEach((name, entry) -> entries.put(
                            name,
                            new StateEntry(
                                    PlainValues.toMap(entry.at("value")),
                                    asLong(entry.at("due")),
                                    entry.isTrue("evictable"))));
            Map<String, Instant> lastSentAtBySender = new HashMap<>();
            // "taken" holds, for each sender, the send time of the last kanban that the rule consumed.
            rule.at("taken")
                    .fields()
                    .forEach((sender, micros) ->
                            lastSentAtBySender.put(sender, Instant.EPOCH.plus(asLong(micros), ChronoUnit.MICROS)));
            rules.put(
                    new Instance(rule.text("instance", "service"), (int) asLong(rule.at("instance", "number"))),
                    new StartState.RuleInstanceState(rule.text("kind"), entries, lastSentAtBySender));
        }
        return new StartState(snapshotTime, rules);
    }

    private static Instant timeOf(Json snapshot) {
        return Instant.ofEpochMilli(asLong(snapshot.at("at")));
    }

    private static long asLong(Json number) {
        return Long.parseLong(number.text());
    }
}
