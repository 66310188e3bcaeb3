package io.aion.avis.logs.store;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockBuilder;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StoredLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current, growing block of each service, and tracks which blocks have unwritten lines. A block is a batch of
 * one service's log lines that is compressed and stored together.
 */
final class OpenBlocks {

    /** The maximum number of service names. A sender might use a new tag for every line. */
    static final int MAX_SERVICES = 1_000;
    /** The service name for the lines of all further services. */
    static final String OTHERS = "others";
    /** The memory limit for open blocks. Beyond it, the least recently used blocks are closed. */
    private static final int MAX_BYTES = 4 << 20;

    private final BlockIndex index;
    /** In access order, so that the least recently used block comes first. */
    private final Map<String, BlockBuilder> open = new LinkedHashMap<>(16, 0.75f, true);
    /** The blocks with unwritten lines, by id. */
    private final Map<Long, BlockBuilder> changed = new LinkedHashMap<>();
    /** The services that have lines but are not in the index yet. */
    private final Set<String> unindexed = new HashSet<>();

    private long nextSequence;

    OpenBlocks(BlockIndex index) {
        this.index = index;
        this.nextSequence = index.lastSequence() + 1;
    }

    /**
     * Appends lines to their services' blocks, and adds them to {@code out} with their sequence numbers.
     *
     * @param source the read position of the source of all these lines, or {@code null}
     */
    void add(List<LogLine> lines, LogWriter.@Nullable SourcePosition source, List<StoredLine> out) {
        BlockBuilder block = null;
        for (LogLine line : lines) {
            LogLine named = limitServices(line);
            block = blockFor(named.service());
            out.add(block.add(nextSequence++, named));
        }
        if (block != null && source != null) {
            block.reached(source.instance(), source.position());
        }
    }

    /** Returns the line, or a copy under {@link #OTHERS} if its service is new and the limit is reached. */
    private LogLine limitServices(LogLine line) {
        String service = line.service();
        if (open.containsKey(service) || index.contains(service)) {
            return line;
        }
        if (index.serviceCount() + unindexed.size() < MAX_SERVICES) {
            unindexed.add(service);
            return line;
        }
        return new LogLine(
                OTHERS, line.number(), line.output(), line.level(), line.at(), line.service() + ": " + line.text());
    }

    private BlockBuilder blockFor(String service) {
        BlockBuilder block = open.get(service);
        if (block == null || block.isFull()) {
            Map<String, String> positions =
                    block == null ? index.newest(service).map(Block::reached).orElse(Map.of()) : block.reached();
            block = new BlockBuilder(service, nextSequence, positions);
            open.put(service, block);
        }
        changed.put(block.id(), block);
        return block;
    }

    /** Returns compressed snapshots of the changed blocks. The caller must write them before any later snapshots. */
    List<LogStore.Packed> takeChanged(long now) {
        List<LogStore.Packed> packed = new ArrayList<>();
        for (BlockBuilder block : changed.values()) {
            byte[] lines = block.compress();
            packed.add(new LogStore.Packed(block.block(now, lines.length), lines));
        }
        changed.clear();
        return packed;
    }

    /** Closes all blocks, so that further lines go into new ones. */
    void close() {
        open.values().forEach(BlockBuilder::close);
    }

    /**
     * Frees memory after a write. Drops the full blocks, and then the least recently used ones down to
     * {@link #MAX_BYTES}. Keeps blocks that have unwritten lines.
     */
    void releaseWritten() {
        unindexed.removeIf(index::contains);
        open.values().removeIf(block -> block.isFull() && !changed.containsKey(block.id()));
        long bytes = open.values().stream().mapToLong(BlockBuilder::size).sum();
        for (Iterator<BlockBuilder> oldest = open.values().iterator(); bytes > MAX_BYTES && oldest.hasNext(); ) {
            BlockBuilder block = oldest.next();
            if (!changed.containsKey(block.id())) {
                bytes -= block.size();
                oldest.remove();
            }
        }
    }
}
