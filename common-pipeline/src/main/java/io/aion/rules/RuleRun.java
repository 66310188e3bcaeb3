package io.aion.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;

/**
 * One instance of a rule with its state in memory, for a caller that makes up the time. Times are milliseconds since the epoch,
 * and now must not go back. Not thread-safe.
 *
 * {@snippet :
 * RuleRun run = new RuleRun(file.rule(microservice), Map.of(), now);
 * send(run.advance(now));           // before each kanban, and when nextTime() has come
 * send(run.receive(input, now));    // throws Refusal
 * }
 */
public final class RuleRun {

    private final Rule rule;
    private final RuleState state = new RuleState();

    /**
     * Goes on from the entries that a rule of the same kind had then. What other settings would send at their start is left out.
     * Without entries, a {@code schedule} and a {@code silence} count from now.
     */
    public RuleRun(Rule rule, Map<String, StateEntry> entries, long now) {
        this.rule = rule;
        entries.forEach(state::put);
        state.apply(rule.start(state, now));
    }

    /**
     * Handles a kanban.
     *
     * @param now when it arrives. That is later than its own time if it comes from a window
     * @throws Refusal if it belongs in {@code dead}
     */
    public List<Output> receive(RuleInput input, long now) {
        try {
            return apply(rule.receive(state, input, now));
        } catch (Refusal e) {
            apply(e.noted());
            throw e;
        }
    }

    /**
     * Does all that is due until now. To a {@code schedule}, a jump over several of its times is a device that slept: call this
     * at each {@link #nextTime()} to get them all.
     */
    public List<Output> advance(long now) {
        List<Output> outputs = new ArrayList<>();
        while (state.nextTime() != StateEntry.NEVER && state.nextTime() <= now) {
            outputs.addAll(apply(rule.wake(state, state.nextName(), now)));
        }
        return outputs;
    }

    /** When it wants {@link #advance} to be called; empty if it waits for nothing. A {@code schedule} always has a next time. */
    public OptionalLong nextTime() {
        return state.nextTime() == StateEntry.NEVER ? OptionalLong.empty() : OptionalLong.of(state.nextTime());
    }

    /** As {@link RuleState#windowEnds}. */
    public NavigableSet<Long> windowEnds() {
        return state.windowEnds();
    }

    private List<Output> apply(Step step) {
        state.apply(step);
        return step.outputs();
    }
}
