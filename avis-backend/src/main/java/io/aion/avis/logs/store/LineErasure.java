package io.aion.avis.logs.store;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockBuilder;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.Level;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.Retention;
import io.aion.avis.logs.lines.StoredLine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.springframework.dao.DataAccessException;

/**
 * Erases individual log lines. Lines are stored in compressed blocks, so this class rewrites the affected blocks
 * between two writes of the {@link LogWriter}. Fully erased blocks are deleted.
 *
 * <p>Each erased line is replaced with a placeholder, so a block's line count never changes. That count is stored in a
 * separate document from the lines, and stays valid if a crash lets only one of the two be written.
 */
public final class LineErasure {

    /** The text that replaces an erased line. */
    public static final String ERASED = "(erased)";

    /** Long enough to rewrite thousands of blocks. */
    private static final long TIMEOUT_MINUTES = 5;

    private final LogStore store;
    private final BlockIndex index;
    private final LogWriter writer;

    public LineErasure(LogStore store, BlockIndex index, LogWriter writer) {
        this.store = store;
        this.index = index;
        this.writer = writer;
    }

    /**
     * Erases the matching lines, or only counts them in a dry run.
     *
     * @param blocks selects the blocks to search
     * @param filter selects the lines to erase; never called concurrently
     * @return the number of matching lines
     * @throws DataAccessException if the store is unreachable, in which case some lines may already be erased
     */
    public long erase(Predicate<Block> blocks, Predicate<LogLine> filter, boolean dryRun)
            throws InterruptedException, ExecutionException, TimeoutException {
        writer.flush().get();
        List<Block> affected = new ArrayList<>();
        long lines = 0;
        for (Block block : index.find(blocks)) {
            long matches = count(block, filter);
            lines += matches;
            if (matches > 0) {
                affected.add(block);
            }
        }
        if (dryRun || affected.isEmpty()) {
            return lines;
        }
        CompletableFuture<Long> result = new CompletableFuture<>();
        writer.runBetweenWrites(() -> {
            try {
                result.complete(affected.stream()
                        .mapToLong(block -> rewrite(block, filter))
                        .sum());
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
    }

    private long count(Block block, Predicate<LogLine> filter) {
        long[] lines = {0};
        store.read(block, stored -> lines[0] += shouldErase(stored, filter) ? 1 : 0);
        return lines[0];
    }

    private static boolean shouldErase(StoredLine stored, Predicate<LogLine> filter) {
        return !stored.line().text().equals(ERASED) && filter.test(stored.line());
    }

    /** Rewrites the current version of a block, which may have grown or been deleted since the search. */
    private long rewrite(Block found, Predicate<LogLine> filter) {
        return index.get(found.id()).map(block -> rewriteNow(block, filter)).orElse(0L);
    }

    /** Rewrites or removes a block, and returns the number of newly erased lines. */
    private long rewriteNow(Block block, Predicate<LogLine> filter) {
        BlockBuilder builder = new BlockBuilder(block.service(), block.id(), block.reached());
        // Index 0 counts the lines erased now. Index 1 also includes those erased earlier.
        long[] counts = {0, 0};
        store.read(block, stored -> {
            boolean matches = shouldErase(stored, filter);
            LogLine line = matches ? erased(stored.line()) : stored.line();
            builder.add(stored.place(), line);
            counts[0] += matches ? 1 : 0;
            counts[1] += line.text().equals(ERASED) ? 1 : 0;
        });
        if (counts[1] == block.lines()) {
            Retention.Plan plan = Retention.planRemoval(List.of(block), index);
            store.remove(plan.gone(), plan.emptied());
            plan.gone().forEach(index::remove);
            plan.emptied().forEach(index::put);
        } else {
            byte[] compressed = builder.compress();
            Block written = builder.block(block.arrived(), compressed.length);
            store.write(List.of(new LogStore.Packed(written, compressed)));
            index.put(written);
        }
        return counts[0];
    }

    private static LogLine erased(LogLine line) {
        return new LogLine(line.service(), line.number(), line.output(), Level.NONE, line.at(), ERASED);
    }
}
