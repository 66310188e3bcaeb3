package io.aion.ctl.trial.engine;

import io.aion.kanban.KanbanId;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleOutput;
import io.aion.rules.RuleRefusalException;
import io.aion.rules.RuleRunner;
import io.aion.rules.StateEntry;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Runs one instance of a rule, such as a time window or an alarm, in simulated time. The clock follows the send times
 * of the incoming kanban, and the rule's timers fire as it advances. Each call of {@link #handle} processes one batch
 * of kanban.
 */
final class RuleStage implements Stage {

    /** As in production, timers fire this much later, to allow for kanban that are still in transit. */
    private static final long TIMER_GRACE_MILLIS = 1_000;

    private final Instance instance;
    private final Rule rule;
    private final Map<String, StateEntry> initialState;

    /**
     * Maps a simulated time to the end times of the windows that were open from then on, in epoch milliseconds.
     * Downstream rules need this history, because they process a batch only after this rule has finished it.
     */
    private final NavigableMap<Long, NavigableSet<Long>> windowEndHistory = new TreeMap<>();

    private @Nullable RuleRunner runner;
    private long nowMillis;

    /**
     * Creates a stage whose clock starts with the first call of {@link #handle}.
     *
     * @param initialState the rule's initial state
     * @param upstream the upstream rules, for whose open windows this rule waits
     */
    RuleStage(Instance instance, Rule rule, Map<String, StateEntry> initialState, List<RuleStage> upstream) {
        this.initialState = initialState;
        this.instance = instance;
        this.rule = rule.withUpstream(
                (from, until) -> upstream.stream().anyMatch(stage -> stage.hadOpenWindow(from, until, nowMillis)));
    }

    @Override
    public void handle(List<OutputKanban> batch, Instant until, boolean isLast, OutputListener listener) {
        if (runner == null) {
            nowMillis = until.toEpochMilli();
            runner = new RuleRunner(rule, initialState, nowMillis);
        }
        // Drop the history of earlier batches, except for the last entry before now.
        windowEndHistory
                .headMap(Objects.requireNonNullElse(windowEndHistory.lowerKey(nowMillis), nowMillis))
                .clear();
        recordWindowEnds();
        for (OutputKanban input : batch) {
            advance(runner, input.sentAt(), TIMER_GRACE_MILLIS, listener);
            try {
                emit(
                        runner.receive(
                                new RuleInput(
                                        input.kanban(),
                                        input.sender().service(),
                                        input.eventTime().toEpochMilli(),
                                        input.sentAt().toEpochMilli()),
                                nowMillis),
                        input,
                        listener);
            } catch (RuleRefusalException e) {
                listener.onRejected(input, e.reason());
            }
        }
        advance(runner, until, isLast ? 0 : TIMER_GRACE_MILLIS, listener);
    }

    /**
     * Advances the clock from timer to timer, because a {@code schedule} rule would treat one large jump as downtime.
     */
    private void advance(RuleRunner activeRunner, Instant until, long graceMillis, OutputListener listener) {
        long untilMillis = until.toEpochMilli();
        while (activeRunner.nextDueTime().orElse(Long.MAX_VALUE) <= untilMillis - graceMillis) {
            nowMillis = Math.max(nowMillis, activeRunner.nextDueTime().orElseThrow());
            emit(activeRunner.advance(nowMillis), null, listener);
        }
        nowMillis = Math.max(nowMillis, untilMillis);
    }

    /** Returns whether a window that ends between {@code fromMillis} and {@code untilMillis} was open just before {@code timeMillis}. */
    private boolean hadOpenWindow(long fromMillis, long untilMillis, long timeMillis) {
        Map.Entry<Long, NavigableSet<Long>> snapshot = windowEndHistory.lowerEntry(timeMillis);
        return snapshot != null && snapshot.getValue().ceiling(fromMillis) instanceof Long end && end <= untilMillis;
    }

    private void recordWindowEnds() {
        NavigableSet<Long> ends = Objects.requireNonNull(runner).windowEnds();
        if (windowEndHistory.isEmpty()
                || !windowEndHistory.sequencedValues().getLast().equals(ends)) {
            windowEndHistory.put(nowMillis, new TreeSet<>(ends));
        }
    }

    /**
     * Passes outputs to the listener. If an output has the same event time as its input, it continues the input's flow.
     * Any other output, such as a window's result, starts a new flow. A flow is a chain of kanban that derive from each
     * other.
     */
    private void emit(List<RuleOutput> outputs, @Nullable OutputKanban parent, OutputListener listener) {
        recordWindowEnds();
        for (int i = 0; i < outputs.size(); i++) {
            RuleOutput output = outputs.get(i);
            Instant time = Instant.ofEpochMilli(output.time());
            boolean continuesFlow = parent != null && parent.eventTime().equals(time);
            String id = parent != null && continuesFlow
                    ? KanbanId.derive(parent.id(), instance.service(), instance.number(), i)
                    : KanbanId.newFlowId(Clock.fixed(time, ZoneOffset.UTC));
            listener.onOutput(new OutputKanban(
                    instance,
                    id,
                    parent != null && continuesFlow ? parent.flow() : id,
                    time,
                    parent == null ? Instant.ofEpochMilli(nowMillis) : parent.sentAt(),
                    output.kanban(),
                    "",
                    Duration.ZERO,
                    parent));
        }
    }
}
