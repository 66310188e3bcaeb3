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
     * Each container can have two incomplete lines: one on stdout and one on stderr. Beyond this limit, the oldest
     * incomplete line is emitted as it is.
     */
    private static final int MAX_LINES = 8;
    /** Limits a line to 1 MiB of pieces, because a progress bar may never end its line. */
    private static final int MAX_PIECES = 64;
    /** The number of bytes to keep per line. UTF-8 needs at most three for each Java char. */
    private static final int MAX_BYTES = 3 * LogLine.MAX_CHARS;

    private final Consumer<LogLine> out;
    private final SequencedMap<String, Pieces> unfinished = new LinkedHashMap<>();

    private static final class Pieces {
        private final SentRecord first;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private int count;
        private long droppedCharacters;

        Pieces(SentRecord first) {
            this.first = first;
        }

        void add(byte[] piece) {
            count++;
            int kept = Math.min(piece.length, MAX_BYTES - bytes.size());
            bytes.write(piece, 0, kept);
            for (int i = kept; i < piece.length; i++) {
                // UTF-8 continuation bytes have the form 10xxxxxx, and do not count as characters.
                boolean continuesCharacter = (piece[i] & 0xC0) == 0x80;
                droppedCharacters += continuesCharacter ? 0 : 1;
            }
        }

        LogLine line() {
            return first.line(bytes.toByteArray(), droppedCharacters);
        }
    }

    /** Creates a joiner that passes each complete line to {@code out}. */
    public LineJoiner(Consumer<LogLine> out) {
        this.out = out;
    }

    /** Adds a record, and emits its line if that is now complete. */
    public void add(SentRecord record) {
        if (record.last() && !unfinished.containsKey(record.lineId())) {
            out.accept(record.line());
            return;
        }
        Pieces pieces = unfinished.computeIfAbsent(record.lineId(), _ -> new Pieces(record));
        pieces.add(record.message());
        if (record.last() || pieces.count == MAX_PIECES) {
            unfinished.remove(record.lineId());
            out.accept(pieces.line());
        } else if (unfinished.size() > MAX_LINES) {
            out.accept(unfinished.pollFirstEntry().getValue().line());
        }
    }

    public boolean isWaiting() {
        return !unfinished.isEmpty();
    }

    /** Emits all incomplete lines as they are. */
    public void flush() {
        unfinished.values().forEach(pieces -> out.accept(pieces.line()));
        unfinished.clear();
    }
}
