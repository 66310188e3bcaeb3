package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.LineLevel;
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
 * once. A single-line entry gets the recent lines as its context. An entry may stay open after it is emitted; see
 * {@link #onPause}.
 */
public final class EntryAssembler {

    private static final int MAX_RECENT_LINES = 4;
    /** The number of characters to keep of each line, which is enough to extract its message. */
    private static final int MAX_LINE_CHARS = 1_000;
    /** The maximum time between two lines of one stack trace. */
    private static final long MAX_GAP_MILLIS = 1_000;
    /** The maximum number of entries to defer behind an incomplete stack trace. */
    private static final int MAX_DEFERRED_ENTRIES = 100;

    private final Consumer<LogicalEntry> out;
    private final Deque<StoredLine> recentLines = new ArrayDeque<>(MAX_RECENT_LINES + 1);
    /** The complete entries that follow the interrupted trace. They are deferred to preserve the order. */
    private final List<LogicalEntry> deferredEntries = new ArrayList<>();

    private @Nullable OpenEntry currentEntry;
    /** A stack trace that unrelated lines have interrupted, and that may still resume. */
    private @Nullable OpenEntry interruptedTrace;

    /** The recent lines at the moment of the interruption. They are the trace's context if it has only one line. */
    private List<StoredLine> interruptedContext = List.of();

    /** Creates an assembler that passes each complete entry to {@code out}. */
    public EntryAssembler(Consumer<LogicalEntry> out) {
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
        StoredLine truncated = truncate(line, EmbeddedTrace.summarize(line, text));
        LineLevel level = line.line().level();
        if (interruptedTrace != null) {
            tryResume(interruptedTrace, truncated, shape, rule);
        }
        TraceState next = currentEntry == null ? TraceState.NONE : currentEntry.nextState(shape, level, rule);
        if (currentEntry != null && next != TraceState.NONE) {
            currentEntry.append(truncated, shape, next, rule);
        } else {
            leaveCurrent();
            currentEntry = new OpenEntry(truncated, shape, rule);
        }
        recentLines.add(truncated);
        if (recentLines.size() > MAX_RECENT_LINES) {
            recentLines.remove();
        }
    }

    /** Resumes the interrupted trace if the line belongs to it rather than to the current entry. */
    private void tryResume(OpenEntry trace, StoredLine line, LineShape shape, String rule) {
        if (Math.abs(line.line().timestamp() - trace.lastTimestamp()) > MAX_GAP_MILLIS) {
            emit(trace, interruptedContext);
            interruptedTrace = null;
            return;
        }
        // The current entry takes precedence if it is a trace itself, or may become one.
        boolean canSwitch = currentEntry == null || (currentEntry.isPlain() && !currentEntry.mayBeginTrace());
        boolean canResume = trace.mayResumeWith(shape);
        if (canSwitch && canResume && trace.nextState(shape, line.line().level(), rule) != TraceState.NONE) {
            leaveCurrent();
            currentEntry = trace;
            interruptedTrace = null;
        }
    }

    /**
     * Leaves the current entry, because the next line does not belong to it. If the entry may be a stack trace, it is
     * kept as {@link #interruptedTrace}. Any other entry is emitted, or deferred until the interrupted trace has been
     * emitted.
     */
    private void leaveCurrent() {
        OpenEntry previous = currentEntry;
        currentEntry = null;
        if (previous == null) {
            return;
        }
        if (previous.mayBeTrace()) {
            if (interruptedTrace != null) {
                emit(interruptedTrace, interruptedContext);
            }
            interruptedTrace = previous;
            interruptedContext = List.copyOf(recentLines);
        } else if (interruptedTrace == null || interruptedTrace.isEmitted()) {
            emit(previous, List.copyOf(recentLines));
        } else if (!previous.isEmitted()) {
            previous.emit(List.copyOf(recentLines), deferredEntries::add);
            if (deferredEntries.size() >= MAX_DEFERRED_ENTRIES) {
                emit(interruptedTrace, interruptedContext);
            }
        }
    }

    private void emit(OpenEntry entry, List<StoredLine> context) {
        if (!entry.isEmitted()) {
            entry.emit(context, out);
        }
        emitDeferred();
    }

    private void emitDeferred() {
        deferredEntries.forEach(out);
        deferredEntries.clear();
    }

    /** Emits and closes all open entries. */
    public void flush() {
        if (interruptedTrace != null) {
            emit(interruptedTrace, interruptedContext);
            interruptedTrace = null;
        }
        if (currentEntry != null) {
            emit(currentEntry, List.copyOf(recentLines));
            currentEntry = null;
        }
    }

    /**
     * Emits the open entries after a pause in the output. Late lines still join them instead of starting new entries.
     *
     * @param isLongPause whether the pause is long enough to emit even a trace whose exception is still missing
     */
    public void onPause(boolean isLongPause) {
        if (interruptedTrace != null) {
            if (!isLongPause && interruptedTrace.isAwaitingException()) {
                return;
            }
            emit(interruptedTrace, interruptedContext);
        }
        if (currentEntry != null && (isLongPause || !currentEntry.isAwaitingException())) {
            emit(currentEntry, List.copyOf(recentLines));
        }
    }

    /** Returns the sequence number of the first line that has not been emitted, or 0 if there is none. */
    public long firstPendingSequence() {
        if (interruptedTrace != null && !interruptedTrace.isEmitted()) {
            return interruptedTrace.firstSequence();
        }
        return currentEntry == null || currentEntry.isEmitted() ? 0 : currentEntry.firstSequence();
    }

    /** Drops the matching lines, and every entry whose first line or exception line matches. */
    void erase(Predicate<StoredLine> isErased) {
        recentLines.removeIf(isErased);
        deferredEntries.removeIf(entry -> isErased.test(entry.mainLine()));
        deferredEntries.replaceAll(entry -> entry.withoutContext(isErased));
        interruptedContext =
                interruptedContext.stream().filter(isErased.negate()).toList();
        if (currentEntry != null && currentEntry.anyLineMatches(isErased)) {
            currentEntry = null;
        }
        if (interruptedTrace != null && interruptedTrace.anyLineMatches(isErased)) {
            interruptedTrace = null;
        }
        // Emit the deferred entries if the trace that they were waiting for has been erased. That trace may also have
        // resumed: it is then the current entry, and began before the deferred entries. In that case they keep waiting.
        boolean canEmitDeferred = interruptedTrace == null
                && !deferredEntries.isEmpty()
                && (currentEntry == null
                        || currentEntry.firstSequence()
                                > deferredEntries.getFirst().mainLine().sequence());
        if (canEmitDeferred) {
            emitDeferred();
        }
    }

    /** Returns the most recent lines. */
    public List<StoredLine> recentLines() {
        return List.copyOf(recentLines);
    }

    private static StoredLine truncate(StoredLine stored, String text) {
        LogLine line = stored.line();
        return text.length() <= MAX_LINE_CHARS && text.equals(line.text())
                ? stored
                : EmbeddedTrace.withText(stored, line.level(), LineMessage.truncate(text, MAX_LINE_CHARS));
    }
}
