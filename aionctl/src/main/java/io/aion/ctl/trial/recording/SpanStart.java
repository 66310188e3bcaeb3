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
 * The starting point of a dry run or replay over a time span of the log. The state of the rules (built-in microservices
 * such as alarms) is rebuilt from a snapshot and the kanban logged after it.
 *
 * @param known whether the state can be rebuilt; if not, the rules start empty
 * @param readFrom the time from which to read the log
 * @param knownFrom if the state can't be rebuilt, the earliest later start time for which it can
 */
public record SpanStart(boolean known, StartState state, Instant readFrom, Optional<Instant> knownFrom) {

    private static final String SNAPSHOTS = "/api/board/snapshots";

    /** How long before a snapshot to start reading, to include kanban that were still queued at that time. */
    private static final Duration QUEUE_MARGIN = Duration.ofMinutes(1);

    /** Returns a starting point at which the rules start empty. */
    public static SpanStart unknown(Instant from) {
        return new SpanStart(false, StartState.NONE, from, Optional.empty());
    }

    /**
     * Finds the starting point for a span that begins at {@code from}, using the device's last snapshot before that
     * time. If no snapshot is usable, the result has no state.
     */
    public static SpanStart find(AionApi api, Instant from) {
        List<Json> all = snapshots(api);
        // The index of the last snapshot at or before `from`, or -1 if all are later.
        int last = (int) all.stream()
                        .filter(snapshot -> !timeOf(snapshot).isAfter(from))
                        .count()
                - 1;
        List<Json> candidates = all.subList(Math.max(0, last), all.size());
        // Find the snapshots that are older than the log: the kanban that followed them may have expired.
        List<Json> beforeLog = candidates.stream()
                .takeWhile(snapshot -> !logReaches(api, timeOf(snapshot)))
                .toList();
        // A snapshot after `from` is usable only if it is "blank": no rule had earlier state. Snapshots older than the
        // log are usable only if they are "idle": no rule had consumed a kanban since it started.
        if (candidates.isEmpty()
                || (last < 0 && !candidates.getFirst().at("blank").isTrue())
                || !beforeLog.stream().allMatch(snapshot -> snapshot.at("idle").isTrue())) {
            return new SpanStart(
                    false,
                    StartState.NONE,
                    from,
                    candidates.stream().skip(beforeLog.size()).findFirst().map(SpanStart::timeOf));
        }
        Instant at = timeOf(candidates.getFirst());
        return new SpanStart(true, read(api, at), last < 0 ? from : at.minus(QUEUE_MARGIN), Optional.empty());
    }

    private static List<Json> snapshots(AionApi api) {
        try {
            return api.get(SNAPSHOTS).items();
        } catch (CommandFailedException e) {
            // Continue without snapshots: older versions of AION have none, and Redis may be unreachable.
            if (e.exit() == ExitCode.INTERRUPTED) {
                throw e;
            }
            return List.of();
        }
    }

    private static boolean logReaches(AionApi api, Instant time) {
        return !api.get("/api/kanban?limit=1&to=" + time).items("kanban").isEmpty();
    }

    private static StartState read(AionApi api, Instant at) {
        Map<Instance, StartState.RuleInstanceState> rules = new HashMap<>();
        for (Json rule : api.get(SNAPSHOTS + "/" + at.toEpochMilli()).items()) {
            Map<String, StateEntry> entries = new HashMap<>();
            rule.at("entries")
                    .fields()
                    .forEach((name, entry) -> entries.put(
                            name,
                            new StateEntry(
                                    PlainValues.fields(entry.at("value")),
                                    asLong(entry.at("due")),
                                    entry.at("evictable").isTrue())));
            Map<String, Instant> taken = new HashMap<>();
            rule.at("taken")
                    .fields()
                    .forEach((sender, micros) ->
                            taken.put(sender, Instant.EPOCH.plus(asLong(micros), ChronoUnit.MICROS)));
            rules.put(
                    new Instance(rule.text("instance", "service"), (int) asLong(rule.at("instance", "number"))),
                    new StartState.RuleInstanceState(rule.text("kind"), entries, taken));
        }
        return new StartState(at, rules);
    }

    private static Instant timeOf(Json snapshot) {
        return Instant.ofEpochMilli(asLong(snapshot.at("at")));
    }

    private static long asLong(Json number) {
        return Long.parseLong(number.text());
    }
}
