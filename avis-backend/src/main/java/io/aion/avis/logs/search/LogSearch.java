package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.store.LogStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import org.springframework.dao.DataAccessException;

/** Searches the stored log lines. */
public record LogSearch(BlockIndex index, LogStore store) {

    /** The time limit per page, which bounds latency and CPU use. The search continues with the next page. */
    private static final long TIME_LIMIT_NANOS = Duration.ofSeconds(2).toNanos();

    /**
     * Returns the newest matching lines, newest first. Lines are stored in blocks, one service per block. Blocks of
     * different services overlap, so their lines are merged by sequence number.
     *
     * @throws DataAccessException if the store is unreachable
     */
    LineView.Page find(LogQuery query) {
        List<Block> blocks = index.find(query::mayMatch);
        LogQuery.LineMatcher matcher = query.new LineMatcher();
        // The heap holds the remaining matches of each block read so far. The block with the newest match comes first.
        PriorityQueue<Deque<StoredLine>> heap = new PriorityQueue<>(Comparator.<Deque<StoredLine>>comparingLong(
                        lines -> lines.getLast().sequence())
                .reversed());
        List<StoredLine> found = new ArrayList<>();
        long startNanos = System.nanoTime();
        int nextBlock = 0;
        while (found.size() < query.limit()) {
            // Read another block only if it may have a newer line than the heap.
            if (nextBlock < blocks.size()
                    && (heap.isEmpty() || blocks.get(nextBlock).lastSequence() > newestSequence(heap))) {
                long resumeAt =
                        Math.max(blocks.get(nextBlock).lastSequence(), heap.isEmpty() ? 0 : newestSequence(heap)) + 1;
                // At the time limit, end the page, provided that the search has advanced.
                if (System.nanoTime() - startNanos > TIME_LIMIT_NANOS && resumeAt < query.beforeSequence()) {
                    return partialPage(found, resumeAt, blocks.get(nextBlock).arrivedAt());
                }
                Deque<StoredLine> lines = matchingLines(blocks.get(nextBlock++), query, matcher);
                if (!lines.isEmpty()) {
                    heap.add(lines);
                }
            } else if (heap.isEmpty()) {
                return new LineView.Page(LineView.of(found), null, null);
            } else {
                Deque<StoredLine> lines = heap.remove();
                found.add(lines.removeLast());
                if (!lines.isEmpty()) {
                    heap.add(lines);
                }
            }
        }
        if (heap.isEmpty() && nextBlock == blocks.size()) {
            return new LineView.Page(LineView.of(found), null, null);
        }
        StoredLine last = found.getLast();
        return partialPage(found, last.sequence(), last.line().timestamp());
    }

    private static long newestSequence(PriorityQueue<Deque<StoredLine>> heap) {
        return heap.element().getLast().sequence();
    }

    /**
     * Builds a page that has a next page.
     *
     * @param beforeSequence the sequence number below which the next page continues
     * @param searchedBackTo the oldest time that the search has covered, in epoch milliseconds
     */
    private static LineView.Page partialPage(List<StoredLine> found, long beforeSequence, long searchedBackTo) {
        return new LineView.Page(
                LineView.of(found), String.valueOf(beforeSequence), LineView.formatTimestamp(searchedBackTo));
    }

    private Deque<StoredLine> matchingLines(Block block, LogQuery query, LogQuery.LineMatcher matcher) {
        Deque<StoredLine> lines = new ArrayDeque<>();
        store.read(block, stored -> {
            if (stored.sequence() < query.beforeSequence() && matcher.matches(stored.line())) {
                lines.add(stored);
                // Keep one extra line, to detect that there are older matches.
                if (lines.size() > query.limit() + 1) {
                    lines.removeFirst();
                }
            }
        });
        return lines;
    }
}
