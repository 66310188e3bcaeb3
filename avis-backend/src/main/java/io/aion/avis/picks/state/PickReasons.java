package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.picks.entries.LogicalEntry;
import io.aion.avis.picks.groups.BurstCounter;
import io.aion.avis.picks.groups.MessageGroup;
import io.aion.avis.picks.groups.PickReason;
import io.aion.avis.picks.groups.PickReason.ReasonCode;
import io.aion.avis.picks.groups.PickSeverity;
import io.aion.avis.picks.rules.PickRule;
import io.aion.spring.DeviceTrouble;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Determines why a log entry or event is picked as important, and how severe it is. Similar log messages form a
 * {@link MessageGroup}. A pick is a group's item in the list of important log lines.
 */
final class PickReasons {

    /** The minimum number of entries in five minutes for a burst. */
    private static final int MIN_BURST_ENTRIES = 30;
    /** How long after its first occurrence a new kind of message is picked as new. */
    private static final long NOVELTY_PERIOD_MILLIS = 600_000;

    private static final String SINCE_KEY = "since";
    private static final String FACTOR_KEY = "factor";
    private static final String TIMES_KEY = "times";

    private PickReasons() {}

    /** A reason with its severity. */
    record RatedReason(PickReason reason, PickSeverity severity) {}

    /**
     * Returns the built-in reason for picking an entry, or {@code null} if there is none.
     *
     * @param firstSeenAt when the service was first seen, in epoch milliseconds
     */
    static @Nullable RatedReason forEntry(
            LogicalEntry entry, MessageGroup group, BurstCounter burstCounter, long now, long firstSeenAt) {
        PickSeverity severity =
                entry.level() == LineLevel.WARNING || !entry.isError() ? PickSeverity.WARNING : PickSeverity.ERROR;
        // The group's current count as a multiple of its earlier peak, or 0 if there is no burst.
        int factor = burstCounter.burstFactor(MIN_BURST_ENTRIES);
        if (factor > 0) {
            return new RatedReason(new PickReason(ReasonCode.OFTEN, Map.of(FACTOR_KEY, factor)), severity);
        }
        if (entry.isError()) {
            return new RatedReason(new PickReason(ReasonCode.ERROR, Map.of()), severity);
        }
        return group.isNovel() && now - group.firstSeenAt() < NOVELTY_PERIOD_MILLIS
                ? new RatedReason(
                        new PickReason(ReasonCode.NEW, Map.of(SINCE_KEY, toIsoTime(firstSeenAt))), PickSeverity.NOTICE)
                : null;
    }

    static RatedReason forRule(PickRule rule) {
        return new RatedReason(
                new PickReason(ReasonCode.RULE, Map.of(PickReason.RULE_KEY, rule.name(), "text", rule.reason())),
                rule.severity().orElse(PickSeverity.WARNING));
    }

    static RatedReason forSilence(long silentSince) {
        return new RatedReason(
                new PickReason(ReasonCode.SILENT, Map.of(SINCE_KEY, toIsoTime(silentSince))), PickSeverity.WARNING);
    }

    /** Returns the reason for a service that logs {@code factor} times as much as at its earlier peak. */
    static RatedReason forServiceBurst(int factor) {
        return new RatedReason(new PickReason(ReasonCode.LOUD, Map.of(FACTOR_KEY, factor)), PickSeverity.NOTICE);
    }

    /**
     * Returns the reason for a health alert ("trouble"). Most kinds of alert share the code {@code ERROR}. A new code
     * for each would break a downgrade, because the older release could not read the stored picks.
     */
    static RatedReason forAlert(DeviceTrouble trouble) {
        ReasonCode code = switch (trouble.kind()) {
            case CYCLE -> ReasonCode.CYCLE;
            case ROLLOUT -> ReasonCode.ROLLOUT;
            case OUTAGE -> ReasonCode.OUTAGE;
            case STUCK -> ReasonCode.STUCK;
            default -> ReasonCode.ERROR;
        };
        // For a generic alert, use the short text. The alert's detailed reason quotes log lines, and those lines are
        // picked separately.
        String text = code == ReasonCode.ERROR ? trouble.text() + "." : trouble.reason();
        Map<String, Object> values = new HashMap<>(trouble.figures());
        values.putAll(
                Map.of("trouble", trouble.code(), "text", text, SINCE_KEY, trouble.since(), "cause", trouble.cause()));
        values.put("subject", trouble.subject());
        boolean isSevere =
                code == ReasonCode.ROLLOUT || trouble.kind().severity().equals("bad");
        return new RatedReason(new PickReason(code, values), isSevere ? PickSeverity.ERROR : PickSeverity.WARNING);
    }

    /** Returns the reason for an entry that preceded a crash, and counts repeated crashes. */
    static RatedReason forCrash(MessageGroup group, int exitCode) {
        int earlierCrashes = group.pick() != null
                        && group.pick().reason().code() == ReasonCode.BEFORE_END
                        && group.pick().reason().values().get(TIMES_KEY) instanceof Number storedCount
                ? storedCount.intValue()
                : 0;
        return new RatedReason(
                new PickReason(ReasonCode.BEFORE_END, Map.of(TIMES_KEY, earlierCrashes + 1, "code", exitCode)),
                PickSeverity.ERROR);
    }

    private static String toIsoTime(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).toString();
    }
}
