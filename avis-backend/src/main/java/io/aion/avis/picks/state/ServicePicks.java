package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.picks.entries.CrashOutput;
import io.aion.avis.picks.entries.LineMessage;
import io.aion.avis.picks.entries.LogicalEntry;
import io.aion.avis.picks.entries.StreamAssemblers;
import io.aion.avis.picks.groups.BurstCounter;
import io.aion.avis.picks.groups.CountHistory;
import io.aion.avis.picks.groups.MessageGroup;
import io.aion.avis.picks.groups.MessageGroups;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.groups.PickReason.ReasonCode;
import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.rules.PickRuleEvaluator;
import io.aion.avis.picks.state.PickReasons.RatedReason;
import io.aion.spring.DeviceTrouble;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the important log messages of one service.
 *
 * <p>Lines are combined into entries, such as a stack trace, and similar entries form a group. An important group gets
 * a "pick", which is shown to the user with its reason. Crashes, silence, bursts and health alerts also cause picks.
 *
 * <p>The user's rules in {@code avis-rules.yml} pick or suppress further lines, and may send notifications.
 */
final class ServicePicks {

    /** The minimum number of lines in five minutes for a burst of the whole service. */
    private static final int MIN_BURST_LINES = 1_000;

    /** A rule notifies again if it matches after a gap longer than this. */
    private static final long RENOTIFY_GAP_MILLIS = 3_600_000;

    /** An error up to this long before a crash counts as its cause, because a program may retry and clean up first. */
    private static final long CAUSE_WINDOW_MILLIS = 60_000;

    private final StoredService initialState;
    private final MessageGroups groups;
    /** Combines lines into entries, separately for each instance's stdout and stderr. */
    private final StreamAssemblers assemblers = new StreamAssemblers(this::onEntry);

    private final UnpickedEntries unpickedEntries = new UnpickedEntries();
    private final String id;
    /**
     * The multi-line entries that were incomplete at the last save: for each output stream, the sequence number of the
     * entry's first line. After a restart, the lines from there on are assembled again, but not counted again.
     */
    private final Map<Integer, Long> incompleteEntryStarts;

    private final KnownCrashes crashes;
    private final CountHistory lineCounts;
    private final CountHistory pickedCounts;
    private final SilenceDetector silence;
    private final PickLimits.ServiceLimits limits;
    private SharedPickState shared;
    private PickRuleEvaluator rules;
    private BurstCounter lineRate;
    private long lastSequence;
    private boolean isMicroservice;
    /** The five-minute window of the last reported burst, so that each window is reported only once. */
    private long reportedBurstWindow;

    /** The time passed to the most recent call. Callbacks such as {@link #onEntry} read it. */
    private PickTime now;

    private boolean changed;
    private long pickedCount;

    ServicePicks(StoredService stored, SharedPickState shared, PickTime now) {
        this.initialState = stored;
        // Use a hash, because a name may be long and contain any character.
        this.id = Long.toHexString(UUID.nameUUIDFromBytes(stored.name().getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits());
        this.shared = shared;
        this.limits = shared.limits().perService();
        this.now = now;
        this.lastSequence = stored.last();
        this.incompleteEntryStarts = new HashMap<>(stored.waiting());
        this.isMicroservice = stored.microservice();
        this.lineRate = stored.pace();
        this.silence = new SilenceDetector(stored.longestPause(), stored.silent(), now.monotonicMillis());
        this.crashes = new KnownCrashes(stored.ends());
        this.lineCounts = new CountHistory(stored.lines(), stored.lastTime());
        this.pickedCounts = new CountHistory(stored.picked(), stored.lastTime());
        this.groups = new MessageGroups(shared.groupCache(), stored.name().hashCode(), stored.groups());
        this.rules = newEvaluator(shared, now).restore(stored.hits(), stored.quiet());
        rules.applyGracePeriod(now.monotonicMillis());
    }

    StoredService toStored() {
        return new StoredService(
                initialState.name(),
                initialState.since(),
                lastSequence,
                assemblers.firstPendingSequences(),
                isMicroservice,
                lineRate,
                silence.longestPauseMillis(),
                crashes.toStored(),
                lineCounts.encode(),
                pickedCounts.encode(),
                lineCounts.lastEventTime(),
                rules.matchTimes(),
                silence.isReported(),
                rules.silenceTimers(now.monotonicMillis()),
                groups.toStored());
    }

    private PickRuleEvaluator newEvaluator(SharedPickState state, PickTime time) {
        return new PickRuleEvaluator(state.rules(), initialState.name(), state.budget(), time.monotonicMillis());
    }

    /** Replaces the rules. A rule keeps its counters if its name, level, pattern and fields are unchanged. */
    void setRules(SharedPickState newShared, PickTime time) {
        now = time;
        assemblers.flush();
        shared = newShared;
        rules = newEvaluator(newShared, time).restore(rules.matchTimes(), rules.silenceTimers(time.monotonicMillis()));
    }

    String name() {
        return initialState.name();
    }

    /** Returns the prefix of this service's group ids. */
    String id() {
        return id;
    }

    /** Returns a group's id in the HTTP API. */
    String idOf(MessageGroup group) {
        return id + "-" + group.id();
    }

    /** Returns whether there are unsaved changes. */
    boolean isChanged() {
        return changed;
    }

    /** Returns the number of picked occurrences since startup. */
    long pickedCount() {
        return pickedCount;
    }

    void setChanged(boolean value) {
        changed = value;
    }

    MessageGroups groups() {
        return groups;
    }

    StreamAssemblers assemblers() {
        return assemblers;
    }

    CountHistory lineCounts() {
        return lineCounts;
    }

    CountHistory pickedCounts() {
        return pickedCounts;
    }

    /** Returns the sequence number from which lines are unprocessed. */
    long nextSequence() {
        return incompleteEntryStarts.values().stream()
                .mapToLong(Long::longValue)
                .min()
                .orElse(lastSequence + 1);
    }

    /** Signals that all stored lines have been processed. */
    void markCaughtUp() {
        incompleteEntryStarts.clear();
    }

    /**
     * Processes a line. Ignores a line that was already processed, unless it belongs to an entry in
     * {@link #incompleteEntryStarts}.
     */
    void add(StoredLine stored, PickTime time) {
        if (stored.sequence() > lastSequence) {
            lastSequence = stored.sequence();
            lineCounts.add(1, time.epochMillis());
            lineRate = lineRate.increment(time.epochMillis());
        } else if (incompleteEntryStarts.isEmpty()
                || stored.sequence()
                        < incompleteEntryStarts.getOrDefault(StreamAssemblers.streamKey(stored), Long.MAX_VALUE)) {
            return;
        }
        now = time;
        changed = true;
        // A line with an instance number comes from a microservice that AION runs. Other senders have the number 0.
        isMicroservice |= stored.line().instanceNumber() > 0;
        silence.recordLine(time.monotonicMillis());
        PickRule rule = rules.evaluate(stored.line(), time.epochMillis(), time.monotonicMillis());
        assemblers.add(stored, rule == null ? "" : rule.name(), time.monotonicMillis(), limits.maxStreams());
    }

    /**
     * Groups a complete entry, and decides whether to pick it. A matching rule overrides the built-in reasons, and
     * suppresses the entry if it has no severity.
     */
    private void onEntry(LogicalEntry entry) {
        MessageGroup group = classify(entry);
        BurstCounter groupRate = group.recordOccurrence(now.epochMillis());
        PickRule rule = shared.findRule(entry.ruleName()).orElse(null);
        RatedReason rated = null;
        if (rule != null) {
            rated = rule.severity().isPresent() ? PickReasons.forRule(rule) : null;
        } else if (!shared.limits().onlyRules()) {
            rated = PickReasons.forEntry(entry, group, groupRate, now.epochMillis(), initialState.since());
        }
        if (rated == null) {
            unpickedEntries.recordUnpicked(group);
            return;
        }
        pickEntry(group, rated, entry, entry.context(), rule);
        // If a threshold caused the pick (a rule's `times`, or a burst), also count the entries that led up to it.
        int earlierEntries = rule != null
                ? rules.takeEarlierMatches(rule)
                : rated.reason().code() == ReasonCode.OFTEN ? groupRate.count() - 1 : 0;
        int uncounted = unpickedEntries.recordPicked(group, entry.mainLine().sequence(), earlierEntries);
        group.pickHistory().add(uncounted, now.epochMillis());
        pickedCounts.add(uncounted, now.epochMillis());
    }

    private MessageGroup classify(LogicalEntry entry) {
        // Report a group as new only after the learning period, because at first every message is new. The service must
        // also have logged in enough five-minute windows to form a baseline.
        boolean isLearningOver = lineRate.isLearned()
                && now.epochMillis() - initialState.since() >= shared.limits().learningMillis();
        return groups.classify(
                shared.tokenizer()
                        .tokenize(LineMessage.of(entry.mainLine().line().text())),
                now.epochMillis(),
                isLearningOver,
                limits.maxGroups());
    }

    private void pickEntry(
            MessageGroup group,
            RatedReason rated,
            LogicalEntry entry,
            List<StoredLine> context,
            @Nullable PickRule rule) {
        pickedCount++;
        if (group.pick() == null) {
            groups.evictPickIfFull(limits.maxPicks());
        }
        group.pick(withNotification(PickFactory.of(rated, entry.mainLine(), context, now.epochMillis()), group, rule));
        pickedCounts.add(entry.lineCount(), now.epochMillis());
    }

    /**
     * Adds a pending notification to a pick if the rule has a recipient and the group is not muted. A rule notifies on
     * its first match, and again on a match that follows an hour's gap or an acknowledgement.
     */
    private Pick withNotification(Pick newPick, MessageGroup group, @Nullable PickRule rule) {
        // If this group was merged into another, the other group's mute applies.
        MessageGroup shownGroup = groups.get(group.displayId()).orElse(group);
        if (rule == null || rule.target().isEmpty() || shownGroup.isMuted(now.epochMillis())) {
            return newPick;
        }
        Pick previousPick = group.pick();
        // ruledBy holds the last match time of each rule that sends notifications.
        Map<String, Long> lastMatchByRule =
                new HashMap<>(previousPick == null || group.isAcknowledged() ? Map.of() : previousPick.ruledBy());
        lastMatchByRule.values().removeIf(time -> Math.abs(now.epochMillis() - time) > RENOTIFY_GAP_MILLIS);
        // The rule is absent from the map if it has not matched recently.
        boolean shouldNotify = lastMatchByRule.put(rule.name(), now.epochMillis()) == null;
        return newPick.withRuleMatch(lastMatchByRule, shouldNotify ? rule.name() : "");
    }

    /**
     * Runs the time-based checks: completes multi-line entries that have stopped growing, and detects silence and
     * bursts.
     *
     * @param isStopped whether the microservice is currently not running
     * @param blockedMillis how long senders were blocked since the previous tick
     */
    void tick(PickTime time, boolean isStopped, long blockedMillis) {
        now = time;
        assemblers.emitPaused(time.monotonicMillis());
        silence.excludeFromSilence(blockedMillis, time.monotonicMillis());
        rules.excludeFromSilence(blockedMillis, time.monotonicMillis());
        // The callback may set `changed`, so `changed |= rules.checkSilence(...)` could overwrite that update.
        boolean needsSave = rules.checkSilence(
                time.monotonicMillis(), rule -> pickEvent("rule " + rule.name(), PickReasons.forRule(rule), rule));
        changed |= needsSave;
        if (shared.limits().onlyRules()) {
            return;
        }
        if (isMicroservice && isStopped) {
            silence.reset(time.monotonicMillis());
        }
        long silenceMillis = lineRate.isLearned() ? silence.detectSilence(time.monotonicMillis()) : 0;
        if (silenceMillis > 0) {
            pickEvent("silent", PickReasons.forSilence(time.epochMillis() - silenceMillis), null);
        }
        int burstFactor = lineRate.burstFactor(MIN_BURST_LINES);
        if (burstFactor > 0 && lineRate.window() != reportedBurstWindow) {
            reportedBurstWindow = lineRate.window();
            pickEvent("loud", PickReasons.forServiceBurst(burstFactor), null);
        }
    }

    void addAlert(DeviceTrouble trouble, PickTime time) {
        now = time;
        // Groups on disk are named "roll-out", so keep that spelling to find them again.
        pickEvent(trouble.code().replace("rollout", "roll-out"), PickReasons.forAlert(trouble), null);
    }

    /** Creates a pick for an event without a log line. */
    private void pickEvent(String event, RatedReason rated, @Nullable PickRule rule) {
        // Non-breaking spaces keep the event's name a single word of the group's pattern.
        MessageGroup group = groups.forEvent(PickView.EVENT_PREFIX + event.replace(' ', '\u00A0'), now.epochMillis());
        changed = true;
        pickedCount++;
        group.pick(withNotification(PickFactory.of(rated, assemblers.recentLines(), now.epochMillis()), group, rule));
    }

    /** Returns whether the crash at this time, in epoch milliseconds, has already been recorded. */
    boolean isKnownCrash(int instance, long exitTime, PickTime time) {
        return crashes.isKnown(instance, exitTime, time, initialState.since());
    }

    /**
     * Records a crash, and picks the log entry that most likely explains it.
     *
     * @param instance a key that is unique among the service's instances and the concurrent copies of each instance
     * @param lastLines the instance's last lines, oldest first
     */
    void recordCrash(int instance, int exitCode, long exitTime, List<StoredLine> lastLines, PickTime time) {
        now = time;
        changed = true;
        long causeWindowStart = Math.max(exitTime - CAUSE_WINDOW_MILLIS, crashes.previousExitTime(instance, exitTime));
        crashes.add(instance, exitTime, time);
        CrashOutput.of(lastLines, causeWindowStart, rules::suppressingRule).ifPresent(output -> {
            StoredLine mainLine = output.entry().mainLine();
            assemblers.flush(mainLine);
            MessageGroup group = classify(output.entry());
            RatedReason rated = PickReasons.forCrash(group, exitCode);
            // Here an entry has a rule name only if that rule suppresses it.
            boolean isUnsuppressedError =
                    output.entry().isError() && output.entry().ruleName().isEmpty();
            boolean isAlreadyCounted = group.pickHistory().lastEventTime() >= exitTime - CAUSE_WINDOW_MILLIS
                    && (isUnsuppressedError || unpickedEntries.wasPicked(group, mainLine.sequence()));
            if (isAlreadyCounted || (isUnsuppressedError && mainLine.sequence() > lastSequence)) {
                // onEntry has counted the entry, or will count it when its line arrives, so only add the reason.
                pickedCount++;
                group.addReason(PickFactory.of(rated, mainLine, output.context(), exitTime));
            } else {
                pickEntry(group, rated, output.entry(), output.context(), null);
            }
        });
    }
}
