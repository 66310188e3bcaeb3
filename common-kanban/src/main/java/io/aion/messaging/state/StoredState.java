package io.aion.messaging.state;

import io.aion.kanban.KanbanId;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.state.JournalRecord.Unsent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of a microservice instance that survives a restart: the handler's named values (entries), its timers, the
 * IDs of handled kanban, and unconfirmed outputs. It is rebuilt by applying all journal records.
 *
 * <p>Any thread may call {@link #sent}, but only the handler's thread may call the other methods.
 */
public final class StoredState {

    private static final Logger LOG = LoggerFactory.getLogger(StoredState.class);

    /** The maximum number of entries, and also of timers. */
    private static final int MAX_NAMES = 10_000;
    /** The maximum total size of the values as JSON. */
    private static final int MAX_BYTES = 16 << 20;
    /**
     * The number of handled IDs to keep. It equals the largest prefetch, which bounds the redeliveries after a crash.
     */
    private static final int MAX_HANDLED_IDS = 2_000;

    /**
     * A scheduled call of the handler.
     *
     * @param time the due time in epoch milliseconds
     * @param id the ID of the call, a UUIDv7 with that time
     */
    public record Timer(long time, String name, String id) {}

    private final @Nullable Journal journal;
    private final Map<String, String> entries = new HashMap<>();
    private final Map<String, Timer> timers = new HashMap<>();
    private final NavigableSet<Timer> byTime =
            new TreeSet<>(Comparator.comparingLong(Timer::time).thenComparing(Timer::name));
    private final Set<String> handled = new LinkedHashSet<>();
    private final Map<String, Unsent> unsent = new LinkedHashMap<>();
    private long bytes;

    /**
     * Loads the state.
     *
     * @param journal null to keep the state only in memory
     */
    public StoredState(@Nullable Journal journal) {
        this.journal = journal;
        if (journal != null) {
            journal.read(this::apply);
        }
    }

    /** Returns a read-only view of the values as JSON. */
    public Map<String, String> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /** Returns whether the changes of this kanban are already committed. */
    public boolean knows(String id) {
        return !handled.isEmpty() && handled.contains(id);
    }

    /** Returns whether any timer is set. */
    public boolean hasTimers() {
        return !timers.isEmpty();
    }

    /** Returns the earliest timer, if it is due by the given epoch milliseconds. */
    public Optional<Timer> due(long until) {
        return hasTimers() && byTime.first().time() <= until ? Optional.of(byTime.first()) : Optional.empty();
    }

    /** Returns the outputs that RabbitMQ has not confirmed, oldest first. */
    public synchronized List<Unsent> unsent() {
        return List.copyOf(unsent.values());
    }

    /**
     * Commits a record atomically.
     *
     * @throws KanbanRefused if the state would exceed a limit
     */
    public synchronized void commit(JournalRecord record) throws IOException {
        checkCount("entries", entries, record.state());
        checkCount("timers", timers, record.timers());
        if (bytes + growth(record.state()) > MAX_BYTES) {
            throw new KanbanRefused("the state would have more than " + MAX_BYTES + " bytes; keep large data in files");
        }
        if (journal != null) {
            journal.append(record);
        }
        apply(record);
        if (journal != null) {
            journal.compact(this::records);
        }
    }

    /** Records that a kanban's outputs need not be resent after a restart. */
    public synchronized void sent(String id) {
        if (unsent.containsKey(id)) {
            commitQuietly(new JournalRecord(Map.of(), Map.of(), "", null, id));
        }
    }

    /** Removes a timer whose call has failed, unless a newer timer with that name has replaced it. */
    public synchronized void dropTimer(String name, String id) {
        Timer timer = timers.get(name);
        if (timer != null && timer.id().equals(id)) {
            Map<String, @Nullable String> removed = new HashMap<>();
            removed.put(name, null);
            commitQuietly(JournalRecord.of(Map.of(), removed));
        }
    }

    /** Applies a record even if the journal can't be written, and only logs that failure. */
    private void commitQuietly(JournalRecord record) {
        apply(record);
        try {
            if (journal != null) {
                journal.append(record);
            }
        } catch (IOException e) {
            LOG.warn("the next process may repeat a step, because the state can't be written: {}", e.toString());
        }
    }

    private void apply(JournalRecord record) {
        bytes += growth(record.state());
        // A null value removes the entry.
        record.state().forEach((name, value) -> entries.compute(name, (key, before) -> value));
        record.timers().forEach(this::setTimer);
        if (!record.handled().isEmpty() && handled.add(record.handled()) && handled.size() > MAX_HANDLED_IDS) {
            handled.remove(handled.iterator().next());
        }
        Unsent outputs = record.unsent();
        if (outputs != null) {
            unsent.put(outputs.id(), outputs);
        }
        unsent.remove(record.sent());
    }

    private void setTimer(String name, @Nullable String id) {
        Timer before = timers.remove(name);
        if (before != null) {
            byTime.remove(before);
        }
        if (id != null) {
            Timer timer = new Timer(KanbanId.time(id).orElse(0), name, id);
            timers.put(name, timer);
            byTime.add(timer);
        }
    }

    private long growth(Map<String, @Nullable String> changes) {
        return changes.entrySet().stream()
                .mapToLong(change -> size(change.getValue()) - size(entries.get(change.getKey())))
                .sum();
    }

    /** Returns records that reproduce the current state, for compacting the journal. */
    private List<JournalRecord> records() {
        Map<String, @Nullable String> ids = new HashMap<>();
        timers.forEach((name, timer) -> ids.put(name, timer.id()));
        JournalRecord empty = JournalRecord.of(Map.of(), Map.of());
        List<JournalRecord> all = new ArrayList<>();
        // Write one line per entry, so that a large state is not held in memory twice.
        entries.forEach((name, value) -> all.add(JournalRecord.of(Map.of(name, value), Map.of())));
        all.add(JournalRecord.of(Map.of(), ids));
        handled.forEach(id -> all.add(empty.with(id, null)));
        unsent.values().forEach(outputs -> all.add(empty.with("", outputs)));
        return all;
    }

    private static long size(@Nullable String text) {
        return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Throws {@link KanbanRefused} if the changes would leave too many entries or timers. */
    private static void checkCount(String what, Map<String, ?> all, Map<String, @Nullable String> changes) {
        int added = changes.entrySet().stream()
                .mapToInt(change -> (change.getValue() == null ? 0 : 1) - (all.containsKey(change.getKey()) ? 1 : 0))
                .sum();
        if (all.size() + added > MAX_NAMES) {
            throw new KanbanRefused("the state would have more than " + MAX_NAMES + " " + what
                    + "; delete those that are no longer needed");
        }
    }
}
