package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.Level;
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
    private static final int MAX_LINES = 2_000;
    /**
     * The maximum length of an ordinary entry: a line and the indented lines after it. More indented lines suggest that
     * the program indents all its output.
     */
    private static final int MAX_PLAIN = 50;
    /** The number of lines to show for an entry, including context. */
    private static final int MAX_SHOWN = 5;

    private final StoredLine first;
    /** The most recent lines, after the first, that name an exception, a cause or a panic message. */
    private final List<StoredLine> keyLines = new ArrayList<>();

    private TraceState state;
    private int lines = 1;
    private final Level level;
    /** Whether the entry is certainly a stack trace. See also {@link #isTrace()}. */
    private boolean trace;

    private String rule;
    private boolean emitted;
    private long lastTime;

    /** Starts an entry with a line and the name of the rule that matches it, which may be empty. */
    OpenEntry(StoredLine line, LineShape shape, String lineRule) {
        this.first = line;
        this.state = TraceState.initial(shape);
        this.level = line.line().level();
        this.trace = state.beginsTrace();
        this.rule = lineRule;
        this.lastTime = line.line().at();
    }

    /** Returns the state after the given line, or {@link TraceState#NONE} if the line does not belong to this entry. */
    TraceState nextState(LineShape shape, Level lineLevel, String lineRule) {
        if (lines >= (state == TraceState.PLAIN ? MAX_PLAIN : MAX_LINES)) {
            return TraceState.NONE;
        }
        if (state == TraceState.PYTHON_LINE
                && shape == LineShape.HEADLINE
                && LineShape.mayNameException(keyLines.getLast().line().text())) {
            // In the state PYTHON_LINE, the last key line is only presumed to be the traceback's exception. If that key
            // line also looks like an exception, the traceback is complete, and the new line starts a separate error.
            return TraceState.NONE;
        }
        // After an ordinary line, an indented line starts its own entry if it is a warning or worse, or matches a rule.
        boolean standalone = lineLevel.compareTo(Level.WARNING) >= 0 || !lineRule.isEmpty();
        if (state == TraceState.PLAIN && (shape == LineShape.INDENTED || shape == LineShape.GROUP_LINE) && standalone) {
            return TraceState.NONE;
        }
        // The second argument says whether the entry is a single error or warning, which a trace may still follow.
        return state.next(shape, !emitted && lines == 1 && level.compareTo(Level.WARNING) >= 0);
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
            if (keyLines.size() == MAX_SHOWN) {
                keyLines.removeFirst();
            }
        }
        trace |= shape == LineShape.FRAME
                || shape == LineShape.TRACEBACK
                || shape == LineShape.GROUP
                || shape == LineShape.CAUSE
                || shape == LineShape.GOROUTINE;
        state = next;
        lines++;
        rule = rule.isEmpty() ? lineRule : rule;
        lastTime = line.line().at();
    }

    /** Returns whether this may be a stack trace, which can resume after unrelated lines. */
    boolean isTrace() {
        return state != TraceState.PLAIN || (level.compareTo(Level.WARNING) >= 0 && mayBeginTrace());
    }

    /** Returns whether a line of this shape can resume the entry after unrelated lines. */
    boolean mayResumeWith(LineShape shape) {
        return isPlain()
                ? shape == LineShape.FRAME
                : shape.isTraceOnly() || (state == TraceState.GROUP && shape == LineShape.GROUP_LINE);
    }

    /** Returns whether this is a single line that names an exception, so that frames may follow. */
    boolean mayBeginTrace() {
        return lines == 1 && LineShape.namesException(first.line().text());
    }

    /** Returns whether the entry has only ordinary lines. */
    boolean isPlain() {
        return state == TraceState.PLAIN;
    }

    /** Returns whether the line with the exception or panic message is still missing. */
    boolean isUnfinished() {
        return state.isUnfinished();
    }

    boolean isEmitted() {
        return emitted;
    }

    /** Returns the sequence number of the first line. */
    long sequence() {
        return first.place();
    }

    /** Returns the timestamp of the last line. */
    long lastTime() {
        return lastTime;
    }

    boolean has(Predicate<StoredLine> wanted) {
        return wanted.test(first) || keyLines.stream().anyMatch(wanted);
    }

    /**
     * Emits the entry. Late lines can still join it, but it is not emitted again.
     *
     * @param recent the context for a single-line entry: the most recent lines, up to that line
     */
    void emit(List<StoredLine> recent, Consumer<Entry> out) {
        emitted = true;
        // A later exception line must not join this traceback.
        state = state == TraceState.PYTHON_LINE ? TraceState.PYTHON_END : state;
        if (!trace && !keyLines.isEmpty()) {
            // No frames followed the exception's name, so these are two separate errors.
            out.accept(new Entry(first, List.of(first), 1, level, false, rule));
            StoredLine other = keyLines.getFirst();
            out.accept(new Entry(
                    other, List.of(first, other), lines - 1, other.line().level(), false, rule));
            return;
        }
        StoredLine main = keyLines.isEmpty() ? first : keyLines.getLast();
        Level worst = trace && level.compareTo(Level.WARNING) < 0 ? Level.ERROR : level;
        out.accept(new Entry(main, lines == 1 ? recent : shown(), lines, worst, trace, rule));
    }

    private List<StoredLine> shown() {
        List<StoredLine> shown = new ArrayList<>(MAX_SHOWN);
        shown.add(first);
        shown.addAll(keyLines);
        return shown;
    }
}
