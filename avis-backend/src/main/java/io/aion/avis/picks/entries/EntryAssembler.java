package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.Level;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.lines.VisibleText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Combines the lines of one output stream into multi-line entries such as stack traces. The stream may mix stdout,
 * stderr and child processes, so a trace can resume after unrelated lines.
 *
 * <p>At most two entries are open for more lines: the current entry, and one interrupted trace. Each entry is emitted
 * once, with the recent lines as its context. An entry may stay open after it is emitted; see {@link #pause}.
 */
public final class EntryAssembler {

    private static final int RECENT_LINES = 4;
    /** The number of characters to keep of each line, which is enough to extract its message. */
    private static final int MAX_CHARS = 1_000;
    /** The maximum time between two lines of one stack trace. */
    private static final long MAX_GAP_MILLIS = 1_000;
    /** The maximum number of entries to defer behind an incomplete stack trace. */
    private static final int MAX_HELD = 100;

    private final Consumer<Entry> out;
    private final Deque<StoredLine> recent = new ArrayDeque<>(RECENT_LINES + 1);
    /** The complete entries that follow the interrupted trace. They are deferred to preserve the order. */
    private final List<Entry> held = new ArrayList<>();

    private @Nullable OpenEntry current;
    /** A stack trace that unrelated lines have interrupted, and that may still resume. */
    private @Nullable OpenEntry interrupted;

    /** The recent lines at the moment of the interruption, as context for that trace. */
    private List<StoredLine> beforeInterrupted = List.of();

    /** Creates an assembler that passes each complete entry to {@code out}. */
    public EntryAssembler(Consumer<Entry> out) {
        this.out = out;
    }

    /**
     * Adds the next line.
     *
     * @param rule the name of the user's rule in {@code avis-rules.yml} that matches the line, or empty
     */
    public void add(StoredLine line, String rule) {
        String text = VisibleText.withoutColours(line.line().text());
        LineShape shape = LineShape.of(text);
        if (shape == LineShape.BLANK) {
            return;
        }
        StoredLine kept = truncate(line, text);
        Level level = line.line().level();
        if (interrupted != null) {
            tryResume(interrupted, kept, shape, rule);
        }
        TraceState next = current == null ? TraceState.NONE : current.nextState(shape, level, rule);
        if (current != null && next != TraceState.NONE) {
            current.append(kept, shape, next, rule);
        } else {
            leaveCurrent();
            current = new OpenEntry(kept, shape, rule);
        }
        recent.add(kept);
        if (recent.size() > RECENT_LINES) {
            recent.remove();
        }
    }

    /** Resumes the interrupted trace if the line belongs to it rather than to the current entry. */
    private void tryResume(OpenEntry trace, StoredLine line, LineShape shape, String rule) {
        if (Math.abs(line.line().at() - trace.lastTime()) > MAX_GAP_MILLIS) {
            emit(trace, beforeInterrupted);
            interrupted = null;
            return;
        }
        // The current entry takes precedence if it is a trace itself, or may become one.
        boolean canSwitch = current == null || (current.isPlain() && !current.mayBeginTrace());
        boolean follows = trace.mayResumeWith(shape);
        if (canSwitch && follows && trace.nextState(shape, line.line().level(), rule) != TraceState.NONE) {
            leaveCurrent();
            current = trace;
            interrupted = null;
        }
    }

    /**
     * Leaves the current entry, because the next line does not belong to it. If the entry may be a stack trace, it is
     * kept as {@link #interrupted}. Any other entry is emitted, or deferred until the interrupted trace has been
     * emitted.
     */
    private void leaveCurrent() {
        OpenEntry previous = current;
        current = null;
        if (previous == null) {
            return;
        }
        if (previous.isTrace()) {
            if (interrupted != null) {
                emit(interrupted, beforeInterrupted);
            }
            interrupted = previous;
            beforeInterrupted = List.copyOf(recent);
        } else if (interrupted == null || interrupted.isEmitted()) {
            emit(previous, List.copyOf(recent));
        } else if (!previous.isEmitted()) {
            previous.emit(List.copyOf(recent), held::add);
            if (held.size() >= MAX_HELD) {
                emit(interrupted, beforeInterrupted);
            }
        }
    }

    private void emit(OpenEntry entry, List<StoredLine> before) {
        if (!entry.isEmitted()) {
            entry.emit(before, out);
        }
        emitHeld();
    }

    private void emitHeld() {
        held.forEach(out);
        held.clear();
    }

    /** Emits and closes all open entries. */
    public void flush() {
        if (interrupted != null) {
            emit(interrupted, beforeInterrupted);
            interrupted = null;
        }
        if (current != null) {
            emit(current, List.copyOf(recent));
            current = null;
        }
    }

    /**
     * Emits the open entries after a pause in the output. Late lines still join them instead of starting new entries.
     *
     * @param isLong whether the pause is long enough to emit even a trace whose exception is still missing
     */
    public void pause(boolean isLong) {
        if (interrupted != null) {
            if (!isLong && interrupted.isUnfinished()) {
                return;
            }
            emit(interrupted, beforeInterrupted);
        }
        if (current != null && (isLong || !current.isUnfinished())) {
            emit(current, List.copyOf(recent));
        }
    }

    /** Returns the sequence number of the first line that has not been emitted, or 0 if there is none. */
    public long firstPending() {
        if (interrupted != null && !interrupted.isEmitted()) {
            return interrupted.sequence();
        }
        return current == null || current.isEmitted() ? 0 : current.sequence();
    }

    /** Drops the matching lines, and every entry whose first line or exception line matches. */
    void erase(Predicate<StoredLine> isErased) {
        recent.removeIf(isErased);
        held.removeIf(entry -> isErased.test(entry.main()));
        held.replaceAll(entry -> entry.without(isErased));
        beforeInterrupted = beforeInterrupted.stream().filter(isErased.negate()).toList();
        if (current != null && current.has(isErased)) {
            current = null;
        }
        if (interrupted != null && interrupted.has(isErased)) {
            interrupted = null;
        }
        // Emit the deferred entries if the trace that they were waiting for has been erased. That trace may also have
        // resumed: it is then the current entry, and began before the deferred entries. In that case they keep waiting.
        boolean canEmitHeld = interrupted == null
                && !held.isEmpty()
                && (current == null
                        || current.sequence() > held.getFirst().main().place());
        if (canEmitHeld) {
            emitHeld();
        }
    }

    /** Returns the most recent lines. */
    public List<StoredLine> recent() {
        return List.copyOf(recent);
    }

    private static StoredLine truncate(StoredLine stored, String text) {
        LogLine line = stored.line();
        return text.length() <= MAX_CHARS && text.equals(line.text())
                ? stored
                : new StoredLine(
                        stored.place(),
                        stored.block(),
                        new LogLine(
                                line.service(),
                                line.number(),
                                line.output(),
                                line.level(),
                                line.at(),
                                LineMessage.cut(text, MAX_CHARS)));
    }
}
