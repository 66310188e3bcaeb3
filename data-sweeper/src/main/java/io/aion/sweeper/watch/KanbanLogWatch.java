package io.aion.sweeper.watch;

import io.aion.kanban.KanbanCodec;
import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogReader;
import io.aion.log.LogReaderFactory;
import io.aion.log.LogState;
import io.aion.log.LogUnavailable;
import io.aion.log.Position;
import io.aion.log.Start;
import io.aion.messaging.message.Micros;
import io.aion.topology.Names;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the log, and so learns which kanban were sent, and which were handled. */
final class KanbanLogWatch implements LogHandler, AutoCloseable {

    /**
     * So many more looks find nothing new than find something: then the end of the log is reached. A slow disk can leave one gap in what is
     * read of it, and some senders never pause for long.
     */
    private static final int QUIET = 5;
    /** An entry that was sent so recently, in microseconds, is one of the last. */
    private static final long RECENT = 5_000_000;
    /** How long the end of the log is believed to be reached without a sign, in milliseconds. */
    static final long CURRENT = 10_000;

    /** Between two kanban of a pipeline that runs, in milliseconds. */
    private static final long BUSY = 2_000;

    private static final Logger log = LoggerFactory.getLogger(KanbanLogWatch.class);

    private final KanbanKnowledge known;
    private final DataPaths data;
    private final Clock clock;
    private final LogReader reader;
    private final LogFollower follower;
    private volatile long currentAt = Long.MIN_VALUE;
    private volatile long lastAt = Long.MIN_VALUE / 2;
    /** Where the log ended lately, and when that was. */
    private volatile End end = new End(Long.MAX_VALUE, 0);

    private int quiet;

    private record End(long offset, long at) {}

    /** @param data finds the files that a kanban points at */
    KanbanLogWatch(LogReaderFactory readers, KanbanKnowledge known, DataPaths data, Clock clock) {
        this.known = known;
        this.data = data;
        this.clock = clock;
        reader = readers.reader("data-sweeper", WatchSettings.LOG);
        follower = new LogFollower(reader, this, clock);
    }

    /** Begins to read, and returns at once. */
    void follow() {
        follower.start();
    }

    /** Its connection, which others may use too. */
    LogReader reader() {
        return reader;
    }

    /** Where undated kanban come without a pause, only RabbitMQ can say where the log ends. */
    void look() throws InterruptedException {
        long now = KanbanKnowledge.now();
        if (!busy() || (currentAt != Long.MIN_VALUE && now - currentAt < CURRENT / 4)) {
            return;
        }
        try {
            reader.end().ifPresent(offset -> end = new End(offset, now));
        } catch (LogUnavailable e) {
            log.debug("RabbitMQ does not say where its log ends: {}", e.getMessage());
        }
    }

    /** Whether something was sent a moment ago. */
    boolean busy() {
        return KanbanKnowledge.now() - lastAt < BUSY;
    }

    /** Whether it has read all that there is. */
    boolean current() {
        long at = currentAt;
        return at != Long.MIN_VALUE && KanbanKnowledge.now() - at < CURRENT;
    }

    /** Why it can't read; empty if it can. */
    String trouble() {
        return follower.state() instanceof LogState.Waiting state ? state.reason() : "";
    }

    @Override
    public Start start() {
        return known.position()
                .<Start>map(position -> new Start.Behind(position, new Start.Oldest()))
                .orElse(new Start.Now());
    }

    @Override
    public void madeAnew() {
        known.missed();
    }

    @Override
    public void opened(long missed) {
        quiet = 0;
        if (missed > 0 || known.position().isEmpty()) {
            known.missed();
        }
    }

    @Override
    public boolean takesBatchesWhole() {
        return true;
    }

    @Override
    public void handle(List<LogEntry> entries) {
        quiet = Math.max(0, quiet - 1);
        lastAt = KanbanKnowledge.now();
        long sent = 0;
        boolean current = current();
        FileMentions mentions = new FileMentions(data.pointers());
        for (LogEntry message : entries) {
            sent = Math.max(sent, message.sent());
            boolean mayPoint = mayPoint(message, mentions);
            if (!current || mayPoint || known.hasWaitingFiles()) {
                for (LogEntry entry : message.unpacked()) {
                    note(entry, mayPoint && mayPoint(entry, mentions), current);
                }
            }
        }
        known.readUntil(Position.of(entries.getLast()));
        if (Math.abs(Micros.now(clock) - sent) < RECENT) {
            currentAt = KanbanKnowledge.now();
        } else if (entries.getLast().offset() >= end.offset()) {
            currentAt = Math.max(currentAt, end.at());
        }
    }

    private static boolean mayPoint(LogEntry entry, FileMentions mentions) {
        return KanbanCodec.JSON.equals(entry.contentType()) || Names.isBatch(entry.routingKey())
                ? mentions.mayPointAtFiles(entry.body())
                : !Names.isReceipt(entry.routingKey());
    }

    private void note(LogEntry entry, boolean mayPoint, boolean current) {
        LogNews news = LogNews.read(entry);
        Set<Integer> into = known.entry(news, !current);
        if (!into.isEmpty() && mayPoint) {
            // Looks at the disk, and so keeps nobody waiting.
            Map<String, Long> files = LogNews.kanban(entry)
                    .map(kanban -> data.dated(kanban, news.instance()))
                    .orElse(Map.of());
            known.waits(entry.id(), files, into);
        }
    }

    @Override
    public void idle() {
        quiet = Math.min(QUIET, quiet + 1);
        if (quiet == QUIET || current()) {
            currentAt = KanbanKnowledge.now();
        }
    }

    @Override
    public void interrupted() {
        currentAt = Long.MIN_VALUE;
        end = new End(Long.MAX_VALUE, 0);
    }

    @Override
    public void close() {
        follower.close();
    }
}
