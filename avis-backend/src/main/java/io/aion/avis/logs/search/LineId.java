package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.StoredLine;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a log line. Lines are numbered in order of arrival, and stored in blocks of consecutive lines of one
 * service.
 *
 * @param blockId the id of the line's block, which is the sequence number of the block's first line
 * @param sequence the line's own sequence number
 */
public record LineId(long blockId, long sequence) {

    private static final Pattern PATTERN = Pattern.compile("(\\d{1,18})-(\\d{1,18})");

    static Optional<LineId> parse(String text) {
        Matcher matcher = PATTERN.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long blockId = Long.parseLong(matcher.group(1));
        return Optional.of(new LineId(blockId, blockId + Long.parseLong(matcher.group(2))));
    }

    /** Returns the id of a stored line. */
    public static LineId of(StoredLine line) {
        return new LineId(line.blockId(), line.sequence());
    }

    /** Formats the id for the HTTP API: the block's id, a dash, and the line's offset from that id. */
    public String format() {
        return blockId + "-" + (sequence - blockId);
    }
}
