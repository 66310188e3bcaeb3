package io.aion.avis.picks.entries;

/**
 * The state of the stack trace parser, which decides whether the next line continues a log entry. An entry is one
 * message with all its lines, such as an error and its stack trace. {@link LineShape} classifies a single line.
 */
enum TraceState {
    /** The line does not continue the entry. */
    NONE,
    /** In an ordinary entry, with no sign of a stack trace. */
    PLAIN,
    /** After the name of an exception. */
    HEADLINE,
    /** In the stack frames of Java or Node.js. */
    FRAMES,
    /** In the stack frames of Python, which precede the exception. */
    PYTHON,
    /** After the exception that ends a Python traceback. */
    PYTHON_END,
    /** After an ordinary line in a traceback. It is the exception, unless another process printed it. */
    PYTHON_LINE,
    /** After Python has announced a chained traceback. */
    CHAINED,
    /** In a Python exception group. */
    GROUP,
    /** In a Go panic or goroutine dump. */
    GO,
    /** After the location of a Rust panic. The next line is its message. */
    RUST_PLACE,
    /** After the message of a Rust panic. */
    RUST,
    /** After the source location that starts a Node.js crash report. */
    PLACE,
    /** In the source excerpt that Node.js prints before the exception. */
    SOURCE;

    static TraceState initial(LineShape shape) {
        return switch (shape) {
            case TRACEBACK -> PYTHON;
            case PANIC, GOROUTINE -> GO;
            case GROUP -> GROUP;
            case RUST_PANIC -> RUST_PLACE;
            case RUST_PANIC_WITH_MESSAGE -> RUST;
            case SOURCE -> PLACE;
            case HEADLINE -> HEADLINE;
            default -> PLAIN;
        };
    }

    /**
     * Returns the state after another line, or {@link #NONE} if the line does not continue the entry.
     *
     * @param isSingleError whether the entry is a single error or warning line that has not been emitted, so a trace may
     *     follow it
     */
    TraceState next(LineShape shape, boolean isSingleError) {
        // Node.js prints a source excerpt after the location, and Rust prints its message. Either can have any shape.
        if (this == PLACE) {
            return SOURCE;
        }
        if (this == RUST_PLACE) {
            return shape == LineShape.RUST_PANIC ? NONE : RUST;
        }
        return switch (shape) {
            case BLANK, INDENTED, GO_PLACE, GROUP_LINE, BRACKET -> this;
            // A frame after PYTHON_LINE shows that the traceback continues. Traces of a known kind keep their state.
            // Any other frame is from Java or Node.js.
            case FRAME ->
                this == PYTHON_LINE
                        ? PYTHON
                        : this == PYTHON || this == CHAINED || this == GO || this == RUST || this == SOURCE
                                ? this
                                : FRAMES;
            case CAUSE -> this == PLAIN && !isSingleError ? NONE : FRAMES;
            case CHAIN -> this == PYTHON_END || this == PYTHON_LINE || this == GROUP ? CHAINED : NONE;
            case TRACEBACK -> this == CHAINED || (this == PLAIN && isSingleError) ? PYTHON : NONE;
            case GROUP -> this == CHAINED || (this == PLAIN && isSingleError) ? GROUP : NONE;
            case RUST_NOTE -> this == RUST ? RUST : NONE;
            case RUST_PANIC, RUST_PANIC_WITH_MESSAGE -> NONE;
            // An exception's name ends a Python traceback. After a source excerpt or an error message, it precedes the
            // frames.
            case HEADLINE ->
                this == PYTHON || this == PYTHON_LINE
                        ? PYTHON_END
                        : this == SOURCE || (this == PLAIN && isSingleError) ? HEADLINE : NONE;
            case DOTTED -> this == PYTHON ? PYTHON_END : NONE;
            case GOROUTINE -> GO;
            case GO_CALL -> this == GO ? GO : presumePythonException();
            case NODE_VERSION -> this == HEADLINE || this == FRAMES || this == SOURCE ? this : presumePythonException();
            case PANIC, SOURCE, OTHER -> presumePythonException();
        };
    }

    /**
     * Handles an unindented line of no particular shape. In a Python traceback, such a line is presumably the
     * exception. In any other state, it does not continue the entry.
     */
    private TraceState presumePythonException() {
        return this == PYTHON ? PYTHON_LINE : NONE;
    }

    /** Returns whether an entry that starts in this state is certainly a stack trace. */
    boolean beginsTrace() {
        return this == PYTHON || this == GROUP || this == GO || this == RUST_PLACE || this == RUST;
    }

    /** Returns whether the line with the exception or panic message is still missing. */
    boolean isAwaitingException() {
        return this == PYTHON || this == CHAINED || this == PLACE || this == SOURCE || this == RUST_PLACE;
    }
}
