package io.aion.log;

import io.aion.threads.Monitors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies the entries of one consumer to several listeners, and never waits for any of them. A listener gets every entry after its
 * position, in order, until it is detached. It never gets an entry after a gap.
 *
 * <p>A batch waits here as one entry. Its kanban would be thousands of objects, which the garbage collector would have to copy.
 */
final class LogTail implements LogHandler {

    /** A follower can join if it is at most so far behind. Its own consumer lags by up to 400 ms, so this allows 5,000 a second. */
    static final int RECENT_ENTRIES = 2_048;

    private static final long RECENT_BYTES = 2 << 20;

    /** A listener that has more waiting is detached. At 5,000 a second, it may take a second for one batch. */
    static final int BACKLOG_ENTRIES = 5_000;
    /** Listeners share the entries, so this is also the limit for all of them together. */
    static final long BACKLOG_BYTES = 4 << 20;

    private final EntryQueue recent = new EntryQueue();
    private final List<TailListener> listeners = new ArrayList<>();

    /** Entries since a follower last tried to join. */
    private long sinceJoin;

    private long bytesSinceJoin;

    @Override
    public boolean takesBatchesWhole() {
        return true;
    }

    @Override
    public Start start() {
        return new Start.Now();
    }

    @Override
    public synchronized void handle(List<LogEntry> entries) {
        listeners.removeIf(listener -> !listener.offer(entries));
        for (LogEntry entry : entries) {
            recent.add(entry);
            bytesSinceJoin += entry.body().length;
        }
        sinceJoin += entries.size();
        // The garbage collector copies each entry that is kept. A follower that is behind tries after each batch.
        int kept = sinceJoin > BACKLOG_ENTRIES || bytesSinceJoin > BACKLOG_BYTES ? 1 : RECENT_ENTRIES;
        while (recent.entries.size() > 1 && recent.exceeds(kept, RECENT_BYTES)) {
            recent.remove();
        }
    }

    /** The consumer has ended, so the next entry may not follow the last one. Detaches all listeners. */
    @Override
    public synchronized void interrupted() {
        listeners.forEach(TailListener::fail);
        listeners.clear();
        recent.clear();
    }

    @Override
    public void stopped() {
        interrupted();
    }

    /** A listener for all entries after this one. Null if that is not a recent entry of this stream. */
    synchronized @Nullable TailListener join(Position last, LogReaderSettings settings) {
        sinceJoin = 0;
        bytesSinceJoin = 0;
        List<LogEntry> from = recent.entries.stream()
                .dropWhile(entry -> entry.offset() != last.offset())
                .toList();
        if (from.isEmpty() || !Position.of(from.getFirst()).equals(last)) {
            return null;
        }
        TailListener listener = new TailListener(settings);
        listener.offer(from.subList(1, from.size()));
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
         * The next batch; empty if nothing came within the wait.
         *
         * @return null if it has fallen behind: the caller must read the stream itself
         * @throws LogUnavailable if the consumer has ended
         */
        synchronized @Nullable List<LogEntry> next(Duration wait) throws LogUnavailable, InterruptedException {
            Monitors.await(this, wait, () -> detached || !backlog.entries.isEmpty());
            if (!backlog.entries.isEmpty()) {
                // The follower wakes no more often than with a consumer of its own.
                boolean lingersLonger = settings.linger().compareTo(settings.gather()) > 0;
                Monitors.await(
                        this, lingersLonger ? settings.linger() : settings.gather(), () -> detached || hasFullBatch());
            }
            if (failed) {
                throw new LogUnavailable("the shared consumer of the log was interrupted", null);
            }
            EntryQueue batch = new EntryQueue();
            while (!backlog.entries.isEmpty() && !isFull(batch)) {
                batch.add(backlog.remove());
            }
            return detached ? null : List.copyOf(batch.entries);
        }

        /** Detaches it, and frees its backlog. */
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

        /** Returns false if it is detached. */
        private synchronized boolean offer(List<LogEntry> entries) {
            if (detached) {
                return false;
            }
            boolean wasEmpty = backlog.entries.isEmpty();
            entries.forEach(backlog::add);
            if (backlog.exceeds(BACKLOG_ENTRIES, BACKLOG_BYTES)) {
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
