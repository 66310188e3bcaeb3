package io.aion.sweeper.watch;

import io.aion.kanban.KanbanCodec;
import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogReader;
import io.aion.log.LogReaderFactory;
import io.aion.log.LogState;
import io.aion.log.LogUnavailableException;
import io.aion.log.LogPosition;
import io.aion.log.LogStart;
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
 * {@link #pollEnd}.
 */
final class KanbanLogWatch implements LogHandler, AutoCloseable {

    /**
     * The reader has caught up when empty polls outnumber non-empty ones by this much. A single empty poll is not
     * enough, because a slow disk may cause it. The empty polls need not be consecutive, because some senders never
     * pause for long.
     */
    private static final int IDLE_POLLS = 5;
    /** An entry younger than this shows that the reader has caught up. */
    private static final long RECENT_MICROS = 5_000_000;
    /** How long the reader counts as caught up without new evidence. */
    static final long CURRENT_MILLIS = 10_000;

    /** How long {@link #isBusy} stays true after an entry was read. */
    private static final long BUSY_MILLIS = 2_000;

    private static final Logger log = LoggerFactory.getLogger(KanbanLogWatch.class);

    private final QueuedKanbanState tracked;
    private final DataPaths data;
    private final Clock clock;
    private final LogReader reader;
    private final LogFollower follower;
    private volatile long caughtUpAt = Long.MIN_VALUE;
    /** When the last entry was read. The initial value is halved, so that subtracting it does not overflow. */
    private volatile long lastAt = Long.MIN_VALUE / 2;
    /** The last known end offset of the log, and when it was queried. */
    private volatile End end = new End(Long.MAX_VALUE, 0);

    private int idlePolls;

    private record End(long offset, long at) {}

    /**
     * Creates a watcher.
     *
     * @param data resolves the files that a kanban refers to
     */
    KanbanLogWatch(LogReaderFactory readers, QueuedKanbanState tracked, DataPaths data, Clock clock) {
        this.tracked = tracked;
        this.data = data;
        this.clock = clock;
        reader = readers.createReader("data-sweeper", WatchSettings.LOG);
        follower = new LogFollower(reader, this, clock);
    }

    /** Starts reading in the background. */
    void follow() {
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
    void pollEnd() throws InterruptedException {
        long now = QueuedKanbanState.now();
        if (!isBusy() || (caughtUpAt != Long.MIN_VALUE && now - caughtUpAt < CURRENT_MILLIS / 4)) {
            return;
        }
        try {
            reader.endOffset().ifPresent(offset -> end = new End(offset, now));
        } catch (LogUnavailableException e) {
            log.debug("RabbitMQ does not say where its log ends: {}", e.getMessage());
        }
    }

    /** Returns whether a kanban was read recently. */
    boolean isBusy() {
        return QueuedKanbanState.now() - lastAt < BUSY_MILLIS;
    }

    /** Returns whether the reader has caught up with the log. */
    boolean isCaughtUp() {
        long at = caughtUpAt;
        return at != Long.MIN_VALUE && QueuedKanbanState.now() - at < CURRENT_MILLIS;
    }

    /** Returns why the log cannot be read, or an empty string. */
    String error() {
        return follower.state() instanceof LogState.Waiting state ? state.reason() : "";
    }

    @Override
    public LogStart startPoint() {
        return tracked.position()
                .<LogStart>map(position -> new LogStart.After(position, new LogStart.Oldest()))
                .orElse(new LogStart.Now());
    }

    @Override
    public void onRecreated() {
        tracked.markMissed();
    }

    @Override
    public void onOpened(long missed) {
        idlePolls = 0;
        if (missed > 0 || tracked.position().isEmpty()) {
            tracked.markMissed();
        }
    }

    @Override
    public boolean acceptsPackedBatches() {
        return true;
    }

    @Override
    public void handle(List<LogEntry> entries) {
        idlePolls = Math.max(0, idlePolls - 1);
        lastAt = QueuedKanbanState.now();
        long sent = 0;
        boolean caughtUp = isCaughtUp();
        FileMentions mentions = new FileMentions(data.references());
        for (LogEntry message : entries) {
            sent = Math.max(sent, message.sentMicros());
            boolean mayHaveFiles = mayHaveFiles(message, mentions);
            // Once the reader has caught up, a message without files matters only if it may report a tracked kanban as
            // handled.
            if (!caughtUp || mayHaveFiles || tracked.hasWaitingFiles()) {
                // A message may be a batch, which unpacks to one entry per kanban.
                for (LogEntry entry : message.unpack()) {
                    track(entry, mayHaveFiles && mayHaveFiles(entry, mentions), caughtUp);
                }
            }
        }
        tracked.readUntil(LogPosition.of(entries.getLast()));
        if (Math.abs(Micros.now(clock) - sent) < RECENT_MICROS) {
            caughtUpAt = QueuedKanbanState.now();
        } else if (entries.getLast().offset() >= end.offset()) {
            caughtUpAt = Math.max(caughtUpAt, end.at());
        }
    }

    /**
     * Returns whether an entry may refer to files. JSON and batches are scanned. Any other entry is assumed to refer to
     * files, except a receipt, which only lists handled kanban.
     */
    private static boolean mayHaveFiles(LogEntry entry, FileMentions mentions) {
        return KanbanCodec.JSON_CONTENT_TYPE.equals(entry.contentType()) || Names.isBatchKey(entry.routingKey())
                ? mentions.mayPointAtFiles(entry.body())
                : !Names.isReceiptKey(entry.routingKey());
    }

    /** Records the kanban that an entry reports as handled, and the files that the entry's own kanban needs. */
    private void track(LogEntry entry, boolean mayHaveFiles, boolean caughtUp) {
        LogEntryFacts facts = LogEntryFacts.read(entry);
        Set<Integer> queues = tracked.onEntry(facts, !caughtUp);
        if (!queues.isEmpty() && mayHaveFiles) {
            // This accesses the disk, so it runs outside QueuedKanbanState's lock.
            Map<String, Long> files = LogEntryFacts.kanban(entry)
                    .map(kanban -> data.withWriteTimes(kanban, facts.instance()))
                    .orElse(Map.of());
            tracked.addQueued(entry.id(), files, queues);
        }
    }

    @Override
    public void onIdle() {
        idlePolls = Math.min(IDLE_POLLS, idlePolls + 1);
        if (idlePolls == IDLE_POLLS || isCaughtUp()) {
            caughtUpAt = QueuedKanbanState.now();
        }
    }

    @Override
    public void onFailure() {
        caughtUpAt = Long.MIN_VALUE;
        end = new End(Long.MAX_VALUE, 0);
    }

    @Override
    public void close() {
        follower.close();
    }
}
