package io.aion.sweeper.watch;

import io.aion.kanban.KanbanCodec;
import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogPosition;
import io.aion.log.LogReader;
import io.aion.log.LogReaderFactory;
import io.aion.log.LogStart;
import io.aion.log.LogState;
import io.aion.log.LogUnavailableException;
import io.aion.messaging.message.Micros;
import io.aion.topology.Names;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the kanban log, the stream of all sent kanban, so that the sweeper does not delete a file that a queued
 * kanban refers to. It records in {@link QueuedKanbanState} which kanban were sent and which were handled. If log
 * entries were missed, it records that unknown kanban may be queued.
 *
 * <p>That state is incomplete until the reader has <em>caught up</em> with the log. The reader counts as caught up if
 * polls come back empty, if it reads an entry that was sent just now, or if it reaches the end offset from
 * {@link #pollEndOffset}.
 */
final class KanbanLogWatch implements LogHandler, AutoCloseable {

    /**
     * The number by which empty polls must outnumber non-empty ones before the reader counts as caught up. A single
     * empty poll is not enough, because a slow disk may cause it. The empty polls need not be consecutive, because some
     * senders never pause for long.
     */
    private static final int CAUGHT_UP_IDLE_POLLS = 5;
    /** An entry younger than this shows that the reader has caught up. */
    private static final long RECENT_ENTRY_MICROS = 5_000_000;
    /** How long the reader counts as caught up without new evidence. */
    static final long CAUGHT_UP_TTL_MILLIS = 10_000;

    /** How long {@link #isBusy} stays true after an entry was read. */
    private static final long BUSY_MILLIS = 2_000;

    private static final Logger log = LoggerFactory.getLogger(KanbanLogWatch.class);

    private final QueuedKanbanState state;
    private final DataPaths dataPaths;
    private final Clock clock;
    private final LogReader reader;
    private final LogFollower follower;
    private volatile long caughtUpAt = Long.MIN_VALUE;
    /** The value of {@link #caughtUpAt} before the connection failed. */
    private volatile long caughtUpBeforeFailureAt = Long.MIN_VALUE;
    /**
     * When the last entry was read. The initial value is half of Long.MIN_VALUE, so that subtracting it does not
     * overflow.
     */
    private volatile long lastEntryAt = Long.MIN_VALUE / 2;
    /** The last known end offset of the log, and when it was queried. The offset is Long.MAX_VALUE while unknown. */
    private volatile LogEnd logEnd = new LogEnd(Long.MAX_VALUE, 0);

    private int idlePolls;

    private record LogEnd(long offset, long queriedAt) {}

    /**
     * Creates a watcher.
     *
     * @param dataPaths resolves the files that a kanban refers to
     */
    KanbanLogWatch(LogReaderFactory readers, QueuedKanbanState state, DataPaths dataPaths, Clock clock) {
        this.state = state;
        this.dataPaths = dataPaths;
        this.clock = clock;
        reader = readers.createReader("data-sweeper", WatchSettings.LOG_READER);
        follower = new LogFollower(reader, this, clock);
    }

    /** Starts reading in the background. */
    void startFollowing() {
        follower.start();
    }

    /** Returns the reader, whose connection other classes may share. */
    LogReader reader() {
        return reader;
    }

    /**
     * Queries the log's end offset, if kanban are flowing and the reader was not recently seen to be caught up. If
     * kanban without timestamps arrive constantly, only this offset shows that the reader has caught up.
     */
    void pollEndOffset() throws InterruptedException {
        long now = QueuedKanbanState.monotonicMillis();
        if (!isBusy() || (caughtUpAt != Long.MIN_VALUE && now - caughtUpAt < CAUGHT_UP_TTL_MILLIS / 4)) {
            return;
        }
        try {
            reader.endOffset().ifPresent(offset -> logEnd = new LogEnd(offset, now));
        } catch (LogUnavailableException e) {
            log.debug("could not read the last offset of the log stream from RabbitMQ: {}", e.getMessage());
        }
    }

    /** Returns whether a kanban was read recently. */
    boolean isBusy() {
        return QueuedKanbanState.monotonicMillis() - lastEntryAt < BUSY_MILLIS;
    }

    /** Returns whether the reader has caught up with the log. */
    boolean isCaughtUp() {
        long time = caughtUpAt;
        return time != Long.MIN_VALUE && QueuedKanbanState.monotonicMillis() - time < CAUGHT_UP_TTL_MILLIS;
    }

    /** Returns whether the reader was caught up that many milliseconds ago, or at any time since. */
    boolean wasCaughtUpWithin(long millis) {
        return Math.max(caughtUpAt, caughtUpBeforeFailureAt)
                > QueuedKanbanState.monotonicMillis() - millis - CAUGHT_UP_TTL_MILLIS;
    }

    /** Returns why the log cannot be read, or an empty string. */
    String error() {
        return follower.state() instanceof LogState.Waiting waiting ? waiting.reason() : "";
    }

    @Override
    public LogStart startPoint() {
        return state.position()
                .<LogStart>map(position -> new LogStart.After(position, new LogStart.Oldest()))
                .orElse(new LogStart.Now());
    }

    @Override
    public void onRecreated() {
        state.markUnseen();
    }

    @Override
    public void onOpened(long missedCount) {
        idlePolls = 0;
        if (missedCount > 0 || state.position().isEmpty()) {
            state.markUnseen();
        }
    }

    @Override
    public boolean acceptsPackedBatches() {
        return true;
    }

    @Override
    public void handle(List<LogEntry> entries) {
        idlePolls = Math.max(0, idlePolls - 1);
        lastEntryAt = QueuedKanbanState.monotonicMillis();
        long latestSentMicros = 0;
        boolean wasCaughtUp = isCaughtUp();
        FileReferenceScanner scanner = new FileReferenceScanner(dataPaths.references());
        for (LogEntry message : entries) {
            latestSentMicros = Math.max(latestSentMicros, message.sentMicros());
            boolean mayHaveFiles = mayHaveFiles(message, scanner);
            // Once the reader has caught up, a message without files matters only if it may report a tracked kanban as
            // handled.
            if (!wasCaughtUp || mayHaveFiles || state.hasWaitingFiles()) {
                // A message may be a batch, which unpacks to one entry per kanban.
                for (LogEntry entry : message.unpack()) {
                    track(entry, mayHaveFiles && mayHaveFiles(entry, scanner), wasCaughtUp);
                }
            }
        }
        state.setPosition(LogPosition.of(entries.getLast()));
        if (Math.abs(Micros.now(clock) - latestSentMicros) < RECENT_ENTRY_MICROS) {
            caughtUpAt = QueuedKanbanState.monotonicMillis();
        } else if (entries.getLast().offset() >= logEnd.offset()) {
            caughtUpAt = Math.max(caughtUpAt, logEnd.queriedAt());
        }
    }

    /**
     * Returns whether an entry may refer to files. JSON and batches are scanned. Any other entry is assumed to refer to
     * files, except a receipt, which only lists handled kanban.
     */
    private static boolean mayHaveFiles(LogEntry entry, FileReferenceScanner scanner) {
        return KanbanCodec.JSON_CONTENT_TYPE.equals(entry.contentType()) || Names.isBatchKey(entry.routingKey())
                ? scanner.mayReferToFiles(entry.body())
                : !Names.isReceiptKey(entry.routingKey());
    }

    /** Records the kanban that an entry reports as handled, and the files that the entry's own kanban needs. */
    private void track(LogEntry entry, boolean mayHaveFiles, boolean wasCaughtUp) {
        LogEntryFacts facts = LogEntryFacts.read(entry);
        Set<Integer> queueIds = state.onEntry(facts, !wasCaughtUp);
        if (!queueIds.isEmpty() && mayHaveFiles) {
            // This accesses the disk, so it runs outside QueuedKanbanState's lock.
            Map<String, Long> writeTimes = LogEntryFacts.decodeKanban(entry)
                    .map(kanban -> dataPaths.writeTimesOf(kanban, facts.instanceFolder()))
                    .orElse(Map.of());
            state.addQueued(entry.id(), writeTimes, queueIds);
        }
    }

    @Override
    public void onIdle() {
        idlePolls = Math.min(CAUGHT_UP_IDLE_POLLS, idlePolls + 1);
        if (idlePolls == CAUGHT_UP_IDLE_POLLS || isCaughtUp()) {
            caughtUpAt = QueuedKanbanState.monotonicMillis();
        }
    }

    @Override
    public void onFailure() {
        caughtUpBeforeFailureAt = Math.max(caughtUpAt, caughtUpBeforeFailureAt);
        caughtUpAt = Long.MIN_VALUE;
        logEnd = new LogEnd(Long.MAX_VALUE, 0);
    }

    @Override
    public void close() {
        follower.close();
    }
}
