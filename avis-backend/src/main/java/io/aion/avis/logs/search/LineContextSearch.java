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
public final class LineContextSearch {

    private static final Pattern PAGE_TOKEN = Pattern.compile("(older|newer)-(.+)");

    private final BlockIndex index;
    private final LogStore store;

    public LineContextSearch(BlockIndex index, LogStore store) {
        this.index = index;
        this.store = store;
    }

    /** The lines on one side of the hit, oldest first. {@code complete} means that this side has no further lines. */
    private record Side(List<StoredLine> lines, boolean complete) {}

    /**
     * Returns a line with its context.
     *
     * @param limit the maximum number of lines on each side
     * @param all whether to include the lines of other services
     * @return the lines, or empty if the requested line is no longer stored
     * @throws DataAccessException if the store is unreachable
     */
    Optional<LineView.Around> around(LineId hit, int limit, boolean all) {
        Optional<StoredLine> line = lines(hit.block()).stream()
                .filter(one -> one.place() == hit.place())
                .findFirst();
        return line.map(found -> {
            // The second argument selects the side: false for older lines, and true for newer lines.
            Side older = readSide(hit, false, limit, all);
            Side newer = readSide(hit, true, limit, all);
            List<StoredLine> lines = new ArrayList<>(older.lines());
            lines.add(found);
            lines.addAll(newer.lines());
            return view(hit, lines, older.complete(), newer.complete());
        });
    }

    /** Returns the next page of context in one direction, or empty if {@code page} is invalid. */
    Optional<LineView.Around> nextPage(LineId hit, String page, int limit, boolean all) {
        Matcher parts = PAGE_TOKEN.matcher(page);
        return parts.matches()
                ? LineId.parse(parts.group(2)).map(from -> {
                    boolean newer = parts.group(1).equals("newer");
                    Side side = readSide(from, newer, limit, all);
                    // A page links only to the next page in its own direction.
                    return view(hit, side.lines(), newer || side.complete(), !newer || side.complete());
                })
                : Optional.empty();
    }

    /** Builds the response, with the page tokens for older and newer lines unless they are omitted. */
    private static LineView.Around view(LineId hit, List<StoredLine> lines, boolean first, boolean last) {
        List<LineView> views = LineView.of(lines);
        return new LineView.Around(
                views,
                hit.text(),
                first || views.isEmpty() ? null : "older-" + views.getFirst().id(),
                last || views.isEmpty() ? null : "newer-" + views.getLast().id());
    }

    private List<StoredLine> lines(long block) {
        List<StoredLine> lines = new ArrayList<>();
        index.get(block).ifPresent(found -> store.read(found, lines::add));
        return lines;
    }

    /**
     * Returns up to {@code limit} lines directly before or after a line. A block's id is the sequence number of its
     * first line.
     */
    private Side readSide(LineId from, boolean newer, int limit, boolean all) {
        Comparator<StoredLine> nearest = Comparator.comparingLong(StoredLine::place);
        // Keep the nearest lines in a heap, because blocks of different services overlap. One extra line shows that
        // there are more.
        PriorityQueue<StoredLine> found = new PriorityQueue<>(newer ? nearest.reversed() : nearest);
        for (Block block : blocks(from, newer, all)) {
            // Stop once a whole block lies beyond the heap's head, which is the farthest line that is kept.
            if (found.size() > limit
                    && (newer
                            ? block.id() > found.element().place()
                            : block.last() < found.element().place())) {
                break;
            }
            store.read(block, line -> {
                if (newer ? line.place() > from.place() : line.place() < from.place()) {
                    found.add(line);
                    if (found.size() > limit + 1) {
                        found.remove();
                    }
                }
            });
        }
        boolean complete = found.size() <= limit;
        if (!complete) {
            found.remove();
        }
        return new Side(found.stream().sorted(nearest).toList(), complete);
    }

    /** Returns the blocks that may have lines on the given side, nearest first. */
    private List<Block> blocks(LineId from, boolean newer, boolean all) {
        if (all) {
            List<Block> blocks = index.find(block -> newer ? block.last() > from.place() : block.id() < from.place());
            return newer
                    ? blocks.stream()
                            .sorted(Comparator.comparingLong(Block::id))
                            .toList()
                    : blocks;
        }
        List<Block> blocks = new ArrayList<>();
        index.get(from.block()).ifPresent(start -> {
            blocks.add(start);
            blocks.addAll(index.neighbours(start.service(), start.id(), newer));
        });
        return blocks;
    }
}
