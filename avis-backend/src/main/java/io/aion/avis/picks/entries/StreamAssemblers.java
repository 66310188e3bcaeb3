package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StoredLine;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Separates a service's interleaved log lines by instance and stream (stdout or stderr). Each stream has an
 * {@link EntryAssembler}, which combines its lines into entries such as stack traces.
 */
public final class StreamAssemblers {

    /** After a stream has paused this long, its open entries are emitted, except for incomplete stack traces. */
    private static final long SHORT_PAUSE_MILLIS = 500;
    /** After a stream has paused this long, even an incomplete stack trace is emitted. */
    private static final long LONG_PAUSE_MILLIS = 10_000;

    private final Consumer<LogicalEntry> out;
    /** The streams by {@link #streamKey}, in access order, so that the least recently used stream comes first. */
    private final Map<Integer, StreamState> streams = new LinkedHashMap<>(16, 0.75f, true);

    private static final class StreamState {
        private final EntryAssembler assembler;
        private long lastLineMillis;

        StreamState(EntryAssembler assembler) {
            this.assembler = assembler;
        }
    }

    /** Creates an instance that passes each complete entry to {@code out}. */
    public StreamAssemblers(Consumer<LogicalEntry> out) {
        this.out = out;
    }

    /** Returns a key for a line's instance and stream. The two low bits hold the stream. */
    public static int streamKey(StoredLine line) {
        return line.line().instanceNumber() << 2 | line.line().stream().ordinal();
    }

    /**
     * Adds the next line.
     *
     * @param rule the name of the user's rule in {@code avis-rules.yml} that matches the line, or empty
     * @param now the monotonic time, in milliseconds
     * @param maxStreams the maximum number of streams; beyond it, the least recently used one is closed
     */
    public void add(StoredLine line, String rule, long now, int maxStreams) {
        StreamState stream = streams.get(streamKey(line));
        if (stream == null) {
            for (Iterator<StreamState> iterator = streams.values().iterator();
                    streams.size() >= maxStreams;
                    iterator.remove()) {
                iterator.next().assembler.flush();
            }
            stream = new StreamState(new EntryAssembler(out));
            streams.put(streamKey(line), stream);
        }
        stream.lastLineMillis = now;
        stream.assembler.add(line, rule);
    }

    /** Emits the open entries of streams that have paused. {@code now} is the monotonic time, in milliseconds. */
    public void emitPaused(long now) {
        for (StreamState stream : streams.values()) {
            if (now - stream.lastLineMillis >= SHORT_PAUSE_MILLIS) {
                stream.assembler.onPause(now - stream.lastLineMillis >= LONG_PAUSE_MILLIS);
            }
        }
    }

    /** Emits and closes the open entries of this line's stream. */
    public void flush(StoredLine line) {
        StreamState stream = streams.get(streamKey(line));
        if (stream != null) {
            stream.assembler.flush();
        }
    }

    /** Emits and closes all open entries. */
    public void flush() {
        streams.values().forEach(stream -> stream.assembler.flush());
    }

    /** Drops the matching lines, and the open entries that depend on them. */
    public void erase(Predicate<LogLine> isErased) {
        streams.values().forEach(stream -> stream.assembler.erase(line -> isErased.test(line.line())));
    }

    /** Returns, by stream key, the sequence number of the first line that has not been emitted. */
    public Map<Integer, Long> firstPendingSequences() {
        Map<Integer, Long> sequences = new HashMap<>();
        streams.forEach((key, stream) -> {
            if (stream.assembler.firstPendingSequence() > 0) {
                sequences.put(key, stream.assembler.firstPendingSequence());
            }
        });
        return sequences;
    }

    /** Returns the last lines of the most recently active stream. */
    public List<StoredLine> recentLines() {
        return streams.isEmpty()
                ? List.of()
                : List.copyOf(streams.values()).getLast().assembler.recentLines();
    }
}
