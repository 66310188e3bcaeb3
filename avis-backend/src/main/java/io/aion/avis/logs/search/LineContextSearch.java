package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.store.LogStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.dao.DataAccessException;

/**
 * Finds the lines before and after a log line, from the same service or from all services.
 *
 * <p>Lines are stored in blocks, each a compressed run of one service's lines. The <em>hit</em> is the line whose
 * context is requested.
 */
public record LineContextSearch(BlockIndex index, LogStore store) {

    private static final Pattern PAGE_TOKEN = Pattern.compile("(older|newer)-(.+)");

    /** The lines on one side of the hit, oldest first. {@code isComplete} means that this side has no further lines. */
    private record ContextSide(List<StoredLine> lines, boolean isComplete) {}

    /**
     * Returns a line with its context.
     *
     * @param limit the maximum number of lines on each side
     * @param allServices whether to include the lines of other services
     * @return the lines, or empty if the requested line is no longer stored
     * @throws DataAccessException if the store is unreachable
     */
    Optional<LineView.LineContext> findContext(LineId hit, int limit, boolean allServices) {
        Optional<StoredLine> line = readBlock(hit.blockId()).stream()
                .filter(stored -> stored.sequence() == hit.sequence())
                .findFirst();
        return line.map(found -> {
            // The second argument selects the side: false for older lines, and true for newer lines.
            ContextSide older = readSide(hit, false, limit, allServices);
            ContextSide newer = readSide(hit, true, limit, allServices);
            List<StoredLine> lines = new ArrayList<>(older.lines());
            lines.add(found);
            lines.addAll(newer.lines());
            return toResponse(hit, lines, older.isComplete(), newer.isComplete());
        });
    }

    /** Returns the next page of context in one direction, or empty if {@code pageToken} is invalid. */
    Optional<LineView.LineContext> nextPage(LineId hit, String pageToken, int limit, boolean allServices) {
        Matcher parts = PAGE_TOKEN.matcher(pageToken);
        return parts.matches()
                ? LineId.parse(parts.group(2)).map(from -> {
                    boolean isNewer = parts.group(1).equals("newer");
                    ContextSide side = readSide(from, isNewer, limit, allServices);
                    // Omit the page token for the opposite direction, and both tokens after the last page.
                    return toResponse(hit, side.lines(), isNewer || side.isComplete(), !isNewer || side.isComplete());
                })
                : Optional.empty();
    }

    /** Builds the response, with the page tokens for older and newer lines unless they are omitted. */
    private static LineView.LineContext toResponse(
            LineId hit, List<StoredLine> lines, boolean omitOlderToken, boolean omitNewerToken) {
        List<LineView> views = LineView.of(lines);
        return new LineView.LineContext(
                views,
                hit.format(),
                omitOlderToken || views.isEmpty()
                        ? null
                        : "older-" + views.getFirst().id(),
                omitNewerToken || views.isEmpty()
                        ? null
                        : "newer-" + views.getLast().id());
    }

    private List<StoredLine> readBlock(long blockId) {
        List<StoredLine> lines = new ArrayList<>();
        index.get(blockId).ifPresent(found -> store.read(found, lines::add));
        return lines;
    }

    /**
     * Returns up to {@code limit} lines directly before or after a line. A block's id is the sequence number of its
     * first line.
     */
    private ContextSide readSide(LineId from, boolean isNewer, int limit, boolean allServices) {
        Comparator<StoredLine> bySequence = Comparator.comparingLong(StoredLine::sequence);
        // Keep the nearest lines in a heap, because blocks of different services overlap. One extra line shows that
        // there are more.
        PriorityQueue<StoredLine> nearestLines = new PriorityQueue<>(isNewer ? bySequence.reversed() : bySequence);
        for (Block block : candidateBlocks(from, isNewer, allServices)) {
            // Stop once a whole block lies beyond the heap's head, which is the farthest line that is kept.
            if (nearestLines.size() > limit
                    && (isNewer
                            ? block.id() > nearestLines.element().sequence()
                            : block.lastSequence() < nearestLines.element().sequence())) {
                break;
            }
            store.read(block, line -> {
                if (isNewer ? line.sequence() > from.sequence() : line.sequence() < from.sequence()) {
                    nearestLines.add(line);
                    if (nearestLines.size() > limit + 1) {
                        nearestLines.remove();
                    }
                }
            });
        }
        boolean isComplete = nearestLines.size() <= limit;
        if (!isComplete) {
            nearestLines.remove();
        }
        return new ContextSide(nearestLines.stream().sorted(bySequence).toList(), isComplete);
    }

    /** Returns the blocks that may have lines on the given side, nearest first. */
    private List<Block> candidateBlocks(LineId from, boolean isNewer, boolean allServices) {
        if (allServices) {
            List<Block> blocks = index.find(
                    block -> isNewer ? block.lastSequence() > from.sequence() : block.id() < from.sequence());
            return isNewer
                    ? blocks.stream()
                            .sorted(Comparator.comparingLong(Block::id))
                            .toList()
                    : blocks;
        }
        List<Block> blocks = new ArrayList<>();
        index.get(from.blockId()).ifPresent(start -> {
            blocks.add(start);
            blocks.addAll(index.neighbours(start.service(), start.id(), isNewer));
        });
        return blocks;
    }
}
