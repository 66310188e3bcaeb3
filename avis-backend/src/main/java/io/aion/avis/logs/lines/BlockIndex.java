package io.aion.avis.logs.lines;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An in-memory index of all stored log blocks, by service. The index lets queries skip blocks that can't match.
 *
 * <p>A block holds consecutive, compressed lines of one service. Its id is the sequence number of its first line. A
 * block takes about 100 bytes in this index, compared with 10 to 20 KiB in the store. A block without lines is kept
 * only for its {@link #readPositions() read positions}.
 */
public final class BlockIndex {

    private final Map<String, ServiceBlocks> blocksByService = new HashMap<>();
    private long totalBytes;

    private static final class ServiceBlocks {
        private final NavigableMap<Long, Block> byId = new TreeMap<>();
        private long bytes;
        private long lines;

        /** Adds a block to the totals if {@code sign} is 1, or subtracts it if {@code sign} is -1. */
        private void updateTotals(Block block, int sign) {
            bytes += sign * block.storedBytes();
            lines += (long) sign * block.lineCount();
        }
    }

    /**
     * The storage statistics of one service. Times are in epoch milliseconds.
     *
     * @param oldestTimestamp the earliest timestamp in its oldest non-empty block, or that block's arrival time if that
     *     is earlier
     * @param newestArrival the arrival time of its newest line
     */
    public record ServiceUsage(String service, long lines, long bytes, long oldestTimestamp, long newestArrival) {}

    /** Adds a block, replacing any block with the same id. */
    public synchronized void put(Block block) {
        remove(block);
        ServiceBlocks entry = blocksByService.computeIfAbsent(block.service(), name -> new ServiceBlocks());
        entry.byId.put(block.id(), block);
        entry.updateTotals(block, 1);
        totalBytes += block.storedBytes();
    }

    /** Removes the block that has the same service and id. */
    public synchronized void remove(Block block) {
        ServiceBlocks entry = blocksByService.get(block.service());
        Block removed = entry == null ? null : entry.byId.remove(block.id());
        if (entry == null || removed == null) {
            return;
        }
        entry.updateTotals(removed, -1);
        totalBytes -= removed.storedBytes();
        if (entry.byId.isEmpty()) {
            blocksByService.remove(block.service());
        }
    }

    /** Returns the total stored size of all blocks. */
    public synchronized long totalBytes() {
        return totalBytes;
    }

    /** Returns the newest block of a service. */
    public synchronized Optional<Block> newest(String service) {
        ServiceBlocks entry = blocksByService.get(service);
        return entry == null
                ? Optional.empty()
                : Optional.of(entry.byId.lastEntry().getValue());
    }

    /** Returns whether the service has any block. */
    public synchronized boolean contains(String service) {
        return blocksByService.containsKey(service);
    }

    /** Returns the position up to which each instance's output is stored. */
    public synchronized Map<String, String> readPositions() {
        Map<String, String> positions = new HashMap<>();
        blocksByService
                .values()
                .forEach(entry ->
                        positions.putAll(entry.byId.lastEntry().getValue().readPositions()));
        return positions;
    }

    /** Returns the number of services that have blocks. */
    public synchronized int serviceCount() {
        return blocksByService.size();
    }

    /** Returns the highest sequence number, or 0 if there are no blocks. */
    public synchronized long lastSequence() {
        return blocksByService.values().stream()
                .mapToLong(entry -> entry.byId.lastEntry().getValue().lastSequence())
                .max()
                .orElse(0);
    }

    /**
     * Returns the latest trustworthy arrival time, in epoch milliseconds. The clock may have been wrong for a while, so
     * a time is trusted only if another block arrived at least the given duration after it.
     *
     * @return that time, or the newest arrival time if no block is old enough; empty if there are no blocks
     */
    public synchronized Optional<Long> trustedTime(Duration minGap) {
        List<Long> arrivalTimes = allBlocks()
                .map(Block::arrivedAt)
                .sorted(Comparator.reverseOrder())
                .toList();
        return arrivalTimes.stream()
                .filter(time -> time <= arrivalTimes.getFirst() - minGap.toMillis())
                .findFirst()
                .or(() -> arrivalTimes.stream().findFirst());
    }

    /** Returns the non-empty blocks that match, ordered by their last line, newest first. */
    public synchronized List<Block> find(Predicate<Block> filter) {
        return allBlocks()
                .filter(block -> block.lineCount() > 0 && filter.test(block))
                .sorted(Comparator.comparingLong(Block::lastSequence).reversed())
                .toList();
    }

    /**
     * Returns a service's non-empty blocks on one side of the given id, nearest first.
     *
     * @param isNewer true for the blocks after the id, and false for those before it
     */
    public synchronized List<Block> neighbours(String service, long id, boolean isNewer) {
        ServiceBlocks entry = blocksByService.get(service);
        if (entry == null) {
            return List.of();
        }
        NavigableMap<Long, Block> candidates = isNewer
                ? entry.byId.tailMap(id, false)
                : entry.byId.headMap(id, false).descendingMap();
        return candidates.values().stream()
                .filter(block -> block.lineCount() > 0)
                .toList();
    }

    /** Returns the block with this id, unless it is empty. */
    public synchronized Optional<Block> get(long id) {
        return blocksByService.values().stream()
                .flatMap(entry -> Optional.ofNullable(entry.byId.get(id)).stream())
                .filter(block -> block.lineCount() > 0)
                .findFirst();
    }

    private Stream<Block> allBlocks() {
        return blocksByService.values().stream().flatMap(entry -> entry.byId.values().stream());
    }

    /** Returns the statistics of each service that has lines, sorted by name. */
    public synchronized List<ServiceUsage> usage() {
        List<ServiceUsage> usages = new ArrayList<>();
        blocksByService.forEach((service, entry) -> entry.byId.values().stream()
                .filter(block -> block.lineCount() > 0)
                .findFirst()
                .ifPresent(oldest -> usages.add(new ServiceUsage(
                        service,
                        entry.lines,
                        entry.bytes,
                        // A sender's clock may be ahead.
                        Math.min(oldest.minTimestamp(), oldest.arrivedAt()),
                        entry.byId.lastEntry().getValue().arrivedAt()))));
        usages.sort(Comparator.comparing(ServiceUsage::service));
        return usages;
    }

    /** Returns the blocks of each service, oldest first. */
    synchronized Map<String, List<Block>> snapshot() {
        Map<String, List<Block>> copy = new HashMap<>();
        blocksByService.forEach((service, entry) -> copy.put(service, List.copyOf(entry.byId.values())));
        return copy;
    }
}
