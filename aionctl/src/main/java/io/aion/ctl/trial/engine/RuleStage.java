package io.aion.ctl.trial.engine;

import io.aion.kanban.KanbanId;
import io.aion.rules.Output;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleRefusalException;
import io.aion.rules.RuleRun;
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
    private static final long SLACK_MILLIS = 1_000;

    private final Instance instance;
    private final Rule rule;
    private final Map<String, StateEntry> entries;

    /**
     * Maps a simulated time to the end times of the windows that were open from then on, in epoch milliseconds.
     * Downstream rules need this history, because they process a batch only after this rule has finished it.
     */
    private final NavigableMap<Long, NavigableSet<Long>> windowEnds = new TreeMap<>();

    private @Nullable RuleRun run;
    private long now;

    /**
     * Creates a stage whose clock starts with the first call of {@link #handle}.
     *
     * @param entries the rule's initial state
     * @param upstream the upstream rules, for whose open windows this rule waits
     */
    RuleStage(Instance instance, Rule rule, Map<String, StateEntry> entries, List<RuleStage> upstream) {
        this.entries = entries;
        this.instance = instance;
        this.rule = rule.withUpstream(
                (from, until) -> upstream.stream().anyMatch(one -> one.hadOpenWindow(from, until, now)));
    }

    @Override
    public void handle(List<OutputKanban> kanban, Instant until, boolean last, Results results) {
        if (run == null) {
            now = until.toEpochMilli();
            run = new RuleRun(rule, entries, now);
        }
        // Drop the history of earlier batches, except for the last entry before now.
        windowEnds
                .headMap(Objects.requireNonNullElse(windowEnds.lowerKey(now), now))
                .clear();
        recordWindowEnds();
        for (OutputKanban input : kanban) {
            advance(run, input.at(), SLACK_MILLIS, results);
            try {
                emit(
                        run.receive(
                                new RuleInput(
                                        input.kanban(),
                                        input.sender().service(),
                                        input.time().toEpochMilli(),
                                        input.at().toEpochMilli()),
                                now),
                        input,
                        results);
            } catch (RuleRefusalException e) {
                results.rejected(input, e.reason());
            }
        }
        advance(run, until, last ? 0 : SLACK_MILLIS, results);
    }

    /**
     * Advances the clock from timer to timer, because a {@code schedule} rule would treat one large jump as downtime.
     */
    private void advance(RuleRun running, Instant until, long slack, Results results) {
        long end = until.toEpochMilli();
        while (running.nextTime().orElse(Long.MAX_VALUE) <= end - slack) {
            now = Math.max(now, running.nextTime().orElseThrow());
            emit(running.advance(now), null, results);
        }
        now = Math.max(now, end);
    }

    /** Returns whether a window that ends between {@code from} and {@code until} was open just before {@code at}. */
    private boolean hadOpenWindow(long from, long until, long at) {
        Map.Entry<Long, NavigableSet<Long>> snapshot = windowEnds.lowerEntry(at);
        return snapshot != null && snapshot.getValue().ceiling(from) instanceof Long end && end <= until;
    }

    private void recordWindowEnds() {
        NavigableSet<Long> ends = Objects.requireNonNull(run).windowEnds();
        if (windowEnds.isEmpty() || !windowEnds.sequencedValues().getLast().equals(ends)) {
            windowEnds.put(now, new TreeSet<>(ends));
        }
    }

    /**
     * Passes outputs to the listener. An output with its input's event time continues that input's flow (a chain of
     * kanban that derive from each other). Any other output, such as a window's result, starts a new flow.
     */
    private void emit(List<Output> outputs, @Nullable OutputKanban parent, Results results) {
        recordWindowEnds();
        for (int i = 0; i < outputs.size(); i++) {
            Output output = outputs.get(i);
            Instant time = Instant.ofEpochMilli(output.time());
            boolean sameFlow = parent != null && parent.time().equals(time);
            String id = parent != null && sameFlow
                    ? KanbanId.derived(parent.id(), instance.service(), instance.number(), i)
                    : KanbanId.first(Clock.fixed(time, ZoneOffset.UTC));
            results.finished(new OutputKanban(
                    instance,
                    id,
                    parent != null && sameFlow ? parent.flow() : id,
                    time,
                    parent == null ? Instant.ofEpochMilli(now) : parent.at(),
                    output.kanban(),
                    "",
                    Duration.ZERO,
                    parent));
        }
    }
}
