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
 * Evaluates the user's rules for one service, and holds their counters and silence timers. A rule creates a pick (an
 * entry in the list of important log lines) after enough matching lines, or after a time without any. The counters use
 * the wall clock, and the silence timers use the monotonic clock.
 */
public final class RuleWatch {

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
        private final Deque<Long> hits = new ArrayDeque<>();

        /** The number of recent matches that have not produced a pick, because the rule requires several. */
        private int unpicked;
        /** The number of matches that led up to picks, since the last call of {@link #takeEarlier}. */
        private int earlier;

        private long quietSince;
        /** When {@link #checkSilence} last requested a save. */
        private long storedAt;

        private boolean told;

        RuleCounters(PickRule rule, long now) {
            this.rule = rule;
            this.quietSince = now;
            this.storedAt = now;
        }

        /** Records a match, and returns whether the rule now has enough matches within its period. */
        private boolean recordHit(long now) {
            hits.add(now);
            // A loop, because the rule's `times` may have been lowered.
            while (hits.size() > rule.times()) {
                hits.remove();
            }
            boolean fires = hits.size() == rule.times() && now - hits.element() <= rule.within();
            // When the rule fires, its unpicked matches become the earlier matches of that pick.
            earlier += fires ? unpicked : 0;
            unpicked = fires ? 0 : Math.min(unpicked + 1, rule.times() - 1);
            return fires;
        }
    }

    /**
     * The state of a silence timer: how long no matching line has arrived.
     *
     * @param told whether {@link #checkSilence} has already reported it
     */
    public record SilenceTimer(long millis, boolean told) {}

    /**
     * Creates the evaluator for a service.
     *
     * @param rules the rules for all services
     */
    public RuleWatch(List<PickRule> rules, String service, RuleTimeBudget budget, long steady) {
        this.budget = budget;
        this.counters = rules.stream()
                .filter(rule -> rule.isFor(service))
                .map(rule -> new RuleCounters(rule, steady))
                .toList();
    }

    /**
     * Returns the recent match times of each rule that requires several matches, by {@link PickRule#key()}. The times
     * are in epoch milliseconds.
     */
    public Map<String, List<Long>> hits() {
        return counters.stream()
                .filter(state -> state.rule.times() > 1 && !state.hits.isEmpty())
                .collect(Collectors.toMap(state -> state.rule.key(), state -> List.copyOf(state.hits)));
    }

    /** Returns the silence timers, by {@link PickRule#key()}. */
    public Map<String, SilenceTimer> silenceTimers(long steady) {
        return counters.stream()
                .filter(state -> state.rule.silence() > 0)
                .collect(Collectors.toMap(
                        state -> state.rule.key(), state -> new SilenceTimer(steady - state.quietSince, state.told)));
    }

    /** Restores the state from {@link #hits()} and {@link #silenceTimers}. */
    public RuleWatch restore(Map<String, List<Long>> hits, Map<String, SilenceTimer> quiet) {
        for (RuleCounters state : counters) {
            String key = state.rule.key();
            state.hits.addAll(hits.getOrDefault(key, List.of()));
            SilenceTimer before = quiet.getOrDefault(key, new SilenceTimer(0, false));
            state.quietSince -= before.millis();
            // If the rule's silence was lengthened, report it again when the new limit is reached.
            state.told = before.told() && before.millis() >= state.rule.silence();
        }
        return this;
    }

    /** Gives the silence timers a grace period after AION has restarted. */
    public void restarted(long steady) {
        for (RuleCounters state : counters) {
            if (!state.told) {
                // Ensure that the grace period remains on the timer, or the rule's whole limit if that is shorter.
                state.quietSince =
                        Math.max(state.quietSince, steady - Math.max(0, state.rule.silence() - GRACE_MILLIS));
            }
        }
    }

    /**
     * Records a line in the counters and timers. Returns the first rule that the line triggers, or {@code null}.
     * Ignores the line if the time budget is exhausted.
     */
    public @Nullable PickRule evaluate(LogLine line, long now, long steady) {
        if (counters.isEmpty()) {
            return null;
        }
        long start = budget.now();
        if (!budget.allows(start)) {
            return null;
        }
        PickRule first = null;
        for (RuleCounters state : counters) {
            if (!state.rule.matches(line)) {
                continue;
            }
            state.quietSince = steady;
            state.told = false;
            if (first == null && state.rule.silence() == 0 && state.recordHit(now)) {
                first = state.rule;
            }
        }
        budget.charge(budget.now() - start);
        return first;
    }

    /**
     * Returns and resets the number of matches that led up to a rule's picks without being picked themselves. For
     * example, a rule with {@code times: 10 in 5m} picks the tenth line, and this method then returns 9.
     */
    public int takeEarlier(PickRule rule) {
        for (RuleCounters state : counters) {
            if (state.rule.name().equals(rule.name())) {
                int lines = state.earlier;
                state.earlier = 0;
                return lines;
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
                .filter(rule -> rule.silence() == 0 && rule.times() == 1 && rule.matches(line))
                .findFirst()
                .filter(rule -> rule.severity().isEmpty())
                .map(PickRule::name)
                .orElse("");
    }

    /** Excludes a period in which senders were blocked from the silence timers that have not fired. */
    public void skip(long millis, long steady) {
        counters.stream()
                .filter(state -> !state.told)
                .forEach(state -> state.quietSince = Math.min(state.quietSince + millis, steady));
    }

    /**
     * Reports each rule whose silence limit is exceeded, once per silence.
     *
     * @return whether the timers should be saved, because one has advanced by 1 % of its limit since the last such
     *     request
     */
    public boolean checkSilence(long steady, Consumer<PickRule> out) {
        boolean needsSave = false;
        for (RuleCounters state : counters) {
            if (state.rule.silence() == 0 || state.told) {
                continue;
            }
            if (steady - state.quietSince >= state.rule.silence()) {
                state.told = true;
                out.accept(state.rule);
            }
            if (steady - state.storedAt >= state.rule.silence() / 100) {
                state.storedAt = steady;
                needsSave = true;
            }
        }
        return needsSave;
    }
}
