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
 * @param maxAgeMillis how long a line is kept after its arrival
 * @param maxBytes the maximum stored size of all blocks
 */
public record LogRetention(long maxAgeMillis, long maxBytes) {

    /** The start of 2020. An earlier time means that the clock was not set. */
    private static final long MIN_VALID_EPOCH_MILLIS = 1_577_836_800_000L;

    /** When the size limit is exceeded, an extra 1/32 of the limit is freed. */
    private static final int MARGIN_DIVISOR = 32;

    /**
     * The deletions to carry out.
     *
     * @param toDelete the blocks to delete
     * @param toEmpty the blocks that lose their lines, but remain to preserve their service's read positions
     */
    public record DeletionPlan(List<Block> toDelete, List<Block> toEmpty) {
        public boolean isEmpty() {
            return toDelete.isEmpty() && toEmpty.isEmpty();
        }
    }

    /** The remaining blocks of one service, oldest first. */
    private static final class BlockQueue {
        private final Deque<Block> blocks;
        private long bytes;

        BlockQueue(List<Block> blocks) {
            this.blocks = new ArrayDeque<>(blocks);
            this.bytes = blocks.stream().mapToLong(Block::storedBytes).sum();
        }

        Block removeOldest() {
            Block oldest = blocks.removeFirst();
            bytes -= oldest.storedBytes();
            return oldest;
        }
    }

    /** Plans the deletions for the time {@code now}, in epoch milliseconds. */
    public DeletionPlan plan(BlockIndex index, long now) {
        Map<String, List<Block>> blocksByService = index.snapshot();
        List<Block> removed = new ArrayList<>();
        PriorityQueue<BlockQueue> bySize = new PriorityQueue<>(
                Comparator.<BlockQueue>comparingLong(queue -> queue.bytes).reversed());
        Map<Long, Long> arrivalById = arrivalTimes(blocksByService, now);
        long bytes = 0;
        for (List<Block> blocks : blocksByService.values()) {
            BlockQueue queue = new BlockQueue(blocks);
            while (!queue.blocks.isEmpty()
                    && arrivalById.getOrDefault(queue.blocks.getFirst().id(), now) < now - maxAgeMillis) {
                removed.add(queue.removeOldest());
            }
            bytes += queue.bytes;
            bySize.add(queue);
        }
        // Free a little extra space, so that not every write triggers a deletion.
        long targetBytes = bytes > maxBytes ? maxBytes - maxBytes / MARGIN_DIVISOR : maxBytes;
        while (bytes > targetBytes) {
            BlockQueue largest = bySize.remove();
            if (largest.blocks.isEmpty()) {
                break;
            }
            Block oldest = largest.removeOldest();
            removed.add(oldest);
            bytes -= oldest.storedBytes();
            bySize.add(largest);
        }
        return planRemoval(removed, index);
    }

    /**
     * Plans the removal of the given blocks. If a service's newest block holds read positions, it is emptied instead of
     * deleted. The positions tell where to resume reading each instance's output.
     */
    public static DeletionPlan planRemoval(List<Block> removed, BlockIndex index) {
        List<Block> toDelete = new ArrayList<>();
        List<Block> toEmpty = new ArrayList<>();
        for (Block block : removed) {
            boolean isNewest =
                    index.newest(block.service()).filter(block::equals).isPresent();
            if (!isNewest || block.readPositions().isEmpty()) {
                toDelete.add(block);
            } else if (block.lineCount() > 0) {
                toEmpty.add(block.withoutLines());
            }
        }
        return new DeletionPlan(toDelete, toEmpty);
    }

    /**
     * Returns each block's arrival time by id. A device without a clock battery may record impossible times: before
     * 2020, or in the future. A block with such a time gets the last valid time of the blocks before it, or the current
     * time if there is none.
     */
    private static Map<Long, Long> arrivalTimes(Map<String, List<Block>> blocksByService, long now) {
        List<Block> blocks = blocksByService.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Block::lastSequence))
                .toList();
        Map<Long, Long> arrivalById = new HashMap<>();
        long lastValid = now;
        for (Block block : blocks) {
            if (block.arrivedAt() >= MIN_VALID_EPOCH_MILLIS && block.arrivedAt() <= now) {
                lastValid = block.arrivedAt();
            }
            arrivalById.put(block.id(), lastValid);
        }
        return arrivalById;
    }
}
