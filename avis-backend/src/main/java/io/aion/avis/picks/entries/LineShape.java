package io.aion.avis.picks.entries;

import java.util.List;
import java.util.stream.IntStream;

/** Classifies a log line by its role in a stack trace of Java, Python, Go, Node.js or Rust. */
enum LineShape {
    BLANK,
    /** An indented stack frame: {@code at io.aion.App.main(App.java:12)} or {@code File "app.py", line 3}. */
    FRAME,
    /** Any other indented line. */
    INDENTED,
    /** {@code Caused by: java.io.IOException: no space left on device}, or {@code [cause]: ...} in Node.js. */
    CAUSE,
    /** {@code Traceback (most recent call last):}. */
    TRACEBACK,
    /** The first line of a Python exception group. */
    GROUP,
    /** A further line of such a group: {@code | ValueError: no label}, or a separator such as {@code +---- 2 ----}. */
    GROUP_LINE,
    /** The sentence that Python prints between two chained tracebacks. */
    CHAIN,
    /** The name of an exception, with or without a message: {@code ValueError: no label}. */
    HEADLINE,
    /** A dotted name, as for Python exceptions without a suffix such as Error: {@code socket.timeout: timed out}. */
    DOTTED,
    /** The start of a Go panic: {@code panic: ...} or {@code fatal error: ...}. */
    PANIC,
    /** The start of a Go stack: {@code goroutine 1 [running]:}. */
    GOROUTINE,
    /** An unindented line of a Go trace, such as {@code main.read(0x12)}. */
    GO_CALL,
    /** The indented source location after a Go call: {@code /app/main.go:4 +0xb1}. */
    GO_PLACE,
    /** The source location that starts a Node.js crash report: {@code /app/index.js:3}. */
    SOURCE,
    /** A closing bracket, which ends a printed object. */
    BRACKET,
    /** The last line of a Node.js crash report: {@code Node.js v22.1.0}. */
    NODE_VERSION,
    /** {@code thread 'main' panicked at src/main.rs:2:5:}; the message follows. */
    RUST_PANIC,
    /** The same line before Rust 1.73, when it included the message. */
    RUST_PANIC_WITH_MESSAGE,
    /** {@code stack backtrace:}, or the note on {@code RUST_BACKTRACE}. */
    RUST_NOTE,
    OTHER;

    private static final List<String> EXCEPTION_SUFFIXES = List.of("Error", "Exception", "Throwable");

    static LineShape of(String text) {
        int start = 0;
        while (start < text.length() && isBlank(text.charAt(start))) {
            start++;
        }
        if (start == text.length()) {
            return BLANK;
        }
        if (start > 0) {
            return ofIndented(text, start);
        }
        char firstChar = text.charAt(0);
        if (CharClasses.isLetter(firstChar)) {
            return ofUnindented(text);
        }
        return switch (firstChar) {
            case '}', ']', ')' -> text.length() <= 2 ? BRACKET : OTHER;
            case '[' -> text.startsWith("[signal ") ? GO_CALL : OTHER;
            case '/' -> endsWithLineNumber(text) ? SOURCE : OTHER;
            default -> OTHER;
        };
    }

    private static LineShape ofIndented(String text, int start) {
        if (isFrame(text, start)) {
            return FRAME;
        }
        if (text.startsWith("[cause]: ", start)) {
            return CAUSE;
        }
        if (text.startsWith("+ Exception Group Traceback", start)) {
            return GROUP;
        }
        if (text.charAt(start) == '|' || text.startsWith("+-", start)) {
            return GROUP_LINE;
        }
        return text.charAt(start) == '/' && text.indexOf(".go:") > 0 ? GO_PLACE : INDENTED;
    }

    /** Returns whether a {@link #GROUP_LINE} names an exception. */
    static boolean namesExceptionInGroup(String line) {
        String text = line.stripLeading();
        String content = text.startsWith("| ") ? text.substring(2) : "";
        return startsWithException(content) || startsWithDottedName(content) || mayNameException(content);
    }

    /** Returns whether this shape is typical enough of stack traces to resume an interrupted trace. */
    boolean isTraceOnly() {
        return switch (this) {
            case FRAME,
                    CAUSE,
                    TRACEBACK,
                    CHAIN,
                    HEADLINE,
                    GOROUTINE,
                    GO_CALL,
                    GO_PLACE,
                    NODE_VERSION,
                    GROUP,
                    RUST_NOTE -> true;
            case BLANK,
                    INDENTED,
                    DOTTED,
                    PANIC,
                    SOURCE,
                    BRACKET,
                    GROUP_LINE,
                    RUST_PANIC,
                    RUST_PANIC_WITH_MESSAGE,
                    OTHER -> false;
        };
    }

    /**
     * Returns whether a line names an exception anywhere, as in {@code Exception in thread "main" java.io.IOException:
     * no labels}.
     */
    static boolean namesException(String text) {
        for (String suffix : EXCEPTION_SUFFIXES) {
            for (int index = text.indexOf(suffix); index >= 0; index = text.indexOf(suffix, index + 1)) {
                if (isEndOfName(text, index + suffix.length())) {
                    return true;
                }
            }
        }
        // Also accept a qualified class name with another suffix, such as "com.example.NoLabel".
        return startsWithDottedName(text)
                && Character.isUpperCase(text.charAt(text.lastIndexOf('.', endOfName(text, 0) - 1) + 1));
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r';
    }

    private static boolean isFrame(String text, int start) {
        if (text.startsWith("at ", start)) {
            return text.endsWith(")") || text.endsWith(") {") || (text.indexOf('/') > 0 && endsWithLineNumber(text));
        }
        return text.startsWith("File \"", start) || (text.startsWith("... ", start) && text.indexOf("more") > 0);
    }

    /** Classifies a line that starts with a letter. */
    private static LineShape ofUnindented(String text) {
        if (text.startsWith("Traceback (most recent call last)")) {
            return TRACEBACK;
        }
        if (text.startsWith("Caused by: ")) {
            return CAUSE;
        }
        if (text.startsWith("During handling of the above exception")
                || text.startsWith("The above exception was the direct cause")) {
            return CHAIN;
        }
        if (text.startsWith("panic: ") || text.startsWith("fatal error: ")) {
            return PANIC;
        }
        if (text.startsWith("goroutine ") && text.endsWith("]:")) {
            return GOROUTINE;
        }
        if (text.startsWith("created by ") || text.startsWith("exit status ")) {
            return GO_CALL;
        }
        if (text.startsWith("thread '") && text.contains(" panicked at ")) {
            return text.endsWith(":") ? RUST_PANIC : RUST_PANIC_WITH_MESSAGE;
        }
        if (text.startsWith("stack backtrace:") || (text.startsWith("note: ") && text.contains("RUST_BACKTRACE"))) {
            return RUST_NOTE;
        }
        if (text.startsWith("Node.js v")) {
            return NODE_VERSION;
        }
        if ((text.startsWith("node:") || text.startsWith("file://")) && endsWithLineNumber(text)) {
            return SOURCE;
        }
        return startsWithException(text)
                ? HEADLINE
                : isGoCall(text) ? GO_CALL : startsWithDottedName(text) ? DOTTED : OTHER;
    }

    /** Returns whether the text ends with a colon and a line number. */
    private static boolean endsWithLineNumber(String text) {
        int end = text.length();
        while (end > 0 && CharClasses.isDigit(text.charAt(end - 1))) {
            end--;
        }
        return end < text.length() && end > 0 && text.charAt(end - 1) == ':';
    }

    private static boolean startsWithException(String text) {
        int start = text.startsWith("Uncaught ") ? "Uncaught ".length() : 0;
        int end = endOfName(text, start);
        if (!isEndOfName(text, end)) {
            return false;
        }
        for (String suffix : EXCEPTION_SUFFIXES) {
            if (end - start >= suffix.length() && text.startsWith(suffix, end - suffix.length())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether an exception's name can end at this index. Node.js may append a code: {@code Error
     * [ERR_STREAM_DESTROYED]: closed}.
     */
    private static boolean isEndOfName(String text, int end) {
        return end == text.length() || text.charAt(end) == ':' || text.startsWith(" [", end);
    }

    /**
     * Returns whether a line starts with a CamelCase name that may be a Python exception, as in {@code NoLabel: 7}. A
     * plain word such as {@code Ready} is more likely a message.
     */
    static boolean mayNameException(String text) {
        int end = endOfName(text, 0);
        if (end < text.length() && !text.startsWith(": ", end)) {
            return false;
        }
        int start = text.lastIndexOf('.', end - 1) + 1;
        return start < end
                && Character.isUpperCase(text.charAt(start))
                && IntStream.range(start + 1, end)
                        .anyMatch(i ->
                                Character.isLowerCase(text.charAt(i - 1)) && Character.isUpperCase(text.charAt(i)));
    }

    private static boolean startsWithDottedName(String text) {
        int end = endOfName(text, 0);
        int dot = text.lastIndexOf('.', end - 1);
        return dot > 0 && dot < end - 1 && (end == text.length() || text.startsWith(": ", end));
    }

    private static int endOfName(String text, int start) {
        int end = start;
        while (end < text.length() && isNameChar(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isNameChar(char c) {
        return CharClasses.isLetterOrDigit(c) || c == '.' || c == '_' || c == '$';
    }

    /**
     * Recognizes a Go call such as {@code main.read(0x12)}: a dotted name without spaces, followed by its arguments.
     */
    private static boolean isGoCall(String text) {
        int openParen = text.indexOf('(');
        int firstSpace = text.indexOf(' ');
        return openParen > 0
                && text.endsWith(")")
                && (firstSpace < 0 || firstSpace > openParen)
                && text.lastIndexOf('.', openParen) > 0;
    }
}
