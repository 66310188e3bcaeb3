package io.aion.messaging.state;

import io.aion.kanban.KanbanId;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.state.JournalRecord.UnsentOutputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of a microservice instance that survives a restart: the handler's named values (entries), its timers, the
 * IDs of handled kanban, and unconfirmed outputs. It is rebuilt by applying all journal records.
 *
 * <p>Any thread may call {@link #markSent}, but only the handler's thread may call the other methods.
 */
public final class StoredState {

    private static final Logger LOG = LoggerFactory.getLogger(StoredState.class);

    /** The maximum number of entries, and also of timers. */
    private static final int MAX_ENTRIES = 10_000;
    /** The maximum total size of the values as JSON. */
    private static final int MAX_TOTAL_BYTES = 16 << 20;
    /**
     * The number of handled IDs to keep. It equals the largest prefetch, which bounds the redeliveries after a crash.
     */
    private static final int MAX_HANDLED_IDS = 2_000;

    /**
     * A scheduled call of the handler.
     *
     * @param dueTimeMillis the due time in epoch milliseconds
     * @param id the ID of the call, a UUIDv7 with that time
     */
    public record StoredTimer(long dueTimeMillis, String name, String id) {}

    private final @Nullable StateJournal journal;
    private final Map<String, String> entries = new HashMap<>();
    private final Map<String, StoredTimer> timers = new HashMap<>();
    private final NavigableSet<StoredTimer> timersByDueTime =
            new TreeSet<>(Comparator.comparingLong(StoredTimer::dueTimeMillis).thenComparing(StoredTimer::name));
    private final Set<String> handledIds = new LinkedHashSet<>();
    private final Map<String, UnsentOutputs> unsentByInputId = new LinkedHashMap<>();
    private long totalBytes;

    /**
     * Loads the state.
     *
     * @param journal null to keep the state only in memory
     */
    public StoredState(@Nullable StateJournal journal) {
        this.journal = journal;
        if (journal != null) {
            journal.replay(this::apply);
        }
    }

    /**
     * Reads the state in a folder without changing any file, so that its program may be running.
     *
     * @throws java.nio.file.NoSuchFileException if the folder has no state
     */
    public static StoredState peek(Path folder) throws IOException {
        StoredState state = new StoredState(null);
        // This charset keeps each byte. The last line may be incomplete.
        try (Stream<String> lines = Files.lines(folder.resolve("journal"), StandardCharsets.ISO_8859_1)) {
            lines.map(line -> JournalRecord.read(line.getBytes(StandardCharsets.ISO_8859_1)))
                    .takeWhile(Optional::isPresent)
                    .forEach(record -> state.apply(record.orElseThrow()));
        }
        return state;
    }

    /**
     * Removes an entry from the state in a folder. Its program must not be running.
     *
     * @return the entry's value as JSON; empty if there was no such entry
     */
    public static String remove(Path folder, String name) throws IOException {
        StateJournal file = new StateJournal(folder);
        String value = new StoredState(file).entries.getOrDefault(name, "");
        file.append(JournalRecord.of(deletion(name), Map.of()));
        file.sync();
        return value;
    }

    /** Returns the timers, the earliest first. */
    public List<StoredTimer> timers() {
        return List.copyOf(timersByDueTime);
    }

    /** Returns a read-only view of the values as JSON. */
    public Map<String, String> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /** Returns whether the changes of this kanban are already committed. */
    public boolean wasHandled(String id) {
        return !handledIds.isEmpty() && handledIds.contains(id);
    }

    /** Returns whether any timer is set. */
    public boolean hasTimers() {
        return !timers.isEmpty();
    }

    /** Returns the earliest timer, if that timer is due by {@code untilMillis}, in epoch milliseconds. */
    public Optional<StoredTimer> nextDueTimer(long untilMillis) {
        return hasTimers() && timersByDueTime.first().dueTimeMillis() <= untilMillis
                ? Optional.of(timersByDueTime.first())
                : Optional.empty();
    }

    /** Returns the outputs that RabbitMQ has not confirmed, oldest first. */
    public synchronized List<UnsentOutputs> unsent() {
        return List.copyOf(unsentByInputId.values());
    }

    /**
     * Commits a record atomically.
     *
     * @throws KanbanRefused if the state would exceed a limit
     */
    public synchronized void commit(JournalRecord record) throws IOException {
        checkCount("entries", entries, record.state());
        checkCount("timers", timers, record.timers());
        if (totalBytes + growthInBytes(record.state()) > MAX_TOTAL_BYTES) {
            throw new KanbanRefused("the microservice's stored state would have more than " + MAX_TOTAL_BYTES
                    + " bytes; keep large data in files");
        }
        if (journal != null) {
            journal.append(record);
        }
        apply(record);
        if (journal != null) {
            journal.compactIfDue(this::snapshotRecords);
        }
    }

    /** Records that a kanban's outputs need not be resent after a restart. */
    public synchronized void markSent(String id) {
        if (unsentByInputId.containsKey(id)) {
            commitQuietly(new JournalRecord(Map.of(), Map.of(), "", null, id));
        }
    }

    /** Removes a timer whose call has failed, unless a newer timer with that name has replaced it. */
    public synchronized void dropTimer(String name, String id) {
        StoredTimer timer = timers.get(name);
        if (timer != null && timer.id().equals(id)) {
            commitQuietly(JournalRecord.of(Map.of(), deletion(name)));
        }
    }

    private static Map<String, @Nullable String> deletion(String name) {
        Map<String, @Nullable String> changes = new HashMap<>();
        changes.put(name, null);
        return changes;
    }

    /** Applies a record even if the journal can't be written, and only logs that failure. */
    private void commitQuietly(JournalRecord record) {
        apply(record);
        try {
            if (journal != null) {
                journal.append(record);
            }
        } catch (IOException e) {
            LOG.warn(
                    "could not write the state to disk, so the microservice may repeat some work after a restart: {}",
                    e.toString());
        }
    }

    private void apply(JournalRecord record) {
        totalBytes += growthInBytes(record.state());
        // A null value removes the entry.
        record.state().forEach((name, value) -> entries.compute(name, (key, oldValue) -> value));
        record.timers().forEach(this::setTimer);
        if (!record.handled().isEmpty() && handledIds.add(record.handled()) && handledIds.size() > MAX_HANDLED_IDS) {
            handledIds.remove(handledIds.iterator().next());
        }
        UnsentOutputs outputs = record.unsent();
        if (outputs != null) {
            unsentByInputId.put(outputs.id(), outputs);
        }
        unsentByInputId.remove(record.sent());
    }

    private void setTimer(String name, @Nullable String id) {
        StoredTimer oldTimer = timers.remove(name);
        if (oldTimer != null) {
            timersByDueTime.remove(oldTimer);
        }
        if (id != null) {
            StoredTimer timer = new StoredTimer(KanbanId.timestampMillis(id).orElse(0), name, id);
            timers.put(name, timer);
            timersByDueTime.add(timer);
        }
    }

    private long growthInBytes(Map<String, @Nullable String> changes) {
        return changes.entrySet().stream()
                .mapToLong(change -> utf8Size(change.getValue()) - utf8Size(entries.get(change.getKey())))
                .sum();
    }

    /** Returns records that reproduce the current state, for compacting the journal. */
    private List<JournalRecord> snapshotRecords() {
        Map<String, @Nullable String> timerIds = new HashMap<>();
        timers.forEach((name, timer) -> timerIds.put(name, timer.id()));
        JournalRecord empty = JournalRecord.of(Map.of(), Map.of());
        List<JournalRecord> records = new ArrayList<>();
        // Write one line per entry, so that a large state is not held in memory twice.
        entries.forEach((name, value) -> records.add(JournalRecord.of(Map.of(name, value), Map.of())));
        records.add(JournalRecord.of(Map.of(), timerIds));
        handledIds.forEach(id -> records.add(empty.withHandled(id, null)));
        unsentByInputId.values().forEach(outputs -> records.add(empty.withHandled("", outputs)));
        return records;
    }

    private static long utf8Size(@Nullable String text) {
        return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Throws {@link KanbanRefused} if the changes would leave too many entries or timers. */
    private static void checkCount(String subject, Map<String, ?> existing, Map<String, @Nullable String> changes) {
        int netAdded = changes.entrySet().stream()
                .mapToInt(
                        change -> (change.getValue() == null ? 0 : 1) - (existing.containsKey(change.getKey()) ? 1 : 0))
                .sum();
        if (existing.size() + netAdded > MAX_ENTRIES) {
            throw new KanbanRefused("the microservice's stored state would have more than " + MAX_ENTRIES + " "
                    + subject + "; delete those that are no longer needed");
        }
    }
}
