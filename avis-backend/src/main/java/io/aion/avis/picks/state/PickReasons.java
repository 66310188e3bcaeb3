package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.Level;
import io.aion.avis.picks.entries.Entry;
import io.aion.avis.picks.groups.BurstCounter;
import io.aion.avis.picks.groups.Group;
import io.aion.avis.picks.groups.Reason;
import io.aion.avis.picks.groups.Reason.Code;
import io.aion.avis.picks.groups.Severity;
import io.aion.avis.picks.rules.PickRule;
import io.aion.spring.DeviceTrouble;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Determines why a log entry or event is picked as important, and how severe it is. Similar log messages form a
 * {@link Group}. A pick is a group's item in the list of important log lines.
 */
final class PickReasons {

    /** The minimum number of entries in five minutes for a burst. */
    private static final int MIN_BURST = 30;
    /** How long after its first occurrence a new kind of message is picked as new. */
    private static final long NOVEL_MILLIS = 600_000;

    private static final String SINCE = "since";
    private static final String FACTOR = "factor";
    private static final String TIMES = "times";

    private PickReasons() {}

    /** A reason with its severity. */
    record RatedReason(Reason reason, Severity severity) {}

    /**
     * Returns the built-in reason for picking an entry, or {@code null} if there is none.
     *
     * @param since when the service was first seen, in epoch milliseconds
     */
    static @Nullable RatedReason of(Entry entry, Group group, BurstCounter rate, long now, long since) {
        Severity severity = entry.level() == Level.WARNING || !entry.isError() ? Severity.WARNING : Severity.ERROR;
        // The group's current count as a multiple of its earlier peak, or 0 if there is no burst.
        int factor = rate.factor(MIN_BURST);
        if (factor > 0) {
            return new RatedReason(new Reason(Code.OFTEN, Map.of(FACTOR, factor)), severity);
        }
        if (entry.isError()) {
            return new RatedReason(new Reason(Code.ERROR, Map.of()), severity);
        }
        return group.isNovel() && now - group.since() < NOVEL_MILLIS
                ? new RatedReason(new Reason(Code.NEW, Map.of(SINCE, date(since))), Severity.NOTICE)
                : null;
    }

    static RatedReason rule(PickRule rule) {
        return new RatedReason(
                new Reason(Code.RULE, Map.of(Reason.RULE, rule.name(), "text", rule.reason())),
                rule.severity().orElse(Severity.WARNING));
    }

    static RatedReason silent(long since) {
        return new RatedReason(new Reason(Code.SILENT, Map.of(SINCE, date(since))), Severity.WARNING);
    }

    /** Returns the reason for a service that logs {@code factor} times as much as at its earlier peak. */
    static RatedReason loud(int factor) {
        return new RatedReason(new Reason(Code.LOUD, Map.of(FACTOR, factor)), Severity.NOTICE);
    }

    /**
     * Returns the reason for a health alert ("trouble"). Most kinds of alert share the code {@code ERROR}. A new code
     * for each would break a downgrade, because the older release could not read the stored picks.
     */
    static RatedReason trouble(DeviceTrouble trouble) {
        Code code = switch (trouble.kind()) {
            case CYCLE -> Code.CYCLE;
            case ROLLOUT -> Code.ROLLOUT;
            case OUTAGE -> Code.OUTAGE;
            case STUCK -> Code.STUCK;
            default -> Code.ERROR;
        };
        // For a generic alert, use the short text. The alert's detailed reason quotes log lines, and those lines are
        // picked separately.
        String text = code == Code.ERROR ? trouble.text() + "." : trouble.reason();
        Map<String, Object> values = new HashMap<>(trouble.figures());
        values.putAll(
                Map.of("trouble", trouble.code(), "text", text, SINCE, trouble.since(), "cause", trouble.cause()));
        boolean bad = code == Code.ROLLOUT || trouble.kind().severity().equals("bad");
        return new RatedReason(new Reason(code, values), bad ? Severity.ERROR : Severity.WARNING);
    }

    /** Returns the reason for an entry that preceded a crash, and counts repeated crashes. */
    static RatedReason beforeCrash(Group group, int code) {
        int times = group.pick() != null
                        && group.pick().reason().code() == Code.BEFORE_END
                        && group.pick().reason().values().get(TIMES) instanceof Number before
                ? before.intValue()
                : 0;
        return new RatedReason(new Reason(Code.BEFORE_END, Map.of(TIMES, times + 1, "code", code)), Severity.ERROR);
    }

    private static String date(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
