package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.picks.entries.CrashOutput;
import io.aion.avis.picks.entries.Entry;
import io.aion.avis.picks.entries.LineMessage;
import io.aion.avis.picks.entries.StreamAssemblers;
import io.aion.avis.picks.groups.BurstCounter;
import io.aion.avis.picks.groups.CountHistory;
import io.aion.avis.picks.groups.Group;
import io.aion.avis.picks.groups.Groups;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.groups.Reason.Code;
import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.rules.RuleWatch;
import io.aion.avis.picks.state.PickReasons.RatedReason;
import io.aion.spring.DeviceTrouble;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the important log messages of one service. Lines are combined into entries, such as a stack trace, and similar
 * entries form a group. An important group gets a "pick": the record that is shown to the user, with the reason.
 * Crashes, silence, bursts and health alerts also cause picks. The user's rules in {@code avis-rules.yml} pick or
 * suppress further lines, and may send notifications.
 *
 * <p>A line's {@link StoredLine#place()} is its sequence number.
 */
final class ServicePicks {

    /** The minimum number of lines in five minutes for a burst of the whole service. */
    private static final int MIN_BURST = 1_000;

    /** A rule notifies again if it matches after a gap of this length. */
    private static final long RENOTIFY_MILLIS = 3_600_000;

    /** An error up to this long before a crash counts as its cause, because a program may retry and clean up first. */
    private static final long CAUSE_WINDOW = 60_000;

    private final StoredService initial;
    private final Groups groups;
    /** Combines lines into entries, separately for each instance's stdout and stderr. */
    private final StreamAssemblers outputs = new StreamAssemblers(this::onEntry);

    private final UnpickedEntries unpicked = new UnpickedEntries();
    private final String id;
    /**
     * The multi-line entries that were incomplete at the last save: for each output stream, the sequence number of the
     * entry's first line. After a restart, the lines from there on are assembled again, but not counted again.
     */
    private final Map<Integer, Long> firstPending;

    private final KnownCrashes crashes;
    private final CountHistory lines;
    private final CountHistory picked;
    private final SilenceDetector silence;
    private final PickLimits.ServiceLimits limits;
    private SharedPickState shared;
    private RuleWatch rules;
    private BurstCounter rate;
    private long lastSequence;
    private boolean microservice;
    /** The five-minute window of the last reported burst, so that each window is reported only once. */
    private long burstWindow;

    /** The time that the latest call has passed in. Callbacks such as {@link #onEntry} read it. */
    private PickTime now;
    private boolean changed;
    private long count;

    ServicePicks(StoredService stored, SharedPickState shared, PickTime now) {
        this.initial = stored;
        // Use a hash, because a name may be long and contain any character.
        this.id = Long.toHexString(UUID.nameUUIDFromBytes(stored.name().getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits());
        this.shared = shared;
        this.limits = shared.limits().perService();
        this.now = now;
        this.lastSequence = stored.last();
        this.firstPending = new HashMap<>(stored.waiting());
        this.microservice = stored.microservice();
        this.rate = stored.pace();
        this.silence = new SilenceDetector(stored.longestPause(), stored.silent(), now.steady());
        this.crashes = new KnownCrashes(stored.ends());
        this.lines = new CountHistory(stored.lines(), stored.lastTime());
        this.picked = new CountHistory(stored.picked(), stored.lastTime());
        this.groups = new Groups(shared.recent(), stored.name().hashCode(), stored.groups());
        this.rules = watch(shared, now).restore(stored.hits(), stored.quiet());
        rules.restarted(now.steady());
    }

    StoredService stored() {
        return new StoredService(
                initial.name(),
                initial.since(),
                lastSequence,
                outputs.firstPending(),
                microservice,
                rate,
                silence.longestPause(),
                crashes.stored(),
                lines.packed(),
                picked.packed(),
                lines.last(),
                rules.hits(),
                silence.isReported(),
                rules.silenceTimers(now.steady()),
                groups.stored());
    }

    private RuleWatch watch(SharedPickState next, PickTime at) {
        return new RuleWatch(next.rules(), initial.name(), next.budget(), at.steady());
    }

    /** Replaces the rules, and keeps the counters of unchanged ones. */
    void setRules(SharedPickState next, PickTime at) {
        now = at;
        outputs.flush();
        shared = next;
        rules = watch(next, at).restore(rules.hits(), rules.silenceTimers(at.steady()));
    }

    String name() {
        return initial.name();
    }

    /** Returns the prefix of this service's group ids. */
    String id() {
        return id;
    }

    /** Returns a group's id in the HTTP API. */
    String idOf(Group group) {
        return id + "-" + group.id();
    }

    /** Returns whether there are unsaved changes. */
    boolean isChanged() {
        return changed;
    }

    /** Returns the number of picked occurrences since startup. */
    long count() {
        return count;
    }

    void setChanged(boolean value) {
        changed = value;
    }

    Groups groups() {
        return groups;
    }

    StreamAssemblers outputs() {
        return outputs;
    }

    CountHistory lines() {
        return lines;
    }

    CountHistory picked() {
        return picked;
    }

    /** Returns the sequence number from which lines are unprocessed. */
    long nextSequence() {
        return firstPending.values().stream().mapToLong(Long::longValue).min().orElse(lastSequence + 1);
    }

    /** Signals that all stored lines have been processed. */
    void caughtUp() {
        firstPending.clear();
    }

    /**
     * Processes a line. Ignores a line that was already processed, unless it belongs to an entry in
     * {@link #firstPending}.
     */
    void add(StoredLine stored, PickTime at) {
        if (stored.place() > lastSequence) {
            lastSequence = stored.place();
            lines.add(1, at.date());
            rate = rate.increment(at.date());
        } else if (firstPending.isEmpty()
                || stored.place() < firstPending.getOrDefault(StreamAssemblers.key(stored), Long.MAX_VALUE)) {
            return;
        }
        now = at;
        changed = true;
        // A line with an instance number comes from a microservice that AION runs. Other senders have the number 0.
        microservice |= stored.line().number() > 0;
        silence.recordLine(at.steady());
        PickRule rule = rules.evaluate(stored.line(), at.date(), at.steady());
        outputs.add(stored, rule == null ? "" : rule.name(), at.steady(), limits.outputs());
    }

    /**
     * Groups a complete entry, and decides whether to pick it. A matching rule overrides the built-in reasons, and
     * suppresses the entry if it has no severity.
     */
    private void onEntry(Entry entry) {
        Group group = group(entry);
        BurstCounter groupRate = group.recordOccurrence(now.date());
        PickRule rule = shared.rule(entry.rule()).orElse(null);
        RatedReason why = null;
        if (rule != null) {
            why = rule.severity().isPresent() ? PickReasons.rule(rule) : null;
        } else if (!shared.limits().onlyRules()) {
            why = PickReasons.of(entry, group, groupRate, now.date(), initial.since());
        }
        if (why == null) {
            unpicked.recordUnpicked(group);
            return;
        }
        pick(group, why, entry, entry.context(), rule);
        // If a threshold caused the pick (a rule's `times`, or a burst), also count the entries that led up to it.
        int earlier =
                rule != null ? rules.takeEarlier(rule) : why.reason().code() == Code.OFTEN ? groupRate.count() - 1 : 0;
        int uncounted = unpicked.recordPicked(group, entry.main().place(), earlier);
        group.times().add(uncounted, now.date());
        picked.add(uncounted, now.date());
    }

    private Group group(Entry entry) {
        // Report a group as new only after the learning period, because at first every message is new.
        boolean learned = rate.isLearned()
                && now.date() - initial.since() >= shared.limits().learn();
        return groups.classify(
                shared.words().read(LineMessage.of(entry.main().line().text())), now.date(), learned, limits.groups());
    }

    private void pick(Group group, RatedReason why, Entry entry, List<StoredLine> context, @Nullable PickRule rule) {
        count++;
        if (group.pick() == null) {
            groups.evictPickIfFull(limits.picks());
        }
        group.pick(withNotification(PickMaker.of(why, entry.main(), context, now.date()), group, rule));
        picked.add(entry.lines(), now.date());
    }

    /**
     * Adds a pending notification to a pick if the rule has a recipient and the group is not muted. A rule notifies on
     * its first match, and again on a match that follows an hour's gap or an acknowledgement.
     */
    private Pick withNotification(Pick next, Group group, @Nullable PickRule rule) {
        // If this group was merged into another, the other group's mute applies.
        Group shown = groups.get(group.shownAs()).orElse(group);
        if (rule == null || rule.target().isNobody() || shown.isMuted(now.date())) {
            return next;
        }
        Pick before = group.pick();
        Map<String, Long> times = new HashMap<>(before == null || group.isAcknowledged() ? Map.of() : before.ruledBy());
        times.values().removeIf(at -> Math.abs(now.date() - at) > RENOTIFY_MILLIS);
        // The rule is absent from the map if it has not matched recently.
        boolean notifies = times.put(rule.name(), now.date()) == null;
        return next.withRuleMatch(times, notifies ? rule.name() : "");
    }

    /**
     * Runs the time-based checks: open entries, silence and bursts.
     *
     * @param stopped whether the microservice is currently not running
     * @param waited how long senders were blocked since the previous tick
     */
    void tick(PickTime at, boolean stopped, long waited) {
        now = at;
        outputs.pause(at.steady());
        silence.skip(waited, at.steady());
        rules.skip(waited, at.steady());
        // The callback may set `changed`, so `changed |= rules.checkSilence(...)` could overwrite that update.
        boolean needsSave =
                rules.checkSilence(at.steady(), rule -> pickEvent("rule " + rule.name(), PickReasons.rule(rule), rule));
        changed |= needsSave;
        if (shared.limits().onlyRules()) {
            return;
        }
        if (microservice && stopped) {
            silence.reset(at.steady());
        }
        long pause = rate.isLearned() ? silence.check(at.steady()) : 0;
        if (pause > 0) {
            pickEvent("silent", PickReasons.silent(at.date() - pause), null);
        }
        int factor = rate.factor(MIN_BURST);
        if (factor > 0 && rate.window() != burstWindow) {
            burstWindow = rate.window();
            pickEvent("loud", PickReasons.loud(factor), null);
        }
    }

    void addAlert(DeviceTrouble trouble, PickTime at) {
        now = at;
        // Groups on disk are named "roll-out", so keep that spelling to find them again.
        pickEvent(trouble.code().replace("rollout", "roll-out"), PickReasons.trouble(trouble), null);
    }

    /** Creates a pick for an event without a log line. */
    private void pickEvent(String event, RatedReason why, @Nullable PickRule rule) {
        // Non-breaking spaces keep the event's name a single word of the group's pattern.
        Group group = groups.forEvent(PickView.NO_TEXT + event.replace(' ', '\u00A0'), now.date());
        changed = true;
        count++;
        group.pick(withNotification(PickMaker.of(why, outputs.recent(), now.date()), group, rule));
    }

    /** Returns whether the crash at this time, in epoch milliseconds, has already been recorded. */
    boolean isKnownCrash(int instance, long date, PickTime at) {
        return crashes.has(instance, date, at, initial.since());
    }

    /**
     * Records a crash, and picks the log entry that most likely explains it.
     *
     * @param instance a key that is unique among the service's instances and their copies
     * @param before the instance's last lines, oldest first
     */
    void recordCrash(int instance, int code, long date, List<StoredLine> before, PickTime at) {
        now = at;
        changed = true;
        long since = Math.max(date - CAUSE_WINDOW, crashes.previous(instance, date));
        crashes.add(instance, date, at);
        CrashOutput.of(before, since, rules::suppressingRule).ifPresent(output -> {
            StoredLine main = output.entry().main();
            outputs.flush(main);
            Group group = group(output.entry());
            RatedReason why = PickReasons.beforeCrash(group, code);
            // Here an entry has a rule name only if that rule suppresses it.
            boolean error = output.entry().isError() && output.entry().rule().isEmpty();
            boolean counted =
                    group.times().last() >= date - CAUSE_WINDOW && (error || unpicked.wasPicked(group, main.place()));
            if (counted || (error && main.place() > lastSequence)) {
                // onEntry has counted the entry, or will count it when its line arrives, so only add the reason.
                count++;
                group.addReason(PickMaker.of(why, main, output.context(), date));
            } else {
                pick(group, why, output.entry(), output.context(), null);
            }
        });
    }
}
