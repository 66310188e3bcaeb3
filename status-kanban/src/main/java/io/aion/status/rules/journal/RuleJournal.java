package io.aion.status.rules.journal;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.rules.ErasureFilter;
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
 * Holds everything that a rule instance needs to survive a crash: its state, its clock, its unconfirmed outputs, and
 * the IDs of its most recent inputs. docs/internals/status-kanban.md lists the stored fields.
 *
 * <p>A rule is a built-in microservice, such as an alarm, that runs inside AION. Each call of a rule yields a
 * {@link Step}: its outputs and state changes. The journal collects them, and a <em>commit</em> writes them atomically
 * to the store (Redis). Connected rules run together as a <em>group</em>. A stateless group skips the commits while it
 * runs, because a redelivered kanban yields the same outputs again.
 *
 * <p>The journal is ahead of the store until a commit succeeds. If a commit fails, discard the journal and load it
 * again. Times are in epoch milliseconds. Not thread-safe, except for {@link #read}.
 */
public final class RuleJournal {

    /** The field that counts the commits. */
    public static final String VERSION = "version";

    /**
     * How often the clock is committed while the rule only waits for a timer. After a crash, the clock resumes at its
     * last committed time.
     */
    private static final long STORE_CLOCK_EVERY = 10_000;

    /**
     * The total size of the waiting outputs at which a commit is due. The limit is needed because a commit holds
     * several copies of the outputs in memory.
     */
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
    /** A unique, stored value from which the IDs of new flows are derived. */
    final String seed;
    /** The name from which output IDs are derived. */
    String name;

    private final String earlierName;
    private final HandledIds handled = new HandledIds();
    private final List<UnsentOutput> outputs = new ArrayList<>();
    private final boolean needsStore;
    private long version;
    private long now;
    private long storedNow;

    private long outputCount;
    private long outputBytes;

    /** The fields of the next commit. They are encoded lazily, because many kanban may change the same entry. */
    private final Map<String, Supplier<String>> written = new HashMap<>();

    private final Set<String> removed = new HashSet<>();

    /**
     * Restores a journal from its stored fields. State that belongs to another kind of rule is discarded.
     *
     * @param wallClock the initial time of the rule's clock, if none is stored
     * @param newSeed a unique seed for flow IDs, if none is stored
     */
    public RuleJournal(RuleDefinition definition, Map<String, String> stored, long wallClock, String newSeed) {
        rule = definition.rule();
        boolean sameKind = definition.kind().equals(stored.get(KIND)) && rule.keepsState();
        seed = stored.getOrDefault(SEED, newSeed);
        name = definition.instance().service();
        // Keep the stored name only if it is a former name of this rule. Otherwise another microservice may now have
        // that name, and both would derive the same IDs.
        earlierName = stored.get(NAME) instanceof String old
                        && definition.formerNames().contains(old)
                ? old
                : name;
        version = number(stored, VERSION);
        now = sameKind ? number(stored, NOW) : wallClock;
        handled.count = number(stored, HANDLED_COUNT);
        outputCount = number(stored, OUTPUT_COUNT);
        stored.forEach((field, value) -> {
            if (field.startsWith(HANDLED)) {
                handled.restore(Long.parseLong(field.substring(HANDLED.length())), value);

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
        // RuleStore compares the kind and the form at the next start, to tell whether the stored entries still fit the
        // rule. The kind is its type, such as alarm. The form says how it keys its remembered values, such as "by
        // line".
        written.put(KIND, definition::kind);
        written.put(FORM, definition::form);
        written.put(SEED, () -> seed);
    }

    /**
     * Erases personal data from the stored fields of an instance that is not running. Returns the changes as a commit,
     * without writing them.
     */
    public static Commit erase(Map<String, String> stored, ErasureFilter erasure) {
        RuleState state = new RuleState();
        Set<String> removed = new HashSet<>();
        stored.forEach((field, value) -> {
            if (field.startsWith(ENTRY)) {
                Map.Entry<String, StateEntry> entry = StoredValues.entry(value);
                state.put(entry.getKey(), entry.getValue());
            } else if (field.startsWith(OUTPUT)) {
                // Only the content matters here, so the sequence and the instance are dummies.
                UnsentOutput output = StoredValues.output(0, value, new Instance("", 0));
                if (erasure.matches(
                        output.kanban().metadata(),
                        KanbanId.timestampMillis(output.trail().flow()).orElse(0))) {
                    removed.add(field);
                }
            }
        });
        Map<String, String> written = new HashMap<>();
        if (stored.get(KIND) instanceof String kind) {
            Step step = Rule.eraseStateOfRemoved(kind, state, erasure);
            step.removed().forEach(name -> removed.add(ENTRY + name));
            step.written().forEach((name, entry) -> written.put(ENTRY + name, StoredValues.entry(name, entry)));
        }
        return new Commit(number(stored, VERSION), written, removed);
    }

    /** Returns whether the rule is stateful, or the store holds unsent outputs or obsolete state entries. */
    public boolean needsStore() {
        return needsStore;
    }

    /**
     * Keeps deriving IDs from the stored name, so that a kanban redelivered after a rename yields the same IDs. Call
     * this before the first kanban; the next commit stores the name.
     */
    public void keepName() {
        name = earlierName;
        written.put(NAME, () -> name);
    }

    /** Applies a function to the state, which the function must not retain or modify. Thread-safe. */
    public synchronized <T> T read(BiFunction<Rule, RuleState, T> reader) {
        return reader.apply(rule, state);
    }

    /**
     * Returns the time on the rule's clock. The clock stops while AION is down, and jumps forward to the time of a
     * later kanban.
     */
    public long now() {
        return now;
    }

    /** Advances the rule's clock. */
    public void advance(long millis) {
        now += millis;
        if (now - storedNow >= STORE_CLOCK_EVERY && state.nextDueTime() != StateEntry.NEVER) {
            written.put(NOW, () -> Long.toString(now));
        }
    }

    /** Sets the rule's clock. */
    public void setNow(long time) {
        now = time;
    }

    /** Returns when the rule's next timer is due, or {@link StateEntry#NEVER} if it has none. */
    public long nextTime() {
        return state.nextDueTime();
    }

    /** Applies a step's changes to the state. */
    public synchronized void apply(Step step) {
        state.apply(step);
        step.removed().forEach(name -> remove(ENTRY + name));
        step.written().forEach((name, entry) -> {
            removed.remove(ENTRY + name);
            written.put(ENTRY + name, () -> StoredValues.entry(name, entry));
        });
    }

    /** Returns whether the rule has recently handled this kanban from its queue. */
    public boolean wasHandled(String id) {
        return handled.contains(id);
    }

    /**
     * Records the ID of a handled input, so that {@link #wasHandled} recognizes a redelivery.
     *
     * @param batched whether the input arrived in a message that holds several kanban
     */
    void remember(String id, boolean batched) {
        long slot = handled.add(id, batched);
        written.put(HANDLED + slot, () -> handled.stored(slot));
        written.put(HANDLED_COUNT, () -> Long.toString(handled.count));
    }

    /** Forgets a kanban that a stateless group dead-lettered after handling it, so that an operator can resend it. */
    public void forget(String id) {
        handled.remove(id);
    }

    /** Adds an output, which the next commit stores and {@link #takeOutputs} returns. */
    void add(Kanban kanban, Trail trail, UnsentOutput.Way way, String reason, int bytes) {
        outputBytes += bytes;
        UnsentOutput unsent = new UnsentOutput(++outputCount, kanban, trail, way, reason);
        outputs.add(unsent);
        written.put(OUTPUT + outputCount, () -> StoredValues.output(unsent));
        written.put(OUTPUT_COUNT, () -> Long.toString(outputCount));
    }

    /** Returns the number of outputs waiting for {@link #takeOutputs}. */
    public int newOutputs() {
        return outputs.size();
    }

    /** Returns the IDs of the waiting outputs that go to next services. */
    public List<String> outputIds() {
        return outputs.stream()
                .filter(output -> output.way() == UnsentOutput.Way.NEXT)
                .map(output -> output.trail().id())
                .toList();
    }

    /** Returns whether the waiting outputs are so large that they should be sent before the rule produces more. */
    public boolean hasLargeOutputs() {
        return outputBytes >= LARGE_OUTPUTS;
    }

    /**
     * Removes and returns the outputs to send, in order. The first call includes those restored from the store. Commit
     * before sending them.
     */
    public List<UnsentOutput> takeOutputs() {
        List<UnsentOutput> taken = List.copyOf(outputs);
        outputs.clear();
        outputBytes = 0;
        return taken;
    }

    /**
     * Keeps only an output's JSON until it is confirmed or committed, because the decoded kanban takes up to ten times
     * as much memory.
     */
    public void keepEncoded(UnsentOutput output, byte[] body) {
        long sequence = output.sequence();
        Trail trail = output.trail();
        UnsentOutput.Way way = output.way();
        String reason = output.reason();
        written.put(
                OUTPUT + sequence,
                () -> StoredValues.output(new UnsentOutput(sequence, StoredValues.read(body), trail, way, reason)));
    }

    /** Records that RabbitMQ has confirmed an output, so that the next commit removes it. */
    public void markSent(long sequence) {
        remove(OUTPUT + sequence);
    }

    /** Returns whether there are uncommitted changes. */
    public boolean isChanged() {
        return !written.isEmpty() || !removed.isEmpty();
    }

    /** Returns the changes since the last commit, and clears them. The caller must write them to the store. */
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

    /**
     * Returns a commit without changes, to verify the stored version. The store rejects it if an earlier commit was
     * lost.
     */
    public Commit emptyCommit() {
        return new Commit(version, Map.of(), Set.of());
    }

    /**
     * Called instead of {@link #commit} in a stateless group. Drops the pending removals, because those fields were
     * never stored. The pending writes stay, so a later commit still includes the handled IDs and the unconfirmed
     * outputs.
     */
    public void skipCommit() {
        removed.clear();
    }

    /**
     * Releases the pending changes and outputs, but leaves the state readable. After an out-of-memory error, the next
     * journal needs that memory.
     */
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
