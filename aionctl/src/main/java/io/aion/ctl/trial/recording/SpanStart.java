package io.aion.ctl.trial.recording;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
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
 * How a trial or a replay reaches the begin of its span: from a snapshot of the rules, through the kanban that the log has since then.
 *
 * @param known whether that gives the rules the state that they had. If not, they begin without any
 * @param readFrom where to begin in the log
 * @param knownFrom the begin of a span for which the state would be known, if it is not for this one
 */
public record SpanStart(boolean known, StartState state, Instant readFrom, Optional<Instant> knownFrom) {

    private static final String SNAPSHOTS = "/api/board/snapshots";

    /** For the kanban that waited in a rule's queue during the snapshot. */
    private static final Duration WAITING = Duration.ofMinutes(1);

    /** Without a state. */
    public static SpanStart unknown(Instant from) {
        return new SpanStart(false, StartState.NONE, from, Optional.empty());
    }

    /** Asks a device for the last snapshot before that time. */
    public static SpanStart find(AionApi api, Instant from) {
        List<Json> all = snapshots(api);
        int last = (int) all.stream().filter(one -> !at(one).isAfter(from)).count() - 1;
        List<Json> since = all.subList(Math.max(0, last), all.size());
        // A snapshot is of no use if the log has lost the kanban that followed it.
        List<Json> beforeLog =
                since.stream().takeWhile(one -> !logReaches(api, at(one))).toList();
        if (since.isEmpty()
                || (last < 0 && !since.getFirst().at("blank").isTrue())
                || !beforeLog.stream().allMatch(one -> one.at("idle").isTrue())) {
            return new SpanStart(
                    false,
                    StartState.NONE,
                    from,
                    since.stream().skip(beforeLog.size()).findFirst().map(SpanStart::at));
        }
        Instant at = at(since.getFirst());
        return new SpanStart(true, read(api, at), last < 0 ? from : at.minus(WAITING), Optional.empty());
    }

    private static List<Json> snapshots(AionApi api) {
        try {
            return api.get(SNAPSHOTS).items();
        } catch (Failure e) {
            // An earlier AION has none, and the log alone allows a trial while Redis is away.
            if (e.exit() == ExitCode.INTERRUPTED) {
                throw e;
            }
            return List.of();
        }
    }

    private static boolean logReaches(AionApi api, Instant time) {
        return !api.get("/api/kanban?limit=1&to=" + time).at("kanban").items().isEmpty();
    }

    private static StartState read(AionApi api, Instant at) {
        Map<Instance, StartState.OfRule> rules = new HashMap<>();
        for (Json rule : api.get(SNAPSHOTS + "/" + at.toEpochMilli()).items()) {
            Map<String, StateEntry> entries = new HashMap<>();
            rule.at("entries")
                    .fields()
                    .forEach((name, entry) -> entries.put(
                            name,
                            new StateEntry(
                                    PlainValues.fields(entry.at("value")),
                                    whole(entry.at("due")),
                                    entry.at("evictable").isTrue())));
            Map<String, Instant> taken = new HashMap<>();
            rule.at("taken")
                    .fields()
                    .forEach((sender, micros) ->
                            taken.put(sender, Instant.EPOCH.plus(whole(micros), ChronoUnit.MICROS)));
            rules.put(
                    new Instance(rule.at("instance", "service").text(), (int) whole(rule.at("instance", "number"))),
                    new StartState.OfRule(rule.at("kind").text(), entries, taken));
        }
        return new StartState(at, rules);
    }

    private static Instant at(Json snapshot) {
        return Instant.ofEpochMilli(whole(snapshot.at("at")));
    }

    private static long whole(Json number) {
        return Long.parseLong(number.text());
    }
}
