package io.aion.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;

/**
 * Runs one instance of a rule, such as an alarm, with in-memory state and simulated time. Call {@link #advance} before
 * each {@link #receive}, and whenever {@link #nextDueTime} is reached.
 *
 * <p>Times are in epoch milliseconds. The parameter {@code now} is the simulated current time, and must not go
 * backwards. Not thread-safe.
 */
public final class RuleRunner {

    private final Rule rule;
    private final RuleState state = new RuleState();

    /**
     * Starts from the state of a rule of the same kind. Outputs caused by a change of settings are discarded. With an
     * empty state, the timers of a {@code schedule} and of an alarm on {@code silence} count from now.
     */
    public RuleRunner(Rule rule, Map<String, StateEntry> entries, long now) {
        this.rule = rule;
        entries.forEach(state::put);
        state.apply(rule.start(state, now));
    }

    /**
     * Handles a kanban.
     *
     * @param now the arrival time, which is later than the event time for the output of a window
     * @throws RuleRefusalException if the rule rejects the kanban, which then belongs in the dead-letter queue
     */
    public List<RuleOutput> receive(RuleInput input, long now) {
        try {
            return apply(rule.receive(state, input, now));
        } catch (RuleRefusalException e) {
            apply(e.stateChange());
            throw e;
        }
    }

    /**
     * Fires all timers that are due. If several times of a {@code schedule} have passed, it fires only once. To get an
     * output for every scheduled time, call this method at each {@link #nextDueTime()}.
     */
    public List<RuleOutput> advance(long now) {
        List<RuleOutput> outputs = new ArrayList<>();
        while (state.nextDueTime() != StateEntry.NEVER && state.nextDueTime() <= now) {
            outputs.addAll(apply(rule.wake(state, state.nextDueName(), now)));
        }
        return outputs;
    }

    /**
     * Returns when {@link #advance} should be called next, or empty if no timer is set. A {@code schedule} always has
     * one.
     */
    public OptionalLong nextDueTime() {
        return state.nextDueTime() == StateEntry.NEVER ? OptionalLong.empty() : OptionalLong.of(state.nextDueTime());
    }

    /** Returns the end times of the open windows; see {@link RuleState#windowEnds}. */
    public NavigableSet<Long> windowEnds() {
        return state.windowEnds();
    }

    private List<RuleOutput> apply(Step step) {
        state.apply(step);
        return step.outputs();
    }
}
