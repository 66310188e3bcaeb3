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
    private static final long PAUSE_MILLIS = 500;
    /** After a stream has paused this long, even an incomplete stack trace is emitted. */
    private static final long LONG_PAUSE_MILLIS = 10_000;

    private final Consumer<Entry> out;
    /** The streams by {@link #key}, in access order, so that the least recently used stream comes first. */
    private final Map<Integer, Output> streams = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Output {
        private final EntryAssembler assembler;
        private long lastLineAt;

        Output(EntryAssembler assembler) {
            this.assembler = assembler;
        }
    }

    /** Creates an instance that passes each complete entry to {@code out}. */
    public StreamAssemblers(Consumer<Entry> out) {
        this.out = out;
    }

    /** Returns a key for a line's instance and stream. The two low bits hold the stream. */
    public static int key(StoredLine line) {
        return line.line().number() << 2 | line.line().output().ordinal();
    }

    /**
     * Adds the next line.
     *
     * @param rule the name of the matching rule, or empty
     * @param now the monotonic time, in milliseconds
     * @param maxStreams the maximum number of streams; beyond it, the least recently used one is closed
     */
    public void add(StoredLine line, String rule, long now, int maxStreams) {
        Output output = streams.get(key(line));
        if (output == null) {
            for (Iterator<Output> oldest = streams.values().iterator(); streams.size() >= maxStreams; oldest.remove()) {
                oldest.next().assembler.flush();
            }
            output = new Output(new EntryAssembler(out));
            streams.put(key(line), output);
        }
        output.lastLineAt = now;
        output.assembler.add(line, rule);
    }

    /** Emits the open entries of streams that have paused. */
    public void pause(long now) {
        for (Output output : streams.values()) {
            if (now - output.lastLineAt >= PAUSE_MILLIS) {
                output.assembler.pause(now - output.lastLineAt >= LONG_PAUSE_MILLIS);
            }
        }
    }

    /** Closes the open entry of this line's stream. */
    public void flush(StoredLine line) {
        Output output = streams.get(key(line));
        if (output != null) {
            output.assembler.flush();
        }
    }

    /** Closes all open entries. */
    public void flush() {
        streams.values().forEach(output -> output.assembler.flush());
    }

    /** Drops the matching lines, and the open entries that depend on them. */
    public void erase(Predicate<LogLine> isErased) {
        streams.values().forEach(output -> output.assembler.erase(line -> isErased.test(line.line())));
    }

    /** Returns, by stream key, the sequence number of the first line that has not been emitted. */
    public Map<Integer, Long> firstPending() {
        Map<Integer, Long> waiting = new HashMap<>();
        streams.forEach((key, output) -> {
            if (output.assembler.firstPending() > 0) {
                waiting.put(key, output.assembler.firstPending());
            }
        });
        return waiting;
    }

    /** Returns the last lines of the most recently active stream. */
    public List<StoredLine> recent() {
        return streams.isEmpty()
                ? List.of()
                : List.copyOf(streams.values()).getLast().assembler.recent();
    }
}
