package io.aion.avis.logs.lines;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Decides which blocks of log lines to delete. It first deletes the blocks that have expired. Above the size limit, it
 * then repeatedly deletes the oldest block of the largest service. Each service thus gets an equal share, plus any
 * space that others leave unused.
 *
 * @param maxAge how long a line is kept after its arrival
 * @param maxBytes the maximum stored size of all blocks
 */
public record Retention(long maxAge, long maxBytes) {

    /** The start of 2020. An earlier time means that the clock was not set. */
    private static final long MIN_VALID_TIME = 1_577_836_800_000L;

    /** Deleting for size frees an extra 1/32 of the limit. */
    private static final int MARGIN = 32;

    /**
     * The deletions to carry out.
     *
     * @param gone the blocks to delete
     * @param emptied the blocks that lose their lines, but remain to preserve their service's read positions
     */
    public record Plan(List<Block> gone, List<Block> emptied) {
        public boolean isEmpty() {
            return gone.isEmpty() && emptied.isEmpty();
        }
    }

    /** The remaining blocks of one service, oldest first. */
    private static final class Service {
        private final Deque<Block> blocks;
        private long bytes;

        Service(List<Block> blocks) {
            this.blocks = new ArrayDeque<>(blocks);
            this.bytes = blocks.stream().mapToLong(Block::bytes).sum();
        }

        Block removeOldest() {
            Block oldest = blocks.removeFirst();
            bytes -= oldest.bytes();
            return oldest;
        }
    }

    /** Plans the deletions for the time {@code now}, in epoch milliseconds. */
    public Plan plan(BlockIndex index, long now) {
        Map<String, List<Block>> all = index.all();
        List<Block> removed = new ArrayList<>();
        PriorityQueue<Service> bySize = new PriorityQueue<>(
                Comparator.<Service>comparingLong(service -> service.bytes).reversed());
        Map<Long, Long> dates = arrivalTimes(all, now);
        long bytes = 0;
        for (List<Block> blocks : all.values()) {
            Service service = new Service(blocks);
            while (!service.blocks.isEmpty()
                    && dates.getOrDefault(service.blocks.getFirst().id(), now) < now - maxAge) {
                removed.add(service.removeOldest());
            }
            bytes += service.bytes;
            bySize.add(service);
        }
        // Free a little extra space, so that not every write triggers a deletion.
        long target = bytes > maxBytes ? maxBytes - maxBytes / MARGIN : maxBytes;
        while (bytes > target) {
            Service largest = bySize.remove();
            if (largest.blocks.isEmpty()) {
                break;
            }
            Block oldest = largest.removeOldest();
            removed.add(oldest);
            bytes -= oldest.bytes();
            bySize.add(largest);
        }
        return planRemoval(removed, index);
    }

    /**
     * Plans the removal of the given blocks. If a service's newest block holds read positions, it is emptied instead of
     * deleted. The positions tell where to resume reading each instance's output.
     */
    public static Plan planRemoval(List<Block> removed, BlockIndex index) {
        List<Block> gone = new ArrayList<>();
        List<Block> emptied = new ArrayList<>();
        for (Block block : removed) {
            boolean newest = index.newest(block.service()).filter(block::equals).isPresent();
            if (!newest || block.reached().isEmpty()) {
                gone.add(block);
            } else if (block.lines() > 0) {
                emptied.add(block.emptied());
            }
        }
        return new Plan(gone, emptied);
    }

    /**
     * Returns each block's arrival time by id. A device without a clock battery may record impossible times. Such a
     * block gets the previous block's time, or the current time if it is the first.
     */
    private static Map<Long, Long> arrivalTimes(Map<String, List<Block>> all, long now) {
        List<Block> blocks = all.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Block::last))
                .toList();
        Map<Long, Long> dates = new HashMap<>();
        long lastValid = now;
        for (Block block : blocks) {
            if (block.arrived() >= MIN_VALID_TIME && block.arrived() <= now) {
                lastValid = block.arrived();
            }
            dates.put(block.id(), lastValid);
        }
        return dates;
    }
}
