package io.aion.avis.picks;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Reads stored log lines, so that the important ones can be picked. Lines are stored in blocks, each with consecutive
 * lines of one service.
 */
record LineHistory(LogWriter writer, BlockIndex index, LogStore store) {

    private static final Logger LOG = LoggerFactory.getLogger(LineHistory.class);

    private static final long MAX_PLAUSIBLE_AGE_MILLIS = Duration.ofDays(30).toMillis();
    /** Covers the longest stack trace that is treated as a single log entry. */
    private static final int MAX_LINES_BEFORE_EXIT = 2_000;

    private static final int MAX_BLOCKS_BEFORE_EXIT = 4;

    private static final long MILLIS_PER_SECOND = 1_000;
    /** An instance's last lines may have timestamps this much later than its exit. */
    private static final long EXIT_TOLERANCE_MILLIS = 500;

    private static final long FLUSH_TIMEOUT_SECONDS = 5;

    /** Waits a few seconds for all pending lines to be stored, and returns whether they were. */
    boolean awaitStored() throws InterruptedException {
        try {
            writer.indexLoaded().get(FLUSH_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            writer.flush().get(FLUSH_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            LOG.debug("the newest log lines are not stored yet", e);
            return false;
        }
    }

    /** Returns whether the store is failing, in which case senders may be blocked. */
    boolean isStoreFailing() {
        return !writer.problem().isEmpty();
    }

    /** Selects the newest matching blocks until they hold more than {@code lineLimit} lines. Returns them oldest first. */
    List<Block> newestBlocks(Predicate<Block> filter, int lineLimit) {
        Deque<Block> blocks = new ArrayDeque<>();
        int lineCount = 0;
        for (Block block : index.find(filter)) {
            if (lineCount > lineLimit) {
                break;
            }
            blocks.addFirst(block);
            lineCount += block.lineCount();
        }
        return List.copyOf(blocks);
    }

    /**
     * Returns a block's lines, oldest first.
     *
     * @throws DataAccessException if the store is unreachable
     */
    List<StoredLine> readLines(Block block) {
        List<StoredLine> lines = new ArrayList<>(block.lineCount());
        try {
            store.read(block, lines::add);
        } catch (IllegalStateException e) {
            LOG.warn("skipped unreadable stored logs while looking for important log lines: {}", e.getMessage());
        }
        return lines;
    }

    /**
     * Returns a line's timestamp in epoch milliseconds, or the block's arrival time if the timestamp is implausible.
     */
    static long plausibleTimestamp(Block block, StoredLine line) {
        long timestamp = line.line().timestamp();
        return timestamp > block.arrivedAt() - MAX_PLAUSIBLE_AGE_MILLIS && timestamp < block.arrivedAt()
                ? timestamp
                : block.arrivedAt();
    }

    /**
     * Returns an instance's last lines before it exited, oldest first.
     *
     * @param exitTime the time of the exit, in epoch milliseconds
     * @throws DataAccessException if the store is unreachable
     */
    List<StoredLine> linesBeforeExit(String service, int instanceNumber, long exitTime) {
        // Kubernetes truncates exit times to whole seconds.
        long end = exitTime + EXIT_TOLERANCE_MILLIS + (exitTime % MILLIS_PER_SECOND == 0 ? MILLIS_PER_SECOND : 0);
        Deque<StoredLine> lastLines = new ArrayDeque<>();
        List<Block> blocks = index.find(block -> block.service().equals(service) && block.minTimestamp() <= end);
        for (Block block : blocks.subList(0, Math.min(MAX_BLOCKS_BEFORE_EXIT, blocks.size()))) {
            for (StoredLine line : readLines(block).reversed()) {
                if (line.line().instanceNumber() == instanceNumber
                        && line.line().timestamp() <= end
                        && lastLines.size() < MAX_LINES_BEFORE_EXIT) {
                    lastLines.addFirst(line);
                }
            }
        }
        return List.copyOf(lastLines);
    }
}
