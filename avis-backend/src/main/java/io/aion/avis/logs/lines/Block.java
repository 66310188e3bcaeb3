package io.aion.avis.logs.lines;

import java.util.Map;

/**
 * The metadata of a block: consecutive log lines of one service that are stored as one document. Each line has a
 * sequence number, which counts across all services. The ranges of two blocks can therefore overlap, but only if the
 * blocks belong to different services. Times are in epoch milliseconds.
 *
 * @param id the sequence number of the first line
 * @param last the sequence number of the last line
 * @param lines the number of lines, or 0 if the block remains only to preserve its read positions
 * @param arrived the arrival time of the last line
 * @param from the earliest timestamp of a line
 * @param to the latest timestamp of a line
 * @param worst the most severe level of a line
 * @param reached the position up to which each instance's output is stored, by instance name
 */
public record Block(
        long id,
        long last,
        String service,
        int lines,
        long bytes,
        long arrived,
        long from,
        long to,
        Level worst,
        Map<String, String> reached) {

    public Block {
        reached = Map.copyOf(reached);
    }

    /** Returns a copy without lines. It preserves the read positions, so that deleted output is not imported again. */
    Block emptied() {
        return new Block(id, last, service, 0, 0, arrived, from, to, Level.NONE, reached);
    }
}
