package io.aion.avis.logs.store;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockBuilder;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.LogRetention;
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
 * <p>Each erased line is replaced with a placeholder, so a block's line count never changes. This matters because the
 * count and the lines are stored in separate documents, and a crash may occur between writing the two.
 */
public record LineErasure(LogStore store, BlockIndex index, LogWriter writer) {

    /** The text that replaces an erased line. */
    public static final String PLACEHOLDER = "(erased)";

    /** Long enough to rewrite thousands of blocks. */
    private static final long TIMEOUT_MINUTES = 5;

    /**
     * Erases the matching lines, or only counts them in a dry run.
     *
     * @param blockFilter selects the blocks to search
     * @param lineFilter selects the lines to erase; never called concurrently
     * @return the number of matching lines
     * @throws DataAccessException if the store is unreachable, in which case some lines may already be erased
     */
    public long erase(Predicate<Block> blockFilter, Predicate<LogLine> lineFilter, boolean dryRun)
            throws InterruptedException, ExecutionException, TimeoutException {
        writer.flush().get();
        List<Block> affected = new ArrayList<>();
        long totalMatches = 0;
        for (Block block : index.find(blockFilter)) {
            long matches = countMatches(block, lineFilter);
            totalMatches += matches;
            if (matches > 0) {
                affected.add(block);
            }
        }
        if (dryRun || affected.isEmpty()) {
            return totalMatches;
        }
        CompletableFuture<Long> result = new CompletableFuture<>();
        writer.runBetweenWrites(() -> {
            try {
                result.complete(affected.stream()
                        .mapToLong(block -> rewriteLatest(block, lineFilter))
                        .sum());
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
    }

    private long countMatches(Block block, Predicate<LogLine> lineFilter) {
        long[] count = {0};
        store.read(block, stored -> count[0] += shouldErase(stored, lineFilter) ? 1 : 0);
        return count[0];
    }

    private static boolean shouldErase(StoredLine stored, Predicate<LogLine> lineFilter) {
        return !stored.line().text().equals(PLACEHOLDER) && lineFilter.test(stored.line());
    }

    /** Rewrites the current version of a block, which may have grown or been deleted since the search. */
    private long rewriteLatest(Block found, Predicate<LogLine> lineFilter) {
        return index.get(found.id())
                .map(block -> rewriteBlock(block, lineFilter))
                .orElse(0L);
    }

    /** Rewrites or removes a block, and returns the number of newly erased lines. */
    private long rewriteBlock(Block block, Predicate<LogLine> lineFilter) {
        BlockBuilder builder = new BlockBuilder(block.service(), block.id(), block.readPositions());
        // Index 0 counts the lines erased now. Index 1 also includes those erased earlier.
        long[] counts = {0, 0};
        store.read(block, stored -> {
            boolean matches = shouldErase(stored, lineFilter);
            LogLine line = matches ? toPlaceholder(stored.line()) : stored.line();
            builder.add(stored.sequence(), line);
            counts[0] += matches ? 1 : 0;
            counts[1] += line.text().equals(PLACEHOLDER) ? 1 : 0;
        });
        if (counts[1] == block.lineCount()) {
            LogRetention.DeletionPlan plan = LogRetention.planRemoval(List.of(block), index);
            store.remove(plan.toDelete(), plan.toEmpty());
            plan.toDelete().forEach(index::remove);
            plan.toEmpty().forEach(index::put);
        } else {
            byte[] compressed = builder.compress();
            Block rewritten = builder.build(block.arrivedAt(), compressed.length);
            store.write(List.of(new LogStore.CompressedBlock(rewritten, compressed)));
            index.put(rewritten);
        }
        return counts[0];
    }

    private static LogLine toPlaceholder(LogLine line) {
        return new LogLine(
                line.service(), line.instanceNumber(), line.stream(), LineLevel.NONE, line.timestamp(), PLACEHOLDER);
    }
}
