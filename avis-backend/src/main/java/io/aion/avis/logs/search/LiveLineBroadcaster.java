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
public final class LiveLineBroadcaster implements LineListener {

    /** The buffer size per subscriber. It covers a stall of 2 s at 1,000 lines per second. */
    static final int MAX_BUFFERED_LINES = 2_000;

    private final List<LineSubscription> subscriptions = new CopyOnWriteArrayList<>();

    /** Subscribes to the lines that match a query. The caller must close the result. */
    LineSubscription subscribe(LogQuery query) {
        LineSubscription subscription = new LineSubscription(query.new LineMatcher());
        subscriptions.add(subscription);
        return subscription;
    }

    @Override
    public void accept(List<StoredLine> lines) {
        subscriptions.forEach(subscription -> subscription.add(lines));
    }

    /** Buffers the lines for one subscriber. When the buffer is full, the oldest lines are dropped and counted. */
    final class LineSubscription implements AutoCloseable {
        private final LogQuery.LineMatcher matcher;
        private final Deque<StoredLine> buffer = new ArrayDeque<>();
        private long droppedCount;

        LineSubscription(LogQuery.LineMatcher matcher) {
            this.matcher = matcher;
        }

        private synchronized void add(List<StoredLine> lines) {
            for (StoredLine line : lines) {
                if (matcher.matches(line.line())) {
                    buffer.add(line);
                }
            }
            for (; buffer.size() > MAX_BUFFERED_LINES; droppedCount++) {
                buffer.remove();
            }
            if (!buffer.isEmpty()) {
                notifyAll();
            }
        }

        /** Returns the lines since the previous call. If there are none, waits up to {@code timeoutMillis} for some. */
        LineView.LineBatch poll(long timeoutMillis) throws InterruptedException {
            List<StoredLine> lines;
            long skippedCount;
            synchronized (this) {
                Monitors.await(this, Duration.ofMillis(timeoutMillis), () -> !buffer.isEmpty());
                lines = new ArrayList<>(buffer);
                skippedCount = droppedCount;
                buffer.clear();
                droppedCount = 0;
            }
            // Convert outside the lock, so that writers are not blocked.
            return new LineView.LineBatch(LineView.of(lines), skippedCount);
        }

        @Override
        public void close() {
            subscriptions.remove(this);
        }
    }
}
