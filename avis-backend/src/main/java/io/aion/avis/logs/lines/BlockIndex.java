package io.aion.avis.logs.lines;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An in-memory index of all stored log blocks, by service. A block is a compressed run of one service's lines, and its
 * id is the sequence number of its first line. The index lets queries skip blocks that can't match. A block takes about
 * 100 bytes in this index, compared with 10 to 20 KiB in the store.
 *
 * <p>A block without lines is kept only for its {@link #readPositions() read positions}.
 */
public final class BlockIndex {

    private final Map<String, Blocks> services = new HashMap<>();
    private long bytes;

    private static final class Blocks {
        private final NavigableMap<Long, Block> byId = new TreeMap<>();
        private long bytes;
        private long lines;

        /** Adds a block to the totals if {@code sign} is 1, or subtracts it if {@code sign} is -1. */
        private void count(Block block, int sign) {
            bytes += sign * block.bytes();
            lines += (long) sign * block.lines();
        }
    }

    /**
     * The storage statistics of one service. Times are in epoch milliseconds.
     *
     * @param oldest the earliest timestamp in its oldest block
     * @param newest the arrival time of its newest line
     */
    public record Share(String service, long lines, long bytes, long oldest, long newest) {}

    /** Adds a block, replacing any block with the same id. */
    public synchronized void put(Block block) {
        remove(block);
        Blocks entry = services.computeIfAbsent(block.service(), name -> new Blocks());
        entry.byId.put(block.id(), block);
        entry.count(block, 1);
        bytes += block.bytes();
    }

    /** Removes the block that has the same service and id. */
    public synchronized void remove(Block block) {
        Blocks entry = services.get(block.service());
        Block removed = entry == null ? null : entry.byId.remove(block.id());
        if (entry == null || removed == null) {
            return;
        }
        entry.count(removed, -1);
        bytes -= removed.bytes();
        if (entry.byId.isEmpty()) {
            services.remove(block.service());
        }
    }

    /** Returns the total stored size of all blocks. */
    public synchronized long bytes() {
        return bytes;
    }

    /** Returns the newest block of a service. */
    public synchronized Optional<Block> newest(String service) {
        Blocks entry = services.get(service);
        return entry == null
                ? Optional.empty()
                : Optional.of(entry.byId.lastEntry().getValue());
    }

    /** Returns whether the service has any block. */
    public synchronized boolean contains(String service) {
        return services.containsKey(service);
    }

    /** Returns the position up to which each instance's output is stored. */
    public synchronized Map<String, String> readPositions() {
        Map<String, String> positions = new HashMap<>();
        services.values()
                .forEach(entry ->
                        positions.putAll(entry.byId.lastEntry().getValue().reached()));
        return positions;
    }

    /** Returns the number of services that have blocks. */
    public synchronized int serviceCount() {
        return services.size();
    }

    /** Returns the highest sequence number, or 0 if there are no blocks. */
    public synchronized long lastSequence() {
        return services.values().stream()
                .mapToLong(entry -> entry.byId.lastEntry().getValue().last())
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
        List<Long> arrived = services.values().stream()
                .flatMap(entry -> entry.byId.values().stream())
                .map(Block::arrived)
                .sorted(Comparator.reverseOrder())
                .toList();
        return arrived.stream()
                .filter(date -> date <= arrived.getFirst() - minGap.toMillis())
                .findFirst()
                .or(() -> arrived.stream().findFirst());
    }

    /** Returns the non-empty blocks that match, ordered by their last line, newest first. */
    public synchronized List<Block> find(Predicate<Block> filter) {
        List<Block> found = new ArrayList<>();
        for (Blocks entry : services.values()) {
            collect(entry.byId.values(), filter, found);
        }
        found.sort(Comparator.comparingLong(Block::last).reversed());
        return found;
    }

    /**
     * Returns a service's non-empty blocks on one side of the given id, nearest first.
     *
     * @param newer true for the blocks after the id, and false for those before it
     */
    public synchronized List<Block> neighbours(String service, long id, boolean newer) {
        Blocks entry = services.get(service);
        if (entry == null) {
            return List.of();
        }
        NavigableMap<Long, Block> side = newer
                ? entry.byId.tailMap(id, false)
                : entry.byId.headMap(id, false).descendingMap();
        List<Block> found = new ArrayList<>();
        collect(side.values(), block -> true, found);
        return found;
    }

    /** Returns the block with this id, unless it is empty. */
    public synchronized Optional<Block> get(long id) {
        return services.values().stream()
                .flatMap(entry -> Optional.ofNullable(entry.byId.get(id)).stream())
                .filter(block -> block.lines() > 0)
                .findFirst();
    }

    private static void collect(Collection<Block> blocks, Predicate<Block> filter, List<Block> out) {
        for (Block block : blocks) {
            if (block.lines() > 0 && filter.test(block)) {
                out.add(block);
            }
        }
    }

    /** Returns the statistics of each service that has lines, sorted by name. */
    public synchronized List<Share> usage() {
        List<Share> shares = new ArrayList<>();
        services.forEach((service, entry) -> entry.byId.values().stream()
                .filter(block -> block.lines() > 0)
                .findFirst()
                .ifPresent(oldest -> shares.add(new Share(
                        service,
                        entry.lines,
                        entry.bytes,
                        // A sender's clock may be ahead.
                        Math.min(oldest.from(), oldest.arrived()),
                        entry.byId.lastEntry().getValue().arrived()))));
        shares.sort(Comparator.comparing(Share::service));
        return shares;
    }

    /** Returns the blocks of each service, oldest first. */
    synchronized Map<String, List<Block>> all() {
        Map<String, List<Block>> all = new HashMap<>();
        services.forEach((service, entry) -> all.put(service, List.copyOf(entry.byId.values())));
        return all;
    }
}
