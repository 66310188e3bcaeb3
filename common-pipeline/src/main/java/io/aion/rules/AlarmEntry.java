package io.aion.rules;

import io.aion.kanban.Kanban;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A mutable copy of one state entry of an {@code alarm} rule. The keys and phase names are persisted and must not
 * change. Times are in epoch milliseconds.
 *
 * <p>Each series (one value of the field {@code by}, such as a machine) has one main entry that is normal, pending or
 * raised. A series may have two more entries. One is a copy of an alarm that cleared unacknowledged. The other is a
 * copy of a shelved (temporarily suppressed) alarm, called its shelf. As separate entries, the copies are not rewritten
 * by each reading, and a shelf has its own timer.
 *
 * <p>An alarm is <em>pending</em> while its condition holds but its delay has not passed yet. Delays are measured in
 * <em>event time</em>, which comes from the kanban and not from this device's clock.
 */
final class AlarmEntry {

    enum Phase {
        NORMAL,
        PENDING,
        RAISED,
        CLEARED,
        SHELVED;

        private final String word = name().toLowerCase(Locale.ROOT);

        String word() {
            return word;
        }
    }

    /** The field in a limit alarm's kanban that says which limit is violated, such as {@link Limit#HIGH}. */
    static final String SIDE = "side";

    Phase phase;
    /** The fields that identify the series, such as its machine and tag. */
    Map<String, Object> group;
    /** The stored state of the {@link SourceClock}. */
    Map<String, @Nullable Object> clock;
    /** The event time of the last kanban, or {@link Long#MIN_VALUE} before the first. */
    long latest;
    /** The sender of the last kanban, or empty if unknown. */
    String latestSender;

    /**
     * The time of the last output caused by an operator. Later outputs must not be older, or a downstream alarm would
     * reject them as late.
     */
    long actedAt;

    /** When the alarm's condition began to hold. */
    long since;
    /**
     * When the running delay ends. At that time, a pending alarm is raised, a raised alarm with a {@link #clearing} is
     * cleared, or a shelf expires.
     */
    long deadline;
    /** The text with which the alarm was raised. */
    String text;
    /** The last kanban before the alarm was raised. */
    Kanban kanban;

    /** The microservice that sent {@link #kanban}. */
    String sender;
    /** The last kanban while a raised alarm waits for its clear delay, {@code clearAfter}; otherwise null. */
    @Nullable
    Kanban clearing;
    /** When the clear delay began; {@link Long#MIN_VALUE} if an earlier release stored the entry without this time. */
    long clearingSince;

    /**
     * When the series is forgotten, in the format of {@link Expiry}; null for never. Copies expire with their series.
     */
    @Nullable
    Object expiry;

    /** Whether the alarm was raised while shelved, so that no kanban announced it. */
    boolean muted;
    /**
     * Whether the alarm's row in the limits file names this machine, instead of applying to all machines. Used only
     * with {@code limits}.
     */
    boolean ownRow;
    /**
     * The {@link #SIDE} that was violated when the delay began. It lets the delay continue across an invalid value.
     * Used only with {@code limits}.
     */
    String initialSide;
    /** Who acknowledged the alarm or, on a shelved copy, who shelved it. */
    ListedAlarm.@Nullable Seen seen;
    String reason;

    AlarmEntry(Map<String, @Nullable Object> value) {
        phase = value.get("phase") instanceof String word ? Phase.valueOf(word.toUpperCase(Locale.ROOT)) : Phase.NORMAL;
        // Preserve the order, in which the machine precedes its tag.
        group = new LinkedHashMap<>(Metadata.object(value.get("by")));
        clock = Metadata.object(value.get(SourceClock.KEY));
        latest = Metadata.getLong(value, "latest", Long.MIN_VALUE);
        latestSender = text(value, "latestSender");
        actedAt = Metadata.getLong(value, "acted", Long.MIN_VALUE);
        since = Metadata.getLong(value, "since", 0);
        deadline = Metadata.getLong(value, "deadline", 0);
        text = text(value, "text");
        kanban = kanban(value);
        sender = text(value, "sender");
        clearing = value.get("clearing") == null ? null : kanban(Metadata.object(value.get("clearing")));
        clearingSince = Metadata.getLong(value, "clearingSince", Long.MIN_VALUE);
        expiry = value.get(Expiry.KEY);
        muted = value.containsKey("muted");
        ownRow = value.containsKey("ownRow");
        initialSide = Objects.toString(value.get("beganAs"), side(value));
        seen = value.containsKey("seenAt") ? new ListedAlarm.Seen(text(value, "user"), text(value, "seenAt")) : null;
        reason = text(value, "reason");
    }

    /** Returns whether a stored entry appears in the alarm list, without the cost of copying it. */
    static boolean isListed(Map<String, @Nullable Object> value) {
        return !is(value, Phase.NORMAL) && !is(value, Phase.PENDING);
    }

    static boolean is(Map<String, @Nullable Object> value, Phase phase) {
        return phase.word().equals(value.get("phase"));
    }

    /** Returns the {@link #SIDE} of a stored entry. */
    static String side(Map<String, @Nullable Object> value) {
        return text(Metadata.object(value.get("metadata")), SIDE);
    }

    /** Returns the alarm's text or priority as set by its row in the limits file, or else the fallback. */
    String rowValue(String key, String fallback) {
        return Objects.toString(Metadata.object(kanban.metadata().get("alarm")).get(key), fallback);
    }

    boolean isSensorFault() {
        return Limit.INVALID.equals(kanban.metadata().get(SIDE));
    }

    /** Returns whether the {@link #deadline} is active. */
    boolean hasDeadline() {
        return phase == Phase.PENDING || phase == Phase.SHELVED || clearing != null;
    }

    /** Returns whether the last kanban is known to have come from a microservice other than the given one. */
    boolean isOtherSender(String microservice) {
        return !latestSender.isEmpty() && !microservice.isEmpty() && !microservice.equals(latestSender);
    }

    void startPending(long time, long delay) {
        phase = Phase.PENDING;
        since = time;
        deadline = time + delay;
        seen = null;
        text = "";
    }

    /**
     * Adapts a running delay to new settings, and returns the timer's new due time. If the new delay has already
     * passed, it ends now. An earlier end would backdate the output, and a downstream rule would reject it as late.
     *
     * @param due the timer's current due time. It is on the clock of {@code now}, while {@link #deadline} is in event
     *     time
     */
    long adjustWait(long delay, long clearAfter, long due, long now) {
        long start = phase == Phase.PENDING ? since : clearingSince;
        if (!hasDeadline() || start == Long.MIN_VALUE) {
            return due;
        }
        long wanted = start + (phase == Phase.PENDING ? delay : clearAfter);
        // Move the deadline and the timer by the same amount, but do not move the timer into the past.
        long shift = Math.max(wanted - deadline, Math.min(0, now - due));
        deadline += shift;
        return due + shift;
    }

    /** Adjusts to a source clock that has jumped to the given time. A running delay keeps its remaining duration. */
    void jumpTo(long time) {
        deadline += time - latest;
        since += phase == Phase.PENDING ? time - latest : 0;
        clearingSince += clearingSince == Long.MIN_VALUE ? 0 : time - latest;
        latest = time;
        actedAt = Long.MIN_VALUE;
    }

    AlarmEntry copy(Phase newPhase) {
        AlarmEntry copy = new AlarmEntry(value());
        copy.phase = newPhase;
        copy.clearing = null;
        copy.expiry = null;
        return copy;
    }

    /**
     * Converts this copy to a state entry.
     *
     * @param due the wake-up time, which is used only if the entry {@link #hasDeadline}
     */
    StateEntry entry(long due) {
        // Only a normal or cleared entry may be evicted to make room.
        return new StateEntry(
                value(), hasDeadline() ? due : StateEntry.NEVER, phase == Phase.NORMAL || phase == Phase.CLEARED);
    }

    Map<String, @Nullable Object> value() {
        Map<String, @Nullable Object> value = new HashMap<>();
        value.put("phase", phase.word());
        value.put("latest", latest);
        value.put("latestSender", latestSender.isEmpty() ? null : latestSender);
        value.put(Expiry.KEY, expiry);
        value.put(SourceClock.KEY, clock.isEmpty() ? null : clock);
        value.put("acted", actedAt > latest ? actedAt : null);
        if (phase != Phase.NORMAL) {
            value.put("by", group);
            value.put("since", since);
            value.put("deadline", deadline);
            value.put("text", text);
            value.putAll(toMap(kanban));
            value.put("sender", sender);
            value.put("clearing", clearing == null ? null : toMap(clearing));
            value.put("clearingSince", clearing == null ? null : clearingSince);
            value.put("muted", muted ? true : null);
            value.put("ownRow", ownRow ? true : null);
            value.put("beganAs", phase == Phase.PENDING && !initialSide.isEmpty() ? initialSide : null);
            value.put("user", seen == null ? null : seen.user());
            value.put("seenAt", seen == null ? null : seen.at());
            value.put("reason", reason.isEmpty() ? null : reason);
        }
        value.values().removeIf(Objects::isNull);
        return value;
    }

    private static Map<String, Object> toMap(Kanban kanban) {
        return Map.of("metadata", kanban.metadata(), "dataPath", kanban.dataPath(), "files", kanban.fileList());
    }

    private static Kanban kanban(Map<String, @Nullable Object> value) {
        return Kanban.of(Metadata.object(value.get("metadata")))
                .withFiles(
                        text(value, "dataPath"),
                        Metadata.list(value.get("files")).stream()
                                .map(Object::toString)
                                .toList());
    }

    private static String text(Map<String, @Nullable Object> value, String key) {
        return Objects.toString(value.get(key), "");
    }
}
