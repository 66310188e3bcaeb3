package io.aion.avis.logs.forward;

import io.aion.avis.logs.lines.Level;
import io.aion.avis.logs.lines.Levels;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.Output;
import java.nio.charset.StandardCharsets;

/**
 * A received log record: a whole line, or a piece of one.
 *
 * @param level the level from a field of the record
 * @param at the timestamp, in epoch milliseconds
 * @param message the text in UTF-8; a piece may start or end within a character
 * @param others the remaining fields as JSON, without the enclosing braces
 * @param lineId the id that all pieces of a line share, or empty for a whole line
 * @param last whether this is the line's last piece
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and copying each line would be slow
public record SentRecord(
        String service,
        Output output,
        Level level,
        long at,
        byte[] message,
        String others,
        String lineId,
        boolean last) {

    /** Converts this record alone to a line. */
    public LogLine line() {
        return line(message, 0);
    }

    /**
     * Builds a line from this record's metadata and the joined text.
     *
     * @param dropped the number of characters already cut from the end of {@code whole}
     */
    LogLine line(byte[] whole, long dropped) {
        int length = whole.length > 0 && whole[whole.length - 1] == '\n' ? whole.length - 1 : whole.length;
        String text = new String(whole, 0, length, StandardCharsets.UTF_8);
        if (!others.isEmpty()) {
            text = (text.isEmpty() ? "" : text + " ") + "{" + others + "}";
        }
        // The instance number is 0, because only AION's own microservices have one.
        return new LogLine(
                service, 0, output, level == Level.NONE ? Levels.of(text) : level, at, LogLine.truncate(text, dropped));
    }
}
