package io.aion.avis.picks.rules;

import io.aion.avis.logs.lines.LogLine;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the user's rules for one service, and holds their counters and silence timers. The counters use the wall
 * clock, and the silence timers use the monotonic clock.
 *
 * <p>A pick is an entry in the list of important log lines. A rule creates a pick after enough matching lines, or after
 * a time without any.
 */
public final class PickRuleEvaluator {

    /**
     * After a restart, a service gets this long to log a line before its silence is reported, unless the rule's limit
     * is shorter.
     */
    private static final long GRACE_MILLIS = 600_000;

    private final List<RuleCounters> counters;
    private final RuleTimeBudget budget;

    private static final class RuleCounters {
        private final PickRule rule;
        /** The times of the most recent matches, in epoch milliseconds. Holds at most as many as the rule requires. */
        private final Deque<Long> matchTimes = new ArrayDeque<>();

        /** The number of recent matches that have not produced a pick, because the rule requires several. */
        private int unpickedMatches;
        /** The number of matches that led up to picks, since the last call of {@link #takeEarlierMatches}. */
        private int earlierMatches;

        /** The monotonic time at which the current silence began, in milliseconds. */
        private long silentSince;
        /** The monotonic time at which {@link #checkSilence} last requested a save, in milliseconds. */
        private long saveRequestedAt;

        private boolean silenceReported;

        RuleCounters(PickRule rule, long monotonicMillis) {
            this.rule = rule;
            this.silentSince = monotonicMillis;
            this.saveRequestedAt = monotonicMillis;
        }

        /** Records a match, and returns whether the rule now has enough matches within its period. */
        private boolean recordMatch(long epochMillis) {
            matchTimes.add(epochMillis);
            // A loop, because the rule's `times` may have been lowered.
            while (matchTimes.size() > rule.times()) {
                matchTimes.remove();
            }
            boolean fires =
                    matchTimes.size() == rule.times() && epochMillis - matchTimes.element() <= rule.windowMillis();
            // When the rule fires, its unpicked matches become the earlier matches of that pick.
            earlierMatches += fires ? unpickedMatches : 0;
            unpickedMatches = fires ? 0 : Math.min(unpickedMatches + 1, rule.times() - 1);
            return fires;
        }
    }

    /**
     * The state of a silence timer.
     *
     * @param millis how long no matching line has arrived
     * @param told whether {@link #checkSilence} has already reported this silence
     */
    public record SilenceTimer(long millis, boolean told) {}

    /**
     * Creates the evaluator for a service.
     *
     * @param rules the rules for all services
     */
    public PickRuleEvaluator(List<PickRule> rules, String service, RuleTimeBudget budget, long monotonicMillis) {
        this.budget = budget;
        this.counters = rules.stream()
                .filter(rule -> rule.appliesTo(service))
                .map(rule -> new RuleCounters(rule, monotonicMillis))
                .toList();
    }

    /**
     * Returns the recent match times of each rule that requires several matches, by {@link PickRule#counterKey()}. The times
     * are in epoch milliseconds.
     */
    public Map<String, List<Long>> matchTimes() {
        return counters.stream()
                .filter(state -> state.rule.times() > 1 && !state.matchTimes.isEmpty())
                .collect(Collectors.toMap(state -> state.rule.counterKey(), state -> List.copyOf(state.matchTimes)));
    }

    /** Returns the silence timers, by {@link PickRule#counterKey()}. */
    public Map<String, SilenceTimer> silenceTimers(long monotonicMillis) {
        return counters.stream()
                .filter(state -> state.rule.silenceMillis() > 0)
                .collect(Collectors.toMap(
                        state -> state.rule.counterKey(),
                        state -> new SilenceTimer(monotonicMillis - state.silentSince, state.silenceReported)));
    }

    /** Restores the state from {@link #matchTimes()} and {@link #silenceTimers}. */
    public PickRuleEvaluator restore(Map<String, List<Long>> matchTimes, Map<String, SilenceTimer> timers) {
        for (RuleCounters state : counters) {
            String key = state.rule.counterKey();
            state.matchTimes.addAll(matchTimes.getOrDefault(key, List.of()));
            SilenceTimer saved = timers.getOrDefault(key, new SilenceTimer(0, false));
            state.silentSince -= saved.millis();
            // If the rule's silence was lengthened, report it again when the new limit is reached.
            state.silenceReported = saved.told() && saved.millis() >= state.rule.silenceMillis();
        }
        return this;
    }

    /** Gives the silence timers a grace period after AION has restarted. */
    public void applyGracePeriod(long monotonicMillis) {
        for (RuleCounters state : counters) {
            if (!state.silenceReported) {
                // Leave at least the grace period on the timer, or the rule's whole limit if that is shorter.
                state.silentSince = Math.max(
                        state.silentSince, monotonicMillis - Math.max(0, state.rule.silenceMillis() - GRACE_MILLIS));
            }
        }
    }

    /**
     * Records a line in the counters and timers. Returns the first rule that the line triggers, or {@code null}.
     * Ignores the line if the time budget is exhausted.
     */
    public @Nullable PickRule evaluate(LogLine line, long epochMillis, long monotonicMillis) {
        if (counters.isEmpty()) {
            return null;
        }
        long startNanos = budget.nanoTime();
        if (!budget.tryAcquire(startNanos)) {
            return null;
        }
        PickRule triggered = null;
        for (RuleCounters state : counters) {
            if (!state.rule.matches(line)) {
                continue;
            }
            state.silentSince = monotonicMillis;
            state.silenceReported = false;
            if (triggered == null && state.rule.silenceMillis() == 0 && state.recordMatch(epochMillis)) {
                triggered = state.rule;
            }
        }
        budget.charge(budget.nanoTime() - startNanos);
        return triggered;
    }

    /**
     * Returns and resets the number of matches that led up to a rule's picks without being picked themselves. For
     * example, a rule with {@code times: 10 in 5m} picks the tenth line, and this method then returns 9.
     */
    public int takeEarlierMatches(PickRule rule) {
        for (RuleCounters state : counters) {
            if (state.rule.name().equals(rule.name())) {
                int matches = state.earlierMatches;
                state.earlierMatches = 0;
                return matches;
            }
        }
        return 0;
    }

    /**
     * Returns the name of the rule that keeps a line from being picked, or an empty string. Changes no counter.
     *
     * <p>Only rules that fire on a single line are considered. The first of them that matches decides: it suppresses
     * the line if it has no severity.
     */
    public String suppressingRule(LogLine line) {
        return counters.stream()
                .map(state -> state.rule)
                .filter(rule -> rule.silenceMillis() == 0 && rule.times() == 1 && rule.matches(line))
                .findFirst()
                .filter(rule -> rule.severity().isEmpty())
                .map(PickRule::name)
                .orElse("");
    }

    /** Subtracts a period in which the log senders were blocked from each silence that has not been reported. */
    public void excludeFromSilence(long blockedMillis, long monotonicMillis) {
        counters.stream()
                .filter(state -> !state.silenceReported)
                .forEach(state -> state.silentSince = Math.min(state.silentSince + blockedMillis, monotonicMillis));
    }

    /**
     * Reports each rule whose silence limit is exceeded, once per silence.
     *
     * @return whether the timers should be saved, because 1 % of a rule's silence limit has passed since that rule last
     *     requested a save
     */
    public boolean checkSilence(long monotonicMillis, Consumer<PickRule> onSilence) {
        boolean needsSave = false;
        for (RuleCounters state : counters) {
            if (state.rule.silenceMillis() == 0 || state.silenceReported) {
                continue;
            }
            if (monotonicMillis - state.silentSince >= state.rule.silenceMillis()) {
                state.silenceReported = true;
                onSilence.accept(state.rule);
            }
            if (monotonicMillis - state.saveRequestedAt >= state.rule.silenceMillis() / 100) {
                state.saveRequestedAt = monotonicMillis;
                needsSave = true;
            }
        }
        return needsSave;
    }
}
