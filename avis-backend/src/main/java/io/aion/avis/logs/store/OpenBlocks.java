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
    static final String OVERFLOW_SERVICE = "others";
    /** The memory limit for open blocks. Beyond it, {@link #releaseWritten} drops the least recently used blocks. */
    private static final int MAX_BYTES = 4 << 20;

    private final BlockIndex index;
    /** In access order, so that the least recently used block comes first. */
    private final Map<String, BlockBuilder> openByService = new LinkedHashMap<>(16, 0.75f, true);
    /** The blocks with unwritten lines, by id. */
    private final Map<Long, BlockBuilder> changedById = new LinkedHashMap<>();
    /** The services that have lines but are not in the index yet. */
    private final Set<String> unindexedServices = new HashSet<>();

    private long nextSequence;

    OpenBlocks(BlockIndex index) {
        this.index = index;
        this.nextSequence = index.lastSequence() + 1;
    }

    /**
     * Appends lines to their services' blocks, and adds them to {@code out} with their sequence numbers.
     *
     * @param position how far the source of these lines has been read, or {@code null}. All the lines must then come
     *     from that one source
     */
    void add(List<LogLine> lines, LogWriter.@Nullable SourcePosition position, List<StoredLine> out) {
        BlockBuilder block = null;
        for (LogLine line : lines) {
            LogLine accepted = applyServiceLimit(line);
            block = blockFor(accepted.service());
            out.add(block.add(nextSequence++, accepted));
        }
        if (block != null && position != null) {
            block.setReadPosition(position.instance(), position.position());
        }
    }

    /** Returns the line, or a copy under {@link #OVERFLOW_SERVICE} if its service is new and the limit is reached. */
    private LogLine applyServiceLimit(LogLine line) {
        String service = line.service();
        if (openByService.containsKey(service) || index.contains(service)) {
            return line;
        }
        if (index.serviceCount() + unindexedServices.size() < MAX_SERVICES) {
            unindexedServices.add(service);
            return line;
        }
        return new LogLine(
                OVERFLOW_SERVICE,
                line.instanceNumber(),
                line.stream(),
                line.level(),
                line.timestamp(),
                line.service() + ": " + line.text());
    }

    private BlockBuilder blockFor(String service) {
        BlockBuilder block = openByService.get(service);
        if (block == null || block.isFull()) {
            Map<String, String> positions = block == null
                    ? index.newest(service).map(Block::readPositions).orElse(Map.of())
                    : block.readPositions();
            block = new BlockBuilder(service, nextSequence, positions);
            openByService.put(service, block);
        }
        changedById.put(block.id(), block);
        return block;
    }

    /** Returns compressed snapshots of the changed blocks. The caller must write them before any later snapshots. */
    List<LogStore.CompressedBlock> takeChanged(long now) {
        List<LogStore.CompressedBlock> snapshots = new ArrayList<>();
        for (BlockBuilder block : changedById.values()) {
            byte[] lines = block.compress();
            snapshots.add(new LogStore.CompressedBlock(block.build(now, lines.length), lines));
        }
        changedById.clear();
        return snapshots;
    }

    /** Closes all blocks, so that further lines go into new ones. */
    void closeAll() {
        openByService.values().forEach(BlockBuilder::close);
    }

    /**
     * Frees memory after a write. Drops the full blocks, and then the least recently used ones down to
     * {@link #MAX_BYTES}. Keeps blocks that have unwritten lines.
     */
    void releaseWritten() {
        unindexedServices.removeIf(index::contains);
        openByService.values().removeIf(block -> block.isFull() && !changedById.containsKey(block.id()));
        long bytes =
                openByService.values().stream().mapToLong(BlockBuilder::size).sum();
        for (Iterator<BlockBuilder> iterator = openByService.values().iterator();
                bytes > MAX_BYTES && iterator.hasNext(); ) {
            BlockBuilder block = iterator.next();
            if (!changedById.containsKey(block.id())) {
                bytes -= block.size();
                iterator.remove();
            }
        }
    }
}
