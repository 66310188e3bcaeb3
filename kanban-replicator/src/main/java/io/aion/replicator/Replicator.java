package io.aion.replicator;

import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogReader;
import io.aion.log.LogState;
import io.aion.log.Position;
import io.aion.log.Start;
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
 * Copies the stream into the store, and flushes that every few seconds. Whatever fails on either side, it begins anew from
 * the stored position; what was written twice is there once, by its id.
 */
public final class Replicator implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Replicator.class);

    /** How long a kanban waits in memory. RabbitMQ does not sync its stream, so with the batch on its way a power cut takes 10 s. */
    private static final Duration FLUSH_AFTER = Duration.ofMillis(9_500);

    private final String stream;
    private final KanbanStore store;
    private final ReplicatorProgress progress;
    private final Consumer<List<LogEntry>> stored;
    private final Clock clock;
    private final LogFollower follower;
    private final StoredUntil until;
    /** When the next flush is due, by {@link System#nanoTime}; null while nothing waits. */
    private @Nullable Long flushAt;

    /**
     * @param reader of the stream; closed with this
     * @param stored is told each batch that searches can find; returns at once
     */
    public Replicator(
            String stream,
            LogReader reader,
            KanbanStore store,
            ReplicatorProgress progress,
            Consumer<List<LogEntry>> stored,
            Clock clock) {
        this.stored = stored;
        this.stream = stream;
        this.store = store;
        this.progress = progress;
        this.clock = clock;
        this.until = new StoredUntil(Micros.now(clock));
        progress.behind(() -> Math.max(0, Micros.now(clock) - until.get()) / 1e6);
        this.follower = new LogFollower(reader, new Storing(), clock);
    }

    public void start() {
        follower.start();
    }

    public LogState state() {
        return follower.state();
    }

    /** How far the store is behind the stream. */
    public LogLag lag() {
        String trouble = state() instanceof LogState.Waiting waiting ? waiting.reason() : "";
        return LogLag.of(Micros.toInstant(until.get()), clock.instant(), trouble);
    }

    /** What the store does not take is read again from the stored position. */
    private final class Storing implements LogHandler {

        @Override
        public Start start() throws IOException {
            try {
                store.prepare();
                flush();
                Position last = store.position(stream);
                return last == null ? new Start.Oldest() : new Start.Behind(last, new Start.Oldest());
            } catch (DataAccessException e) {
                throw unanswered(e);
            }
        }

        @Override
        public void opened(long missed) {
            progress.missed(missed);
        }

        @Override
        public void handle(List<LogEntry> batch) throws IOException {
            try {
                boolean full = write(batch);
                store.position(stream, Position.of(batch.getLast()));
                if (flushAt == null) {
                    flushAt = System.nanoTime() + FLUSH_AFTER.toNanos();
                }
                if (full || isFlushDue()) {
                    flush();
                }
            } catch (DataAccessException e) {
                throw unanswered(e);
            }
            stored.accept(batch);
        }

        @Override
        public void idle() throws IOException {
            try {
                if (isFlushDue()) {
                    flush();
                }
            } catch (DataAccessException e) {
                throw unanswered(e);
            }
            until.idle(Micros.now(clock));
        }

        @Override
        public void interrupted() {
            until.interrupted();
            progress.attempt();
        }

        @Override
        public void stopped() {
            try {
                flush();
            } catch (DataAccessException e) {
                log.info("the end of the log is not stored, and is read again at the next start: {}", e.getMessage());
            }
        }

        private static IOException unanswered(DataAccessException e) {
            return new IOException("MongoDB does not answer as it should: " + e.getMessage(), e);
        }
    }

    private boolean isFlushDue() {
        return flushAt != null && System.nanoTime() - flushAt >= 0;
    }

    private void flush() {
        progress.flushed(store.flush());
        flushAt = null;
    }

    /** Returns whether the store must be flushed. */
    private boolean write(List<LogEntry> batch) {
        long now = Micros.now(clock);
        List<KanbanDocument> documents = new ArrayList<>(batch.size());
        int bad = 0;
        long newest = 0;

        for (LogEntry entry : batch) {
            for (KanbanDocument made : KanbanDocument.of(entry, now)) {
                if (!made.bad().isEmpty()) {
                    bad++;
                    about(entry).log("kanban {}: stored without its body: {}", entry.id(), made.bad());
                }
                documents.add(made);
                newest = Math.max(newest, made.at());
            }
        }
        if (documents.isEmpty()) {
            // Only reports of progress, which are not stored.
            long sent = batch.getLast().sent();
            until.stored(sent > 0 ? sent : now, now);
            return false;
        }
        boolean full = store.write(documents);
        progress.batch(documents.size(), bad);
        until.stored(newest, now);
        return full;
    }

    private static LoggingEventBuilder about(LogEntry entry) {
        return KanbanLogLine.about(log.atWarn(), entry.id(), entry.properties().getCorrelationId());
    }

    /** Flushes, then stops; what is not stored by then is read again at the next start. */
    @Override
    public void close() {
        follower.close();
    }
}
