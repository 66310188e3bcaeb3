package io.aion.avis.logs.lines;

import java.util.Map;

/**
 * The metadata of a block: consecutive log lines of one service that are stored as one document. Each line has a
 * sequence number, which counts across all services. The ranges of two blocks can therefore overlap, but only if the
 * blocks belong to different services. Times are in epoch milliseconds.
 *
 * @param id the sequence number of the first line
 * @param lastSequence the sequence number of the last line
 * @param lineCount the number of lines, or 0 if the block remains only to preserve its read positions
 * @param arrivedAt the arrival time of the last line
 * @param minTimestamp the earliest timestamp of a line
 * @param maxTimestamp the latest timestamp of a line
 * @param maxLevel the most severe level of a line
 * @param readPositions the position up to which each instance's output is stored, by instance name
 */
public record Block(
        long id,
        long lastSequence,
        String service,
        int lineCount,
        long storedBytes,
        long arrivedAt,
        long minTimestamp,
        long maxTimestamp,
        LineLevel maxLevel,
        Map<String, String> readPositions) {

    public Block {
        readPositions = Map.copyOf(readPositions);
    }

    /** Returns a copy without lines. It preserves the read positions, so that deleted output is not imported again. */
    Block withoutLines() {
        return new Block(
                id, lastSequence, service, 0, 0, arrivedAt, minTimestamp, maxTimestamp, LineLevel.NONE, readPositions);
    }
}
