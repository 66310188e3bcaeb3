package io.aion.status.watch;

import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogReader;
import io.aion.log.LogReaderFactory;
import io.aion.log.LogReaderSettings;
import io.aion.log.LogState;
import io.aion.log.Position;
import io.aion.log.Start;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Feeds the board from the log stream, and goes on where it was when RabbitMQ comes back. */
public final class LogWatch implements AutoCloseable {

    private static final int PREFETCH = 256;
    /** Well under what the board's subscribers wait for the next state. */
    private static final Duration GATHER = Duration.ofMillis(100);

    private static final int BATCH_BYTES = 1 << 20;
    /** One that is there answers within milliseconds. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(20);

    /** Others who only look may use its connection. */
    final LogReader reader;

    private final LiveBoard board;
    private final Duration lookBack;
    private final Clock clock;
    private final LogFollower follower;

    /**
     * @param lookBack how far back to begin, so that the board isn't empty
     * @param retry pause before it tries again what did not work
     */
    public LogWatch(LogReaderFactory readers, LiveBoard board, Duration lookBack, Duration retry, Clock clock) {
        this.board = board;
        this.lookBack = lookBack;
        this.clock = clock;
        LogReaderSettings settings = new LogReaderSettings(
                Names.LOG, PREFETCH, GATHER, PREFETCH, BATCH_BYTES, Duration.ZERO, FIRST_ANSWER, retry, retry);
        reader = readers.reader("status-kanban board", settings);
        follower = new LogFollower(reader, new Feeding(), clock);
    }

    /** Begins to connect and to read. */
    public void start() {
        follower.start();
    }

    /** Whether it reads the log now. */
    public boolean reading() {
        return follower.state() instanceof LogState.Reading;
    }

    @Override
    public void close() {
        follower.close();
    }

    private final class Feeding implements LogHandler {

        private @Nullable Position last;

        @Override
        public Start start() {
            Start back = new Start.Since(clock.instant().minus(lookBack));
            return last == null ? back : new Start.Behind(last, back);
        }

        @Override
        public void handle(List<LogEntry> entries) {
            board.read(entries);
            last = Position.of(entries.getLast());
        }
    }
}
