package io.aion.status.rules.journal;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.rules.ErasureFilter;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.rules.StateBudget;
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
 * the IDs of its most recent inputs. This module's README.md lists the stored fields.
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
    public static final String VERSION_FIELD = "version";

    /**
     * How often the clock is committed while the rule only waits for a timer. After a crash, the clock resumes at its
     * last committed time.
     */
    private static final long CLOCK_COMMIT_INTERVAL_MILLIS = 10_000;

    /**
     * The total size of the waiting outputs at which a commit is due. The limit is needed because a commit holds
     * several copies of the outputs in memory.
     */
    private static final long LARGE_OUTPUTS_BYTES = 256 << 10;

    private static final String KIND_FIELD = "kind";
    private static final String FORM_FIELD = "form";
    private static final String NOW_FIELD = "now";
    private static final String SEED_FIELD = "seed";
    private static final String NAME_FIELD = "name";
    private static final String HANDLED_COUNT_FIELD = "handled";
    private static final String OUTPUT_COUNT_FIELD = "outputs";
    private static final String ENTRY_PREFIX = "entry:";
    private static final String HANDLED_PREFIX = "handled:";
    private static final String OUTPUT_PREFIX = "output:";

    final Rule rule;
    final RuleState state = new RuleState();
    /** A unique, stored value from which the IDs of new flows are derived. */
    final String seed;
    /** The name from which output IDs are derived. */
    String nameForIds;

    private final String storedName;
    private final HandledIds handledIds = new HandledIds();
    private final List<UnsentOutput> waitingOutputs = new ArrayList<>();
    private final boolean needsStore;
    /** Readers take turns, so that many of them use no more than one core. */
    private final Object readerLock = new Object();

    private long version;
    private long now;
    private long committedNow;

    private long lastOutputSequence;
    private long outputBytes;

    /** The fields of the next commit. They are encoded lazily, because many kanban may change the same entry. */
    private final Map<String, Supplier<String>> pendingWrites = new HashMap<>();

    private final Set<String> pendingRemovals = new HashSet<>();

    /**
     * Restores a journal from its stored fields. State that belongs to another kind of rule is discarded.
     *
     * @param wallClockMillis the initial time of the rule's clock, if none is stored
     * @param newSeed a unique seed for flow IDs, if none is stored
     */
    public RuleJournal(RuleDefinition definition, Map<String, String> stored, long wallClockMillis, String newSeed) {
        rule = definition.createRule();
        boolean canReuseState = definition.kind().equals(stored.get(KIND_FIELD)) && rule.keepsState();
        seed = stored.getOrDefault(SEED_FIELD, newSeed);
        nameForIds = definition.instance().service();
        // Keep the stored name only if it is a former name of this rule. Otherwise another microservice may now have
        // that name, and both would derive the same IDs.
        storedName = stored.get(NAME_FIELD) instanceof String formerName
                        && definition.formerNames().contains(formerName)
                ? formerName
                : nameForIds;
        version = longField(stored, VERSION_FIELD);
        now = canReuseState ? longField(stored, NOW_FIELD) : wallClockMillis;
        handledIds.filledSlotCount = longField(stored, HANDLED_COUNT_FIELD);
        lastOutputSequence = longField(stored, OUTPUT_COUNT_FIELD);
        stored.forEach((field, value) -> {
            if (field.startsWith(HANDLED_PREFIX)) {
                handledIds.restore(Long.parseLong(field.substring(HANDLED_PREFIX.length())), value);

            } else if (field.startsWith(OUTPUT_PREFIX)) {
                long sequence = Long.parseLong(field.substring(OUTPUT_PREFIX.length()));
                waitingOutputs.add(JournalCodec.decodeOutput(sequence, value, definition.instance()));
            } else if (field.startsWith(ENTRY_PREFIX) && canReuseState) {
                Map.Entry<String, StateEntry> entry = JournalCodec.decodeEntry(value);
                state.put(entry.getKey(), entry.getValue());
            } else if (field.startsWith(ENTRY_PREFIX)) {
                pendingRemovals.add(field);
            }
        });
        waitingOutputs.sort(Comparator.comparingLong(UnsentOutput::sequence));
        needsStore = rule.keepsState() || !waitingOutputs.isEmpty() || !pendingRemovals.isEmpty();
        // RuleStore compares the kind and the form at the next start, to tell whether the stored entries still fit the
        // rule. The kind is the type of rule, such as alarm. The form names the field by which the rule keys the values
        // that it remembers, such as "by line".
        pendingWrites.put(KIND_FIELD, definition::kind);
        pendingWrites.put(FORM_FIELD, definition::form);
        pendingWrites.put(SEED_FIELD, () -> seed);
    }

    /**
     * Erases personal data from the stored fields of an instance that is not running. Returns the changes as a commit,
     * without writing them.
     */
    public static JournalCommit erasureCommit(Map<String, String> stored, ErasureFilter erasure) {
        RuleState state = new RuleState();
        Set<String> removed = new HashSet<>();
        stored.forEach((field, value) -> {
            if (field.startsWith(ENTRY_PREFIX)) {
                Map.Entry<String, StateEntry> entry = JournalCodec.decodeEntry(value);
                state.put(entry.getKey(), entry.getValue());
            } else if (field.startsWith(OUTPUT_PREFIX)) {
                // Only the content matters here, so the sequence and the instance are dummies.
                UnsentOutput output = JournalCodec.decodeOutput(0, value, new Instance("", 0));
                if (erasure.matches(
                        output.kanban().metadata(),
                        KanbanId.timestampMillis(output.trail().flow()).orElse(0))) {
                    removed.add(field);
                }
            }
        });
        Map<String, String> written = new HashMap<>();
        if (stored.get(KIND_FIELD) instanceof String kind) {
            Step step = Rule.eraseStateOfRemoved(kind, state, erasure);
            step.removed().forEach(name -> removed.add(ENTRY_PREFIX + name));
            step.written()
                    .forEach((name, entry) -> written.put(ENTRY_PREFIX + name, JournalCodec.encodeEntry(name, entry)));
        }
        return new JournalCommit(longField(stored, VERSION_FIELD), written, removed);
    }

    /**
     * Returns whether the rule is stateful, or the store held unsent outputs or obsolete state entries when this
     * journal was loaded.
     */
    public boolean needsStore() {
        return needsStore;
    }

    /**
     * Keeps deriving IDs from the stored name, so that a kanban redelivered after a rename yields the same IDs. Call
     * this before the first kanban; the next commit stores the name.
     */
    public void keepStoredName() {
        nameForIds = storedName;
        pendingWrites.put(NAME_FIELD, () -> nameForIds);
    }

    /** Puts the state under the budget that all rules share. */
    public void join(StateBudget budget, Instance instance) {
        budget.add(instance, rule, state);
    }

    /**
     * Applies a function to a {@linkplain RuleState#copyEntries copy of the entries}. The rule goes on meanwhile, because
     * screens that list thousands of alarms would otherwise leave it no time. Thread-safe.
     */
    public <T> T readCopy(BiFunction<Rule, RuleState, T> reader) {
        synchronized (readerLock) {
            return reader.apply(rule, read((_, current) -> current.copyEntries()));
        }
    }

    /** Applies a function to the state, which the function must not retain or modify. Blocks the rule meanwhile. */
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
    public void advanceClock(long millis) {
        now += millis;
        if (now - committedNow >= CLOCK_COMMIT_INTERVAL_MILLIS && state.nextDueTime() != StateEntry.NEVER) {
            pendingWrites.put(NOW_FIELD, () -> Long.toString(now));
        }
    }

    /** Sets the rule's clock. */
    public void setNow(long time) {
        now = time;
    }

    /** Returns when the rule's next timer is due, or {@link StateEntry#NEVER} if it has none. */
    public long nextTimerAt() {
        return state.nextDueTime();
    }

    /** Applies a step's changes to the state. */
    public synchronized void apply(Step step) {
        state.apply(step);
        step.removed().forEach(name -> removeField(ENTRY_PREFIX + name));
        step.written().forEach((name, entry) -> {
            pendingRemovals.remove(ENTRY_PREFIX + name);
            pendingWrites.put(ENTRY_PREFIX + name, () -> JournalCodec.encodeEntry(name, entry));
        });
    }

    /** Returns whether the rule has recently handled this kanban from its queue. */
    public boolean wasHandled(String id) {
        return handledIds.contains(id);
    }

    /**
     * Records the ID of a handled input, so that {@link #wasHandled} recognizes a redelivery.
     *
     * @param isBatched whether the input arrived in a message that holds several kanban
     */
    void markHandled(String id, boolean isBatched) {
        long slot = handledIds.add(id, isBatched);
        pendingWrites.put(HANDLED_PREFIX + slot, () -> handledIds.serialize(slot));
        pendingWrites.put(HANDLED_COUNT_FIELD, () -> Long.toString(handledIds.filledSlotCount));
    }

    /** Forgets a kanban that a stateless group dead-lettered after handling it, so that an operator can resend it. */
    public void unmarkHandled(String id) {
        handledIds.remove(id);
    }

    /** Adds an output, which the next commit stores and {@link #takeOutputs} returns. */
    void addOutput(
            Kanban kanban, Trail trail, UnsentOutput.OutputDestination destination, Rejection rejection, int bytes) {
        outputBytes += bytes;
        UnsentOutput unsent = new UnsentOutput(++lastOutputSequence, kanban, trail, destination, rejection);
        waitingOutputs.add(unsent);
        pendingWrites.put(OUTPUT_PREFIX + lastOutputSequence, () -> JournalCodec.encodeOutput(unsent));
        pendingWrites.put(OUTPUT_COUNT_FIELD, () -> Long.toString(lastOutputSequence));
    }

    /** Returns the number of outputs waiting for {@link #takeOutputs}. */
    public int waitingOutputCount() {
        return waitingOutputs.size();
    }

    /** Returns the IDs of the waiting outputs that go to next services. */
    public List<String> waitingOutputIds() {
        return waitingOutputs.stream()
                .filter(output -> output.destination() == UnsentOutput.OutputDestination.NEXT)
                .map(output -> output.trail().id())
                .toList();
    }

    /** Returns whether the waiting outputs are so large that they should be sent before the rule produces more. */
    public boolean hasLargeOutputs() {
        return outputBytes >= LARGE_OUTPUTS_BYTES;
    }

    /**
     * Removes and returns the outputs to send, in order. The first call includes those restored from the store. Commit
     * before sending them.
     */
    public List<UnsentOutput> takeOutputs() {
        List<UnsentOutput> outputs = List.copyOf(waitingOutputs);
        waitingOutputs.clear();
        outputBytes = 0;
        return outputs;
    }

    /**
     * Keeps only an output's JSON until it is confirmed or committed, because the decoded kanban takes up to ten times
     * as much memory.
     */
    public void keepEncoded(UnsentOutput output, byte[] body) {
        long sequence = output.sequence();
        Trail trail = output.trail();
        UnsentOutput.OutputDestination destination = output.destination();
        Rejection rejection = output.rejection();
        pendingWrites.put(
                OUTPUT_PREFIX + sequence,
                () -> JournalCodec.encodeOutput(
                        new UnsentOutput(sequence, JournalCodec.fromJson(body), trail, destination, rejection)));
    }

    /** Records that RabbitMQ has confirmed an output, so that the next commit removes it. */
    public void markConfirmed(long sequence) {
        removeField(OUTPUT_PREFIX + sequence);
    }

    /** Returns whether there are uncommitted changes. */
    public boolean hasChanges() {
        return !pendingWrites.isEmpty() || !pendingRemovals.isEmpty();
    }

    /** Returns the changes since the last commit, and clears them. The caller must write them to the store. */
    public JournalCommit takeCommit() {
        Map<String, String> fields = new HashMap<>();
        pendingWrites.forEach((field, value) -> fields.put(field, value.get()));
        fields.put(NOW_FIELD, Long.toString(now));
        fields.put(VERSION_FIELD, Long.toString(version + 1));
        JournalCommit commit = new JournalCommit(version++, fields, Set.copyOf(pendingRemovals));
        committedNow = now;
        pendingWrites.clear();
        pendingRemovals.clear();
        return commit;
    }

    /**
     * Returns a commit without changes, to verify the stored version. The store rejects it if an earlier commit was
     * lost.
     */
    public JournalCommit emptyCommit() {
        return new JournalCommit(version, Map.of(), Set.of());
    }

    /**
     * Called instead of {@link #takeCommit} in a stateless group. Drops the pending removals, because those fields were
     * never stored. The pending writes stay, so a later commit still includes the handled IDs and the unconfirmed
     * outputs.
     */
    public void skipCommit() {
        pendingRemovals.clear();
    }

    /**
     * Releases the pending changes and outputs, but leaves the state readable. After an out-of-memory error, the next
     * journal needs that memory.
     */
    public void discardChanges() {
        waitingOutputs.clear();
        pendingWrites.clear();
    }

    private void removeField(String field) {
        pendingWrites.remove(field);
        pendingRemovals.add(field);
    }

    private static long longField(Map<String, String> stored, String field) {
        return Long.parseLong(stored.getOrDefault(field, "0"));
    }
}
