package io.aion.status.rules.journal;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.rules.ListedAlarm;
import io.aion.rules.Output;
import io.aion.rules.Refusal;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleState;
import io.aion.rules.StateEntry;
import io.aion.rules.Step;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * One instance of a rule, with all that it needs to survive a kill. Each {@link Commit} holds the changes of the state, the
 * outputs, and the id of the kanban that caused them. After a kill the stored outputs are sent again with their ids, and a
 * redelivered kanban is recognised by its id. docs/internals/status-kanban.md lists the stored fields.
 *
 * <p>The journal is ahead of the store until a commit is stored. If that fails, drop the journal and read the store again.
 * Times are milliseconds since the epoch.
 */
public final class RuleJournal {

    /** The field that counts the commits. */
    public static final String VERSION = "version";

    /** No reader of AION has more kanban unacknowledged, so no more come again after a kill. */
    public static final int REMEMBERED = 2_000;

    /** Keeps a commit short when many windows close at once. */
    private static final int MAX_WAKES = 200;

    /** While the rule waits, a kill loses at most this much of the time that it has waited. */
    private static final long STORE_CLOCK_EVERY = 10_000;

    private static final String KIND = "kind";
    private static final String NOW = "now";
    private static final String HANDLED_COUNT = "handled";
    private static final String OUTPUT_COUNT = "outputs";
    private static final String ENTRY = "entry:";
    private static final String HANDLED = "handled:";
    private static final String OUTPUT = "output:";

    private final Rule rule;
    private final Instance instance;
    private final RuleState state = new RuleState();
    /** The ids of the most recent kanban, by their place in a ring. */
    private final Map<Long, String> ring = new HashMap<>();

    private final Set<String> handled = new HashSet<>();
    private long version;
    private long now;
    private long storedNow;
    private long handledCount;
    private long outputCount;

    // The next commit.
    private Map<String, String> written = new HashMap<>();
    private Set<String> removed = new HashSet<>();
    private List<UnsentOutput> outputs = new ArrayList<>();

    /**
     * Goes on from the stored fields. The first commit has the outputs that they still hold.
     *
     * @param kind of the rule; the state of another kind is dropped
     * @param wallClock where the rule's clock begins if nothing is stored
     */
    public RuleJournal(String kind, Rule rule, Instance instance, Map<String, String> stored, long wallClock) {
        this.rule = rule;
        this.instance = instance;
        boolean sameKind = kind.equals(stored.get(KIND));
        version = number(stored, VERSION);
        now = sameKind ? number(stored, NOW) : wallClock;
        handledCount = number(stored, HANDLED_COUNT);
        outputCount = number(stored, OUTPUT_COUNT);
        Map<Long, UnsentOutput> unsent = new TreeMap<>();
        stored.forEach((field, value) -> {
            if (field.startsWith(HANDLED)) {
                ring.put(Long.parseLong(field.substring(HANDLED.length())), value);
                handled.add(value);
            } else if (field.startsWith(OUTPUT)) {
                long sequence = Long.parseLong(field.substring(OUTPUT.length()));
                unsent.put(sequence, StoredValues.output(sequence, value, instance));
            } else if (field.startsWith(ENTRY) && sameKind) {
                Map.Entry<String, StateEntry> entry = StoredValues.entry(value);
                state.put(entry.getKey(), entry.getValue());
            } else if (field.startsWith(ENTRY)) {
                removed.add(field);
            }
        });
        outputs.addAll(unsent.values());
        written.put(KIND, kind);
    }

    /** Lets the rule look at its state, which may be of other settings. Call it once, before the first commit. */
    public synchronized void start() {
        apply(rule.start(state, now));
    }

    /** The rule's clock. It stands still while AION is down, and jumps to the time of a later kanban. */
    public synchronized long now() {
        return now;
    }

    /** Moves that clock on. */
    public synchronized void pass(long millis) {
        now += millis;
        if (now - storedNow >= STORE_CLOCK_EVERY && state.nextTime() != StateEntry.NEVER) {
            written.put(NOW, Long.toString(now));
        }
    }

    /** Sets that clock, for a rule that follows the wall clock. */
    public synchronized void setNow(long time) {
        now = time;
    }

    /** When the rule wants to be woken next; {@link StateEntry#NEVER} if it waits for nothing. */
    public synchronized long nextTime() {
        return state.nextTime();
    }

    /** Wakes the rule for some of what is due until then. Commit, and call it again while {@link #nextTime()} is not later. */
    public synchronized void wake(long until) {
        for (int i = 0; i < MAX_WAKES && state.nextTime() <= until; i++) {
            apply(rule.wake(state, state.nextName(), until));
        }
    }

    /**
     * Handles a kanban, unless it has done so before.
     *
     * @param time when its flow began
     * @param entered the wall clock in microseconds, for the trails of its outputs
     * @throws Refusal if it belongs in {@code dead}
     */
    public synchronized void receive(Kanban kanban, Trail trail, long time, long entered) {
        if (handled.contains(trail.id())) {
            return;
        }
        Step step;
        try {
            step = rule.receive(
                    state, new RuleInput(kanban, trail.service(), time, entered / 1_000), Math.max(now, time));
        } catch (Refusal e) {
            change(e.noted());
            throw e;
        }
        now = Math.max(now, time);
        change(step);
        // The kanban's receipt has the ordinal 0.
        int ordinal = 1;
        for (Output output : step.outputs()) {
            add(output, output.time() == time ? continued(trail, ordinal++, entered) : begun(output));
        }
        long place = handledCount++ % REMEMBERED;
        handled.remove(ring.put(place, trail.id()));
        handled.add(trail.id());
        written.put(HANDLED + place, trail.id());
        written.put(HANDLED_COUNT, Long.toString(handledCount));
    }

    /** RabbitMQ has confirmed an output, so the next commit removes it. */
    public synchronized void sent(long sequence) {
        removed.add(OUTPUT + sequence);
    }

    /** Whether the next commit has outputs. */
    public synchronized boolean hasOutputs() {
        return !outputs.isEmpty();
    }

    /** All changes since the last commit; empty if there are none. */
    public synchronized Optional<Commit> commit() {
        if (written.isEmpty() && removed.isEmpty()) {
            return Optional.empty();
        }
        storedNow = now;
        written.put(NOW, Long.toString(now));
        written.put(VERSION, Long.toString(version + 1));
        Commit commit = new Commit(version++, written, removed, outputs);
        written = new HashMap<>();
        removed = new HashSet<>();
        outputs = new ArrayList<>();
        return Optional.of(commit);
    }

    /** The alarms that are raised, oldest first. */
    public synchronized List<ListedAlarm> raised() {
        return rule.alarms(state).stream()
                .filter(alarm -> alarm.state().equals("raised"))
                .toList();
    }

    /** Looks at the state. */
    public synchronized <T> T read(BiFunction<Rule, RuleState, T> look) {
        return look.apply(rule, state);
    }

    private void apply(Step step) {
        change(step);
        step.outputs().forEach(output -> add(output, begun(output)));
    }

    private void change(Step step) {
        state.apply(step);
        for (String name : step.removed()) {
            written.remove(ENTRY + name);
            removed.add(ENTRY + name);
        }
        step.written().forEach((name, entry) -> {
            removed.remove(ENTRY + name);
            written.put(ENTRY + name, StoredValues.entry(name, entry));
        });
    }

    private void add(Output output, Trail trail) {
        UnsentOutput unsent = new UnsentOutput(++outputCount, output.kanban(), trail);
        outputs.add(unsent);
        written.put(OUTPUT + outputCount, StoredValues.output(unsent));
        written.put(OUTPUT_COUNT, Long.toString(outputCount));
    }

    private Trail continued(Trail parent, int ordinal, long entered) {
        return new Trail(
                KanbanId.derived(parent.id(), instance.service(), instance.number(), ordinal),
                parent.flow(),
                List.of(parent.id()),
                instance.service(),
                instance.number(),
                0,
                entered,
                entered,
                parent.traceparent());
    }

    /** The id of a flow holds its time, so the next rule and {@code {$time}} read the output's own time from it. */
    private Trail begun(Output output) {
        String id = KanbanId.first(Clock.fixed(Instant.ofEpochMilli(output.time()), ZoneOffset.UTC));
        return Trail.first(id, instance.service(), instance.number(), 0);
    }

    private static long number(Map<String, String> stored, String field) {
        return Long.parseLong(stored.getOrDefault(field, "0"));
    }
}
