package io.aion.log;

import io.aion.threads.Monitors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the newest entries of the kanban log from one shared consumer to several {@link LogFollower}s, without
 * ever waiting for them. A follower catches up with a consumer of its own, and then {@linkplain #join joins} to get a
 * listener. The listener receives every later entry, in order and without gaps, until it is detached.
 *
 * <p>Messages with several kanban stay packed here, because unpacking would give the garbage collector thousands of
 * objects to copy.
 */
final class LogTail implements LogHandler {

    /**
     * How many entries a follower may be behind when it joins. The follower's own consumer lags by up to 400 ms, so
     * joining works at rates of up to 5,000 entries a second.
     */
    static final int MAX_RECENT_ENTRIES = 2_048;

    private static final long MAX_RECENT_BYTES = 2 << 20;

    /**
     * The backlog above which a listener is detached. At 5,000 entries a second, this lets a follower spend one second
     * on a batch.
     */
    static final int MAX_BACKLOG_ENTRIES = 5_000;
    /**
     * The size limit of a backlog. All backlogs refer to the same entry objects, so this also bounds their total
     * memory.
     */
    static final long MAX_BACKLOG_BYTES = 4 << 20;

    private final EntryQueue recent = new EntryQueue();
    private final List<TailListener> listeners = new ArrayList<>();

    /** The number of entries since a follower last tried to join. */
    private long entriesSinceJoin;

    private long bytesSinceJoin;

    @Override
    public boolean acceptsPackedBatches() {
        return true;
    }

    @Override
    public LogStart startPoint() {
        return new LogStart.Now();
    }

    @Override
    public synchronized void handle(List<LogEntry> entries) {
        listeners.removeIf(listener -> !listener.offer(entries));
        for (LogEntry entry : entries) {
            recent.add(entry);
            bytesSinceJoin += entry.body().length;
        }
        entriesSinceJoin += entries.size();
        // Keeping entries burdens the garbage collector. If no follower has tried to join for a while, keep only the
        // newest entry.
        int maxKept =
                entriesSinceJoin > MAX_BACKLOG_ENTRIES || bytesSinceJoin > MAX_BACKLOG_BYTES ? 1 : MAX_RECENT_ENTRIES;
        while (recent.entries.size() > 1 && recent.exceeds(maxKept, MAX_RECENT_BYTES)) {
            recent.remove();
        }
    }

    /** Detaches all listeners, because the next entry may follow a gap. */
    @Override
    public synchronized void onFailure() {
        listeners.forEach(TailListener::fail);
        listeners.clear();
        recent.clear();
    }

    @Override
    public void onStopped() {
        onFailure();
    }

    /**
     * Returns a listener for the entries after the position, or null if the position is not among the recent entries.
     */
    synchronized @Nullable TailListener join(LogPosition last, LogReaderSettings settings) {
        entriesSinceJoin = 0;
        bytesSinceJoin = 0;
        List<LogEntry> entriesFromLast = recent.entries.stream()
                .dropWhile(entry -> entry.offset() != last.offset())
                .toList();
        if (entriesFromLast.isEmpty()
                || !LogPosition.of(entriesFromLast.getFirst()).equals(last)) {
            return null;
        }
        TailListener listener = new TailListener(settings);
        listener.offer(entriesFromLast.subList(1, entriesFromLast.size()));
        listeners.add(listener);
        return listener;
    }

    /** The entries that wait for one follower. */
    static final class TailListener implements AutoCloseable {

        private final LogReaderSettings settings;
        private final EntryQueue backlog = new EntryQueue();
        private boolean detached;
        private boolean failed;

        private TailListener(LogReaderSettings settings) {
            this.settings = settings;
        }

        /**
         * Returns the next batch, or an empty list on timeout.
         *
         * @return null if the listener has fallen behind, so that the caller must read the stream itself
         * @throws LogUnavailableException if the shared consumer has ended
         */
        synchronized @Nullable List<LogEntry> next(Duration timeout)
                throws LogUnavailableException, InterruptedException {
            Monitors.await(this, timeout, () -> detached || !backlog.entries.isEmpty());
            if (!backlog.entries.isEmpty()) {
                // Wait for more entries as long as the follower's own consumer would. That is the longer of its linger
                // time and its socket read delay.
                boolean isLingerLonger = settings.linger().compareTo(settings.readDelay()) > 0;
                Monitors.await(
                        this,
                        isLingerLonger ? settings.linger() : settings.readDelay(),
                        () -> detached || hasFullBatch());
            }
            if (failed) {
                throw new LogUnavailableException("the RabbitMQ consumer that reads the kanban log has stopped", null);
            }
            EntryQueue batch = new EntryQueue();
            while (!backlog.entries.isEmpty() && !isFull(batch)) {
                batch.add(backlog.remove());
            }
            return detached ? null : List.copyOf(batch.entries);
        }

        /** Detaches the listener and frees its backlog. */
        @Override
        public synchronized void close() {
            detached = true;
            backlog.clear();
            notifyAll();
        }

        private synchronized void fail() {
            failed = true;
            close();
        }

        /** Adds entries. Returns false if the listener is detached. */
        private synchronized boolean offer(List<LogEntry> entries) {
            if (detached) {
                return false;
            }
            boolean wasEmpty = backlog.entries.isEmpty();
            entries.forEach(backlog::add);
            if (backlog.exceeds(MAX_BACKLOG_ENTRIES, MAX_BACKLOG_BYTES)) {
                close();
            } else if (wasEmpty || hasFullBatch()) {
                notifyAll();
            }
            return !detached;
        }

        private boolean hasFullBatch() {
            return isFull(backlog);
        }

        private boolean isFull(EntryQueue batch) {
            return batch.entries.size() >= settings.batchKanban() || batch.bytes >= settings.batchBytes();
        }
    }

    /** Entries, oldest first, and the size of their bodies. */
    private static final class EntryQueue {

        private final Deque<LogEntry> entries = new ArrayDeque<>();
        private long bytes;

        void add(LogEntry entry) {
            entries.addLast(entry);
            bytes += entry.body().length;
        }

        LogEntry remove() {
            LogEntry entry = entries.removeFirst();
            bytes -= entry.body().length;
            return entry;
        }

        void clear() {
            entries.clear();
            bytes = 0;
        }

        boolean exceeds(int maxEntries, long maxBytes) {
            return entries.size() > maxEntries || bytes > maxBytes;
        }
    }
}
