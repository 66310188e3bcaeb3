package io.aion.avis.logs.forward;

import io.aion.avis.logs.lines.LevelDetector;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import java.nio.charset.StandardCharsets;

/**
 * A received log record: a whole line, or a piece of one.
 *
 * @param level the level from a field of the record, or {@code NONE} to detect it from the text
 * @param timestamp the timestamp, in epoch milliseconds
 * @param message the text in UTF-8; a piece may start or end within a character
 * @param extraFields the remaining fields as JSON, without the enclosing braces
 * @param lineId the id that all pieces of a line share, or empty for a whole line
 * @param isLastPiece whether this is the line's last piece
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and copying each line would be slow
public record ReceivedRecord(
        String service,
        StandardStream stream,
        LineLevel level,
        long timestamp,
        byte[] message,
        String extraFields,
        String lineId,
        boolean isLastPiece) {

    /** Converts this record alone to a line. */
    public LogLine toLogLine() {
        return toLogLine(message, 0);
    }

    /**
     * Builds a line from this record's metadata and the joined text.
     *
     * @param droppedChars the number of characters already cut from the end of {@code joinedText}
     */
    LogLine toLogLine(byte[] joinedText, long droppedChars) {
        // Drop a trailing line break.
        int length = joinedText.length > 0 && joinedText[joinedText.length - 1] == '\n'
                ? joinedText.length - 1
                : joinedText.length;
        String text = new String(joinedText, 0, length, StandardCharsets.UTF_8);
        if (!extraFields.isEmpty()) {
            text = (text.isEmpty() ? "" : text + " ") + "{" + extraFields + "}";
        }
        // The instance number is 0, because only AION's own microservices have one.
        return new LogLine(
                service,
                0,
                stream,
                level == LineLevel.NONE ? LevelDetector.detect(text) : level,
                timestamp,
                LogLine.truncate(text, droppedChars));
    }
}
