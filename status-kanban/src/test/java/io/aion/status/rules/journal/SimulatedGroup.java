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

/** One group of rules as GroupRun and GroupTimers run it, on made-up time, with a list for its queue and maps for Redis. */
final class SimulatedGroup implements LinkedRule.RuleRuntime {

    /** What has left the group. */
    final List<UnsentOutput> sent = new ArrayList<>();

    private record Queued(Kanban kanban, Trail trail, long time) {}

    private final List<Queued> queue = new ArrayList<>();
    private final Map<Instance, Map<String, String>> store = new HashMap<>();
    private final Map<Instance, RuleJournal> journals = new LinkedHashMap<>();
    private final SequencedMap<Instance, LinkedRule> rules = new LinkedHashMap<>();
    private List<RuleDefinition> definitions = List.of();
    private Set<Instance> beforeWoken = Set.of();
    private int handled;
    private int acknowledged;
    private long now;

    SimulatedGroup(long now) {
        this.now = now;
    }

    /** Begins again from the store, as after a kill. Unacknowledged kanban come again. */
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

    /** The sender has missed the confirms of so many. */
    void repeat(int count) {
        queue.addAll(List.copyOf(queue.subList(Math.max(0, queue.size() - count), queue.size())));
    }

    /** @param down whether the clocks of the rules stand still meanwhile */
    void pass(long millis, boolean down) {
        now += millis;
        journals.values().forEach(journal -> journal.advanceClock(down ? 0 : millis));
    }

    /** Handles at most so many kanban. If no more wait, it does what is due. */
    void work(int most) {
        for (int i = 0; i < most && handled < queue.size(); i++) {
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
        beforeWoken = rule.upstreamRules();
        long until = journal(rule.instance()).now() - LinkedRule.TIMER_SLACK_MILLIS;
        while (journal(rule.instance()).nextTimerAt() <= until) {
            Objects.requireNonNull(rules.get(rule.instance())).fireNextTimer(until);
        }
        beforeWoken = Set.of();
    }

    private RuleJournal journal(Instance instance) {
        return Objects.requireNonNull(journals.get(instance));
    }

    @Override
    public boolean hasPending(long from, long until) {
        return beforeWoken.stream()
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
