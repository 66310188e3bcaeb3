package io.aion.replicator;

import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogPosition;
import io.aion.log.LogReader;
import io.aion.log.LogStart;
import io.aion.log.LogState;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.Micros;
import io.aion.replicator.query.LogLag;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;
import org.springframework.dao.DataAccessException;

/**
 * Copies the kanban log from RabbitMQ's stream to the store. The store buffers the kanban in memory, and is flushed
 * after about 10 s or when its buffer is full. After any failure, reading resumes from the stored position, and
 * duplicates are dropped by ID.
 */
public final class Replicator implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Replicator.class);

    /**
     * How long kanban are buffered in memory before a flush. RabbitMQ does not sync its stream, so a power cut can lose
     * this buffer and the batch being read: up to 10 s in total.
     */
    private static final Duration FLUSH_DELAY = Duration.ofMillis(9_500);

    private final String streamName;
    private final KanbanStore store;
    private final ReplicatorMetrics metrics;
    private final Consumer<List<LogEntry>> onStored;
    private final Clock clock;
    private final LogFollower follower;
    /** The time up to which the store has the log, from which the lag is computed. */
    private final StoreWatermark watermark;
    /** When the next flush is due, by {@link System#nanoTime}; null if nothing has been read since the last flush. */
    private @Nullable Long flushDueNanos;

    /**
     * Creates the replicator.
     *
     * @param reader the reader of the stream, which is closed with the replicator
     * @param onStored called with each batch once it is searchable; it must not block
     */
    public Replicator(
            String streamName,
            LogReader reader,
            KanbanStore store,
            ReplicatorMetrics metrics,
            Consumer<List<LogEntry>> onStored,
            Clock clock) {
        this.onStored = onStored;
        this.streamName = streamName;
        this.store = store;
        this.metrics = metrics;
        this.clock = clock;
        this.watermark = new StoreWatermark(Micros.now(clock));
        metrics.setLagSource(() -> Math.max(0, Micros.now(clock) - watermark.get()) / 1e6);
        this.follower = new LogFollower(reader, new StoreHandler(), clock);
    }

    public void start() {
        follower.start();
    }

    public LogState state() {
        return follower.state();
    }

    /** Returns how far the store lags behind the stream. */
    public LogLag lag() {
        String error = state() instanceof LogState.Waiting waiting ? waiting.reason() : "";
        return LogLag.of(Micros.toInstant(watermark.get()), clock.instant(), error);
    }

    /** Writes batches to the store. After a failure, the stream is read again from the stored position. */
    private final class StoreHandler implements LogHandler {

        @Override
        public LogStart startPoint() throws IOException {
            try {
                store.prepare();
                flush();
                LogPosition storedPosition = store.position(streamName);
                return storedPosition == null
                        ? new LogStart.Oldest()
                        : new LogStart.After(storedPosition, new LogStart.Oldest());
            } catch (DataAccessException e) {
                throw storeFailure(e);
            }
        }

        @Override
        public void onOpened(long missedEntries) {
            metrics.recordMissed(missedEntries);
        }

        @Override
        public void handle(List<LogEntry> batch) throws IOException {
            try {
                boolean isBufferFull = addToBuffer(batch);
                store.setPosition(streamName, LogPosition.of(batch.getLast()));
                if (flushDueNanos == null) {
                    flushDueNanos = System.nanoTime() + FLUSH_DELAY.toNanos();
                }
                if (isBufferFull || isFlushDue()) {
                    flush();
                }
            } catch (DataAccessException e) {
                throw storeFailure(e);
            }
            onStored.accept(batch);
        }

        @Override
        public void onIdle() throws IOException {
            try {
                if (isFlushDue()) {
                    flush();
                }
            } catch (DataAccessException e) {
                throw storeFailure(e);
            }
            watermark.recordEmptyPoll(Micros.now(clock));
        }

        @Override
        public void onFailure() {
            watermark.recordFailure();
            metrics.recordRetry();
        }

        @Override
        public void onStopped() {
            try {
                flush();
            } catch (DataAccessException e) {
                log.info(
                        "could not store the most recent kanban in the log; AION will read them from RabbitMQ again at its next start: {}",
                        e.getMessage());
            }
        }

        private static IOException storeFailure(DataAccessException e) {
            return new IOException("a request to MongoDB failed: " + e.getMessage(), e);
        }
    }

    private boolean isFlushDue() {
        return flushDueNanos != null && System.nanoTime() - flushDueNanos >= 0;
    }

    private void flush() {
        metrics.recordFlush(store.flush());
        flushDueNanos = null;
    }

    /** Adds a batch to the store's memory buffer. Returns whether the buffer is full and must be flushed now. */
    private boolean addToBuffer(List<LogEntry> batch) {
        long nowMicros = Micros.now(clock);
        List<KanbanDocument> documents = new ArrayList<>(batch.size());
        int unreadableCount = 0;
        long newestMicros = 0;

        for (LogEntry entry : batch) {
            for (KanbanDocument document : KanbanDocument.of(entry, nowMicros)) {
                if (!document.bodyError().isEmpty()) {
                    unreadableCount++;
                    warningFor(entry).log("kanban {}: stored without its body: {}", entry.id(), document.bodyError());
                }
                documents.add(document);
                newestMicros = Math.max(newestMicros, document.at());
            }
        }
        if (documents.isEmpty()) {
            // The batch has only progress reports of microservices, which are not stored.
            long sentMicros = batch.getLast().sentMicros();
            watermark.recordBatch(sentMicros > 0 ? sentMicros : nowMicros, nowMicros);
            return false;
        }
        boolean isBufferFull = store.write(documents);
        metrics.recordBatch(documents.size(), unreadableCount);
        watermark.recordBatch(newestMicros, nowMicros);
        return isBufferFull;
    }

    private static LoggingEventBuilder warningFor(LogEntry entry) {
        return KanbanLogLine.withIds(
                log.atWarn(), entry.id(), entry.properties().getCorrelationId());
    }

    /** Flushes and stops. Anything that could not be stored is read again at the next start. */
    @Override
    public void close() {
        follower.close();
    }
}
