package io.aion.status.rules.journal;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.rules.Erasure;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.rules.StateEntry;
import io.aion.rules.Step;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * What one instance of a rule needs to survive a kill: its state, its clock, its unconfirmed outputs, and the ids of the last
 * kanban from its queue. docs/internals/status-kanban.md lists the stored fields.
 *
 * <p>The journal is ahead of the store until a commit is stored. If that fails, drop the journal and read the store again.
 * Times are milliseconds since the epoch. For one thread, except {@link #read}.
 */
public final class RuleJournal {

    /** The field that counts the commits. */
    public static final String VERSION = "version";

    /** No reader of AION has more kanban unacknowledged, so no more come again after a kill. */
    private static final int REMEMBERED = 2_000;

    /** While the rule only waits, its clock is worth a commit after so long. A kill loses the time since then. */
    private static final long STORE_CLOCK_EVERY = 10_000;

    /** A commit has several copies of its outputs in memory. */
    private static final long LARGE_OUTPUTS = 256 << 10;

    private static final String KIND = "kind";
    private static final String FORM = "form";
    private static final String NOW = "now";
    private static final String SEED = "seed";
    private static final String NAME = "name";
    private static final String HANDLED_COUNT = "handled";
    private static final String OUTPUT_COUNT = "outputs";
    private static final String ENTRY = "entry:";
    private static final String HANDLED = "handled:";
    private static final String OUTPUT = "output:";

    final Rule rule;
    final RuleState state = new RuleState();
    final String seed;
    /** The ids of its outputs derive from this. */
    String name;

    private final String earlierName;
    /** The ids of the most recent kanban, by their place in a ring. */
    private final Map<Long, String> ring = new HashMap<>();

    private final Set<String> handled = new HashSet<>();
    private final List<UnsentOutput> outputs = new ArrayList<>();
    private final boolean needsStore;
    private long version;
    private long now;
    private long storedNow;
    private long handledCount;
    private long outputCount;
    private long outputBytes;

    /** The next commit. Many kanban change one entry, so only the commit encodes it. */
    private final Map<String, Supplier<String>> written = new HashMap<>();

    private final Set<String> removed = new HashSet<>();

    /**
     * Goes on from the stored fields. The state of another kind of rule is dropped.
     *
     * @param wallClock where the rule's clock begins if nothing is stored
     * @param newSeed a unique text, for the ids of its flows if none is stored
     */
    public RuleJournal(RuleDefinition definition, Map<String, String> stored, long wallClock, String newSeed) {
        rule = definition.rule();
        boolean sameKind = definition.kind().equals(stored.get(KIND)) && rule.keepsState();
        seed = stored.getOrDefault(SEED, newSeed);
        name = definition.instance().service();
        // Another microservice may have that name by now, and would make the same ids.
        earlierName = stored.get(NAME) instanceof String was
                        && definition.formerNames().contains(was)
                ? was
                : name;
        version = number(stored, VERSION);
        now = sameKind ? number(stored, NOW) : wallClock;
        handledCount = number(stored, HANDLED_COUNT);
        outputCount = number(stored, OUTPUT_COUNT);
        stored.forEach((field, value) -> {
            if (field.startsWith(HANDLED)) {
                ring.put(Long.parseLong(field.substring(HANDLED.length())), value);
                handled.add(value);
            } else if (field.startsWith(OUTPUT)) {
                long sequence = Long.parseLong(field.substring(OUTPUT.length()));
                outputs.add(StoredValues.output(sequence, value, definition.instance()));
            } else if (field.startsWith(ENTRY) && sameKind) {
                Map.Entry<String, StateEntry> entry = StoredValues.entry(value);
                state.put(entry.getKey(), entry.getValue());
            } else if (field.startsWith(ENTRY)) {
                removed.add(field);
            }
        });
        outputs.sort(Comparator.comparingLong(UnsentOutput::sequence));
        needsStore = rule.keepsState() || !outputs.isEmpty() || !removed.isEmpty();
        written.put(KIND, definition::kind);
        written.put(FORM, definition::form);
        written.put(SEED, () -> seed);
    }

    /** What an erasure changes in the stored fields of an instance that does not run. */
    public static Commit erase(Map<String, String> stored, Erasure erasure) {
        RuleState state = new RuleState();
        Set<String> removed = new HashSet<>();
        stored.forEach((field, value) -> {
            if (field.startsWith(ENTRY)) {
                Map.Entry<String, StateEntry> entry = StoredValues.entry(value);
                state.put(entry.getKey(), entry.getValue());
            } else if (field.startsWith(OUTPUT)) {
                UnsentOutput output = StoredValues.output(0, value, new Instance("", 0));
                if (erasure.covers(
                        output.kanban().metadata(),
                        KanbanId.time(output.trail().flow()).orElse(0))) {
                    removed.add(field);
                }
            }
        });
        Map<String, String> written = new HashMap<>();
        if (stored.get(KIND) instanceof String kind) {
            Step step = Rule.eraseRemoved(kind, state, erasure);
            step.removed().forEach(name -> removed.add(ENTRY + name));
            step.written().forEach((name, entry) -> written.put(ENTRY + name, StoredValues.entry(name, entry)));
        }
        return new Commit(number(stored, VERSION), written, removed);
    }

    /** Whether the rule has a state, or the store has something left that must go. */
    public boolean needsStore() {
        return needsStore;
    }

    /** A kanban that comes again after a rename gives the same ids, once a commit has stored this. Call it before the first kanban. */
    public void keepName() {
        name = earlierName;
        written.put(NAME, () -> name);
    }

    /** Looks at the state, from any thread. The function must not keep or change it. */
    public synchronized <T> T read(BiFunction<Rule, RuleState, T> look) {
        return look.apply(rule, state);
    }

    /** The rule's clock. It stands still while AION is down, and jumps to the time of a later kanban. */
    public long now() {
        return now;
    }

    /** Moves that clock on. */
    public void pass(long millis) {
        now += millis;
        if (now - storedNow >= STORE_CLOCK_EVERY && state.nextTime() != StateEntry.NEVER) {
            written.put(NOW, () -> Long.toString(now));
        }
    }

    /** Sets that clock. */
    public void setNow(long time) {
        now = time;
    }

    /** When the rule wants to be woken next; {@link StateEntry#NEVER} if it waits for nothing. */
    public long nextTime() {
        return state.nextTime();
    }

    /** Makes the step's changes of the state. */
    public synchronized void change(Step step) {
        state.apply(step);
        step.removed().forEach(name -> remove(ENTRY + name));
        step.written().forEach((name, entry) -> {
            removed.remove(ENTRY + name);
            written.put(ENTRY + name, () -> StoredValues.entry(name, entry));
        });
    }

    /** Whether this is one of the last kanban from its queue. */
    public boolean knows(String id) {
        return handled.contains(id);
    }

    void remember(String id) {
        long place = handledCount++ % REMEMBERED;
        handled.remove(ring.put(place, id));
        handled.add(id);
        written.put(HANDLED + place, () -> knows(id) ? id : "");
        written.put(HANDLED_COUNT, () -> Long.toString(handledCount));
    }

    /** In a group without a store, the kanban is given up after all. A person may send it again. */
    public void forget(String id) {
        handled.remove(id);
    }

    void add(Kanban kanban, Trail trail, UnsentOutput.Way way, String reason, int bytes) {
        outputBytes += bytes;
        UnsentOutput unsent = new UnsentOutput(++outputCount, kanban, trail, way, reason);
        outputs.add(unsent);
        written.put(OUTPUT + outputCount, () -> StoredValues.output(unsent));
        written.put(OUTPUT_COUNT, () -> Long.toString(outputCount));
    }

    /** How many outputs wait for {@link #takeOutputs}. */
    public int newOutputs() {
        return outputs.size();
    }

    /** The ids of those that go to its next services. */
    public List<String> outputIds() {
        return outputs.stream()
                .filter(output -> output.way() == UnsentOutput.Way.NEXT)
                .map(output -> output.trail().id())
                .toList();
    }

    /** Whether those should be taken before the rule makes more. */
    public boolean hasLargeOutputs() {
        return outputBytes >= LARGE_OUTPUTS;
    }

    /** The outputs to send, in order; at first also the stored ones. Store a commit before sending them. */
    public List<UnsentOutput> takeOutputs() {
        List<UnsentOutput> taken = List.copyOf(outputs);
        outputs.clear();
        outputBytes = 0;
        return taken;
    }

    /** Until its confirm or a commit, it keeps only this JSON of an output. The decoded kanban takes up to ten times as much. */
    public void keepEncoded(UnsentOutput output, byte[] body) {
        long sequence = output.sequence();
        Trail trail = output.trail();
        UnsentOutput.Way way = output.way();
        String reason = output.reason();
        written.put(
                OUTPUT + sequence,
                () -> StoredValues.output(new UnsentOutput(sequence, StoredValues.read(body), trail, way, reason)));
    }

    /** RabbitMQ has confirmed an output, so the next commit removes it. */
    public void sent(long sequence) {
        remove(OUTPUT + sequence);
    }

    /** Whether there is something to commit. */
    public boolean isChanged() {
        return !written.isEmpty() || !removed.isEmpty();
    }

    /** All changes since the last commit. */
    public Commit commit() {
        Map<String, String> fields = new HashMap<>();
        written.forEach((field, value) -> fields.put(field, value.get()));
        fields.put(NOW, Long.toString(now));
        fields.put(VERSION, Long.toString(version + 1));
        Commit commit = new Commit(version++, fields, Set.copyOf(removed));
        storedNow = now;
        written.clear();
        removed.clear();
        return commit;
    }

    /** A commit without changes. The store refuses it if it has lost an earlier one. */
    public Commit check() {
        return new Commit(version, Map.of(), Set.of());
    }

    /** Takes the place of {@link #commit} in a group without a store. A later commit still has the ids and the unconfirmed outputs. */
    public void skipCommit() {
        removed.clear();
    }

    /** Frees all but the state, which can still be read. After a lack of memory, the next journal needs that room. */
    public void discardChanges() {
        outputs.clear();
        written.clear();
    }

    private void remove(String field) {
        written.remove(field);
        removed.add(field);
    }

    private static long number(Map<String, String> stored, String field) {
        return Long.parseLong(stored.getOrDefault(field, "0"));
    }
}
