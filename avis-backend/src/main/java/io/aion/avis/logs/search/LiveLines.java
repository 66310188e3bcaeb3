package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.LineListener;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.threads.Monitors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Distributes new log lines to live subscribers. */
public final class LiveLines implements LineListener {

    /** The buffer size per subscriber. It covers a stall of 2 s at 1,000 lines per second. */
    static final int MAX_LINES = 2_000;

    private final List<Watcher> watchers = new CopyOnWriteArrayList<>();

    /** Subscribes to the lines that match a query. The caller must close the result. */
    Watcher watch(LogQuery query) {
        Watcher watcher = new Watcher(query.new Match());
        watchers.add(watcher);
        return watcher;
    }

    @Override
    public void accept(List<StoredLine> lines) {
        watchers.forEach(watcher -> watcher.add(lines));
    }

    /** Buffers the lines for one subscriber. When the buffer is full, the oldest lines are dropped and counted. */
    final class Watcher implements AutoCloseable {
        private final LogQuery.Match match;
        private final Deque<StoredLine> buffer = new ArrayDeque<>();
        private long dropped;

        Watcher(LogQuery.Match match) {
            this.match = match;
        }

        private synchronized void add(List<StoredLine> lines) {
            for (StoredLine line : lines) {
                if (match.matches(line.line())) {
                    buffer.add(line);
                }
            }
            for (; buffer.size() > MAX_LINES; dropped++) {
                buffer.remove();
            }
            if (!buffer.isEmpty()) {
                notifyAll();
            }
        }

        /** Returns the lines since the previous call. If there are none, waits up to {@code millis} for some. */
        LineView.News next(long millis) throws InterruptedException {
            List<StoredLine> lines;
            long missed;
            synchronized (this) {
                Monitors.await(this, Duration.ofMillis(millis), () -> !buffer.isEmpty());
                lines = new ArrayList<>(buffer);
                missed = dropped;
                buffer.clear();
                dropped = 0;
            }
            // Convert outside the lock, so that writers are not blocked.
            return new LineView.News(LineView.of(lines), missed);
        }

        @Override
        public void close() {
            watchers.remove(this);
        }
    }
}
