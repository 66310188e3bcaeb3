package io.aion.avis.logs.forward;

import io.aion.avis.logs.lines.LogLine;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Joins the pieces into which container engines split lines longer than 16 KiB. Serves one sender, and is not
 * thread-safe.
 */
public final class LineJoiner {

    /**
     * The maximum number of incomplete lines. Above this number, the oldest one is emitted as it is. Each container can
     * have two incomplete lines: one on stdout and one on stderr.
     */
    private static final int MAX_INCOMPLETE_LINES = 8;
    /** Limits a line to 1 MiB of pieces, because a progress bar may never end its line. */
    private static final int MAX_PIECES_PER_LINE = 64;
    /** The number of bytes to keep per line. UTF-8 needs at most three for each Java char. */
    private static final int MAX_LINE_BYTES = 3 * LogLine.MAX_CHARS;

    private final Consumer<LogLine> out;
    private final SequencedMap<String, IncompleteLine> incompleteLines = new LinkedHashMap<>();

    private static final class IncompleteLine {
        private final ReceivedRecord firstPiece;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private int pieceCount;
        private long droppedCharacters;

        IncompleteLine(ReceivedRecord firstPiece) {
            this.firstPiece = firstPiece;
        }

        void add(byte[] piece) {
            pieceCount++;
            int keptBytes = Math.min(piece.length, MAX_LINE_BYTES - bytes.size());
            bytes.write(piece, 0, keptBytes);
            for (int i = keptBytes; i < piece.length; i++) {
                // UTF-8 continuation bytes have the form 10xxxxxx, and do not count as characters.
                boolean continuesCharacter = (piece[i] & 0xC0) == 0x80;
                droppedCharacters += continuesCharacter ? 0 : 1;
            }
        }

        LogLine toLogLine() {
            return firstPiece.toLogLine(bytes.toByteArray(), droppedCharacters);
        }
    }

    /** Creates a joiner that passes each complete line to {@code out}. */
    public LineJoiner(Consumer<LogLine> out) {
        this.out = out;
    }

    /** Adds a record, and emits its line if that is now complete. */
    public void add(ReceivedRecord record) {
        if (record.isLastPiece() && !incompleteLines.containsKey(record.lineId())) {
            out.accept(record.toLogLine());
            return;
        }
        IncompleteLine line = incompleteLines.computeIfAbsent(record.lineId(), _ -> new IncompleteLine(record));
        line.add(record.message());
        if (record.isLastPiece() || line.pieceCount == MAX_PIECES_PER_LINE) {
            incompleteLines.remove(record.lineId());
            out.accept(line.toLogLine());
        } else if (incompleteLines.size() > MAX_INCOMPLETE_LINES) {
            out.accept(incompleteLines.pollFirstEntry().getValue().toLogLine());
        }
    }

    public boolean hasIncompleteLines() {
        return !incompleteLines.isEmpty();
    }

    /** Emits all incomplete lines as they are. */
    public void flush() {
        incompleteLines.values().forEach(line -> out.accept(line.toLogLine()));
        incompleteLines.clear();
    }
}
