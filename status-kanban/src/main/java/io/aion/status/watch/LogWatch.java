package io.aion.status.watch;

import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogPosition;
import io.aion.log.LogReader;
import io.aion.log.LogReaderFactory;
import io.aion.log.LogReaderSettings;
import io.aion.log.LogStart;
import io.aion.log.LogState;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Feeds the board (the live status) from the log stream, and resumes at its last position after a RabbitMQ outage. */
public final class LogWatch implements AutoCloseable {

    private static final int PREFETCH = 256;
    /** How long entries are batched. It is well below the board's update interval. */
    private static final Duration READ_DELAY = Duration.ofMillis(100);

    private static final int MAX_BATCH_BYTES = 1 << 20;
    /**
     * How long to wait, when resuming, for the entry at the last position. If that entry exists, it arrives within
     * milliseconds.
     */
    private static final Duration RESUME_TIMEOUT = Duration.ofSeconds(20);

    /** Other read-only watchers may share this reader's connection. */
    final LogReader reader;

    private final LiveBoard board;
    private final Duration lookBack;
    private final Clock clock;
    private final LogFollower follower;

    /**
     * Creates the watcher.
     *
     * @param lookBack how far in the past to start reading, so that the board isn't empty
     * @param retryDelay the delay before retrying after a failure
     */
    public LogWatch(
            LogReaderFactory readerFactory, LiveBoard board, Duration lookBack, Duration retryDelay, Clock clock) {
        this.board = board;
        this.lookBack = lookBack;
        this.clock = clock;
        // A batch holds up to one prefetch of entries, and does not wait to fill. The retry delay is constant.
        LogReaderSettings settings = new LogReaderSettings(
                Names.LOG_STREAM,
                PREFETCH,
                READ_DELAY,
                PREFETCH,
                MAX_BATCH_BYTES,
                Duration.ZERO,
                RESUME_TIMEOUT,
                retryDelay,
                retryDelay);
        reader = readerFactory.createReader("status-kanban board", settings);
        follower = new LogFollower(reader, new BoardHandler(), clock);
    }

    /** Starts connecting and reading. */
    public void start() {
        follower.start();
    }

    /** Returns whether the log is currently being read. */
    public boolean isReading() {
        return follower.state() instanceof LogState.Reading;
    }

    @Override
    public void close() {
        follower.close();
    }

    private final class BoardHandler implements LogHandler {

        private @Nullable LogPosition lastPosition;

        @Override
        public LogStart startPoint() {
            LogStart fallback = new LogStart.Since(clock.instant().minus(lookBack));
            return lastPosition == null ? fallback : new LogStart.After(lastPosition, fallback);
        }

        @Override
        public void handle(List<LogEntry> entries) {
            board.recordEntries(entries);
            lastPosition = LogPosition.of(entries.getLast());
        }
    }
}
