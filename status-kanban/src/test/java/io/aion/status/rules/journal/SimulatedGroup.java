package io.aion.status.rules.journal;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.message.LogBatch;
import io.aion.rules.RuleOutput;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Runs a group of rules as GroupRun and GroupTimers do, but on simulated time, with a list for its queue and maps for
 * Redis.
 */
final class SimulatedGroup implements LinkedRule.RuleRuntime {

    /** The outputs that have left the group. */
    final List<UnsentOutput> sent = new ArrayList<>();

    private record Queued(Kanban kanban, Trail trail, long time) {}

    private final List<Queued> queue = new ArrayList<>();
    private final Map<Instance, Map<String, String>> store = new HashMap<>();
    private final Map<Instance, RuleJournal> journals = new LinkedHashMap<>();
    private final SequencedMap<Instance, LinkedRule> rules = new LinkedHashMap<>();
    private List<RuleDefinition> definitions = List.of();
    private Set<Instance> upstreamOfWokenRule = Set.of();
    private int handled;
    private int acknowledged;
    private long now;

    SimulatedGroup(long now) {
        this.now = now;
    }

    /** Restarts from the store, as after a kill. Unacknowledged kanban are redelivered. */
    void start(List<RuleDefinition> group) {
        definitions = group;
        journals.clear();
        rules.clear();
        for (RuleDefinition rule : group) {
            RuleJournal journal =
                    new RuleJournal(rule, store.getOrDefault(rule.instance(), Map.of()), now, rule.folderName());
            journals.put(rule.instance(), journal);
            rules.put(
                    rule.instance(),
                    new LinkedRule(rule, journal, next -> Objects.requireNonNull(rules.get(next)), this));
        }
        rules.sequencedValues().reversed().forEach(LinkedRule::start);
        handled = acknowledged;
        commit();
    }

    void enqueue(String id, Map<String, ?> metadata, long time) {
        queue.add(new Queued(Kanban.of(metadata), Trail.first(id, "source", 1, 0), time));
    }

    /** Enqueues the last {@code count} kanban again, as a sender does that has missed their confirms. */
    void repeat(int count) {
        queue.addAll(List.copyOf(queue.subList(Math.max(0, queue.size() - count), queue.size())));
    }

    /** Advances the time. If {@code down} is true, the clocks of the rules do not advance. */
    void pass(long millis, boolean down) {
        now += millis;
        journals.values().forEach(journal -> journal.advanceClock(down ? 0 : millis));
    }

    /** Handles at most {@code limit} kanban. If the queue is then empty, fires the timers that are due. */
    void work(int limit) {
        for (int i = 0; i < limit && handled < queue.size(); i++) {
            Queued one = queue.get(handled++);
            rules.sequencedValues().getFirst().receive(one.kanban(), one.trail(), one.time(), false);
        }
        if (handled == queue.size()) {
            definitions.forEach(this::wake);
        }
        if (journals.values().stream().anyMatch(journal -> journal.waitingOutputCount() > 0)) {
            commit();
        }
    }

    void commit() {
        journals.forEach((instance, journal) -> {
            for (UnsentOutput output : journal.takeOutputs()) {
                sent.add(output);
                journal.markConfirmed(output.sequence());
            }
            JournalCommit commit = journal.takeCommit();
            Map<String, String> hash = store.computeIfAbsent(instance, _ -> new HashMap<>());
            hash.putAll(commit.writtenFields());
            hash.keySet().removeAll(commit.removedFields());
        });
        acknowledged = Math.max(acknowledged, handled - 3);
    }

    private void wake(RuleDefinition rule) {
        upstreamOfWokenRule = rule.upstreamRules();
        long until = journal(rule.instance()).now() - LinkedRule.TIMER_SLACK_MILLIS;
        while (journal(rule.instance()).nextTimerAt() <= until) {
            Objects.requireNonNull(rules.get(rule.instance())).fireNextTimer(until);
        }
        upstreamOfWokenRule = Set.of();
    }

    private RuleJournal journal(Instance instance) {
        return Objects.requireNonNull(journals.get(instance));
    }

    @Override
    public boolean hasPending(long from, long until) {
        return upstreamOfWokenRule.stream()
                .anyMatch(one -> journal(one)
                                        .state
                                        .possibleWindowEnds(journal(one).now())
                                        .ceiling(from)
                                instanceof Long end
                        && end <= until);
    }

    @Override
    public long nowMicros() {
        return now * 1_000;
    }

    @Override
    public boolean wasRerouted(long time) {
        return false;
    }

    @Override
    public boolean wasReceivedByFormerRoute(Trail trail) {
        return false;
    }

    @Override
    public boolean tryAcceptDirect() {
        return true;
    }

    @Override
    public void onRejected(String reason) {
        throw new AssertionError("a kanban was given up: " + reason);
    }

    @Override
    public void onHandlerStart(Trail trail) {}

    @Override
    public void onHandled(Kanban kanban, List<RuleOutput> outputs) {}

    @Override
    public void logReceipt(Trail trail) {}

    @Override
    public void logCopy(LogBatch.KanbanCopy copy, boolean ends) {}
}
