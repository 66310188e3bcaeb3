package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.StoredLine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A multi-line log entry, such as a stack trace, that is still being assembled. It keeps only its first line and its
 * key lines. A {@link TraceState} decides whether the next line belongs to the entry.
 *
 * <p>Key lines name an exception, a cause or a panic message. A line's shape is its role in a stack trace, such as a
 * frame. A user's rule selects important lines, and the entry takes the first rule that matches any of its lines.
 */
final class OpenEntry {

    /** A Java stack overflow prints about 1,000 lines. */
    private static final int MAX_TRACE_LINES = 2_000;
    /**
     * The maximum length of an ordinary entry: a line and the indented lines after it. More indented lines suggest that
     * the program indents all its output.
     */
    private static final int MAX_PLAIN_LINES = 50;
    /** The number of lines to show for an entry, including context. */
    private static final int MAX_SHOWN_LINES = 5;

    private final StoredLine firstLine;
    /** The most recent lines, after the first, that name an exception, a cause or a panic message. */
    private final List<StoredLine> keyLines = new ArrayList<>();

    private TraceState state;
    private int lineCount = 1;
    private final LineLevel level;
    /** Whether the entry is certainly a stack trace. See also {@link #mayBeTrace()}. */
    private boolean isConfirmedTrace;

    private String ruleName;
    private boolean emitted;
    private long lastTimestamp;

    /** Starts an entry with a line and the name of the rule that matches it, which may be empty. */
    OpenEntry(StoredLine line, LineShape shape, String lineRule) {
        this.firstLine = line;
        this.state = TraceState.initial(shape);
        this.level = line.line().level();
        this.isConfirmedTrace = state.beginsTrace();
        this.ruleName = lineRule;
        this.lastTimestamp = line.line().timestamp();
    }

    /** Returns the state after the given line, or {@link TraceState#NONE} if the line does not belong to this entry. */
    TraceState nextState(LineShape shape, LineLevel lineLevel, String lineRule) {
        if (lineCount >= (state == TraceState.PLAIN ? MAX_PLAIN_LINES : MAX_TRACE_LINES)) {
            return TraceState.NONE;
        }
        if (state == TraceState.PYTHON_LINE
                && shape == LineShape.HEADLINE
                && LineShape.mayNameException(keyLines.getLast().line().text())) {
            // In the state PYTHON_LINE, the last key line is only presumed to be the traceback's exception. If that key
            // line is named like an exception, the traceback is complete, and the new line starts a separate error.
            return TraceState.NONE;
        }
        // After an ordinary line, an indented line starts its own entry if it is a warning or worse, or matches a rule.
        boolean isStandalone = lineLevel.compareTo(LineLevel.WARNING) >= 0 || !lineRule.isEmpty();
        if (state == TraceState.PLAIN
                && (shape == LineShape.INDENTED || shape == LineShape.GROUP_LINE)
                && isStandalone) {
            return TraceState.NONE;
        }
        // The second argument says whether the entry is a single error or warning, which a trace may still follow.
        return state.next(shape, !emitted && lineCount == 1 && level.compareTo(LineLevel.WARNING) >= 0);
    }

    /** Appends a line, and moves to the state {@code next}. */
    void append(StoredLine line, LineShape shape, TraceState next, String lineRule) {
        if (state == TraceState.PYTHON_LINE && (next == TraceState.PYTHON || next == TraceState.PYTHON_END)) {
            // The traceback continues, so the last key line was not its exception. Another process printed that line.
            keyLines.removeLast();
        }
        // In order: a cause, the end of a Python traceback, an exception's name, a Rust panic's message, or an
        // exception in a Python group.
        boolean isKeyLine = shape == LineShape.CAUSE
                || (next != state && (next == TraceState.PYTHON_END || next == TraceState.PYTHON_LINE))
                || (shape == LineShape.HEADLINE && next == TraceState.HEADLINE)
                || (state == TraceState.RUST_PLACE && shape != LineShape.RUST_NOTE)
                || (state == TraceState.GROUP
                        && shape == LineShape.GROUP_LINE
                        && LineShape.namesExceptionInGroup(line.line().text()));
        if (isKeyLine) {
            keyLines.add(line);
            if (keyLines.size() == MAX_SHOWN_LINES) {
                keyLines.removeFirst();
            }
        }
        isConfirmedTrace |= shape == LineShape.FRAME
                || shape == LineShape.TRACEBACK
                || shape == LineShape.GROUP
                || shape == LineShape.CAUSE
                || shape == LineShape.GOROUTINE;
        state = next;
        lineCount++;
        ruleName = ruleName.isEmpty() ? lineRule : ruleName;
        lastTimestamp = line.line().timestamp();
    }

    /** Returns whether this may be a stack trace, which can resume after unrelated lines. */
    boolean mayBeTrace() {
        return state != TraceState.PLAIN || (level.compareTo(LineLevel.WARNING) >= 0 && mayBeginTrace());
    }

    /** Returns whether a line of this shape can resume the entry after unrelated lines. */
    boolean mayResumeWith(LineShape shape) {
        return isPlain()
                ? shape == LineShape.FRAME
                : shape.isTraceOnly() || (state == TraceState.GROUP && shape == LineShape.GROUP_LINE);
    }

    /** Returns whether this is a single line that names an exception, so that frames may follow. */
    boolean mayBeginTrace() {
        return lineCount == 1 && LineShape.namesException(firstLine.line().text());
    }

    /** Returns whether the entry has only ordinary lines. */
    boolean isPlain() {
        return state == TraceState.PLAIN;
    }

    /** Returns whether the line with the exception or panic message is still missing. */
    boolean isAwaitingException() {
        return state.isAwaitingException();
    }

    boolean isEmitted() {
        return emitted;
    }

    /** Returns the sequence number of the first line. */
    long firstSequence() {
        return firstLine.sequence();
    }

    /** Returns the timestamp of the last line. */
    long lastTimestamp() {
        return lastTimestamp;
    }

    boolean anyLineMatches(Predicate<StoredLine> condition) {
        return condition.test(firstLine) || keyLines.stream().anyMatch(condition);
    }

    /**
     * Emits the entry. Late lines can still join it, but it is not emitted again.
     *
     * @param recent the context for a single-line entry: the most recent lines, up to that line
     */
    void emit(List<StoredLine> recent, Consumer<LogicalEntry> out) {
        emitted = true;
        // A later exception line must not join this traceback.
        state = state == TraceState.PYTHON_LINE ? TraceState.PYTHON_END : state;
        if (!isConfirmedTrace && !keyLines.isEmpty()) {
            // No frames followed the exception's name, so these are two separate errors.
            out.accept(new LogicalEntry(firstLine, List.of(firstLine), 1, level, false, ruleName));
            StoredLine exceptionLine = keyLines.getFirst();
            out.accept(new LogicalEntry(
                    exceptionLine,
                    List.of(firstLine, exceptionLine),
                    lineCount - 1,
                    exceptionLine.line().level(),
                    false,
                    ruleName));
            return;
        }
        StoredLine mainLine = keyLines.isEmpty() ? firstLine : keyLines.getLast();
        LineLevel entryLevel = isConfirmedTrace && level.compareTo(LineLevel.WARNING) < 0 ? LineLevel.ERROR : level;
        out.accept(new LogicalEntry(
                mainLine, lineCount == 1 ? recent : shownLines(), lineCount, entryLevel, isConfirmedTrace, ruleName));
    }

    private List<StoredLine> shownLines() {
        List<StoredLine> lines = new ArrayList<>(MAX_SHOWN_LINES);
        lines.add(firstLine);
        lines.addAll(keyLines);
        return lines;
    }
}
