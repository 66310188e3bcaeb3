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
 * Reads stored log lines for the classes that select picks (important log lines). Lines are stored in blocks, each with
 * consecutive lines of one service.
 */
final class LineHistory {

    private static final Logger LOG = LoggerFactory.getLogger(LineHistory.class);

    private static final long MAX_AGE_MILLIS = Duration.ofDays(30).toMillis();
    /** Covers the longest stack trace that is treated as a single log entry. */
    private static final int EXIT_LINES = 2_000;

    private static final int MAX_BLOCKS = 4;

    private static final long SECOND = 1_000;
    /** An instance's last lines may have timestamps this much later than its exit. */
    private static final long EXIT_SLACK = 500;

    private static final long FLUSH_SECONDS = 5;

    private final LogWriter writer;
    private final BlockIndex index;
    private final LogStore store;

    LineHistory(LogWriter writer, BlockIndex index, LogStore store) {
        this.writer = writer;
        this.index = index;
        this.store = store;
    }

    /** Waits a few seconds for all pending lines to be stored, and returns whether they were. */
    boolean awaitStored() throws InterruptedException {
        try {
            writer.loaded().get(FLUSH_SECONDS, TimeUnit.SECONDS);
            writer.flush().get(FLUSH_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            LOG.debug("lines are not stored yet", e);
            return false;
        }
    }

    /** Returns whether the store is failing, in which case senders may be blocked. */
    boolean isFailing() {
        return !writer.problem().isEmpty();
    }

    /** Selects the newest matching blocks until they hold more than {@code lines} lines. Returns them oldest first. */
    List<Block> newest(Predicate<Block> filter, int lines) {
        Deque<Block> blocks = new ArrayDeque<>();
        int sum = 0;
        for (Block block : index.find(filter)) {
            if (sum > lines) {
                break;
            }
            blocks.addFirst(block);
            sum += block.lines();
        }
        return List.copyOf(blocks);
    }

    /**
     * Returns a block's lines, oldest first.
     *
     * @throws DataAccessException if the store is unreachable
     */
    List<StoredLine> lines(Block block) {
        List<StoredLine> lines = new ArrayList<>(block.lines());
        try {
            store.read(block, lines::add);
        } catch (IllegalStateException e) {
            LOG.warn("a part of the logs is left out: {}", e.getMessage());
        }
        return lines;
    }

    /**
     * Returns a line's timestamp in epoch milliseconds, or the block's arrival time if the timestamp is implausible.
     */
    static long timestamp(Block block, StoredLine line) {
        long date = line.line().at();
        return date > block.arrived() - MAX_AGE_MILLIS && date < block.arrived() ? date : block.arrived();
    }

    /**
     * Returns an instance's last lines before it exited, oldest first.
     *
     * @param date the time of the exit, in epoch milliseconds
     * @throws DataAccessException if the store is unreachable
     */
    List<StoredLine> beforeExit(String service, int number, long date) {
        // Kubernetes truncates exit times to whole seconds.
        long end = date + EXIT_SLACK + (date % SECOND == 0 ? SECOND : 0);
        Deque<StoredLine> last = new ArrayDeque<>();
        List<Block> blocks = index.find(block -> block.service().equals(service) && block.from() <= end);
        for (Block block : blocks.subList(0, Math.min(MAX_BLOCKS, blocks.size()))) {
            for (StoredLine line : lines(block).reversed()) {
                if (line.line().number() == number && line.line().at() <= end && last.size() < EXIT_LINES) {
                    last.addFirst(line);
                }
            }
        }
        return List.copyOf(last);
    }
}
