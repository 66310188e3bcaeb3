package io.aion.avis.picks.entries;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LevelDetector;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.lines.StoredLine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests how log lines are combined into logical entries, so that a multi-line stack trace becomes one entry. An entry
 * has a main line, which gives its message, and a few lines of context.
 */
class EntryAssemblerTest {

    private final List<LogicalEntry> entries = new ArrayList<>();
    private long sequence;

    /** Creates the next line of the instance {@code number}, with the timestamp 0. */
    private StoredLine line(int number, StandardStream output, String text) {
        return new StoredLine(
                ++sequence, 1, new LogLine("reader", number, output, LevelDetector.detect(text), 0, text));
    }

    /** Returns the lines of the resource {@code NAME.txt}. */
    private static List<String> sampleTrace(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(EntryAssemblerTest.class.getResourceAsStream(name + ".txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private List<String> messages() {
        return entries.stream()
                .map(entry -> LineMessage.of(entry.mainLine().line().text()))
                .toList();
    }

    /**
     * Assembles the lines into {@code entries}. The empty string passed to {@code add} means that no user rule matches
     * the line.
     */
    private void assemble(List<String> lines) {
        EntryAssembler assembler = new EntryAssembler(entries::add);
        lines.forEach(text -> assembler.add(line(1, StandardStream.ERR, text), ""));
        assembler.flush();
    }

    /** The samples are in the formats of Java, Python, Go and Node.js. */
    @Test
    void aStackTraceIsOneEntryBetweenOthers() throws IOException {
        assertOneTraceEntry("java-caused", "java.io.FileNotFoundException: labels.onnx (No such file or directory)");
        assertOneTraceEntry("python-chained", "ValueError: invalid literal for int() with base 10: 'abc'");
        assertOneTraceEntry("python-logged", "FileNotFoundError: [Errno 2] No such file or directory: 'labels.onnx'");
        assertOneTraceEntry("go-panic", "runtime error: index out of range [5] with length 1");
        assertOneTraceEntry("node-cause", "TypeError: Cannot read properties of undefined (reading 'x')");
    }

    @Test
    void exceptionGroupIsOneEntryThatNamesTheInnerFailure() throws IOException {
        assertOneTraceEntry("python-group", "ValueError: no labels");
        assertOneTraceEntry("python-group-logged", "OSError: no device");
        assertOneTraceEntry("python-group-cause", "RuntimeError: giving up");
        assertOneTraceEntry("python-group-context", "TimeoutError: no frame");
        assertOneErrorWhenInterleaved("python-group", "ValueError: no labels");
    }

    @Test
    void rustPanicIsOneEntryWithItsMessage() throws IOException {
        assertOneTraceEntry("rust-panic", "no weight: ParseIntError { kind: InvalidDigit }");
        assertOneTraceEntry("rust-backtrace", "assertion `left == right` failed: wrong weight");
        entries.clear();
        String formatBeforeRust173 = "thread 'main' panicked at 'no weight', src/main.rs:2:5";
        assemble(List.of(formatBeforeRust173, sampleTrace("rust-panic").getLast()));
        assertThat(messages()).containsExactly(formatBeforeRust173);
        assertThat(entries).allMatch(LogicalEntry::isTrace);
    }

    @Test
    void aColouredStackTraceIsOneEntry() throws IOException {
        assemble(sampleTrace("node-cause").stream()
                .map(text -> "\u001B[90m" + text + "\u001B[39m")
                .toList());
        assertThat(messages()).containsExactly("TypeError: Cannot read properties of undefined (reading 'x')");
    }

    /** Puts a sample trace between two ordinary lines, and asserts that it becomes one entry with the given message. */
    private void assertOneTraceEntry(String name, String expectedMessage) throws IOException {
        List<String> lines = new ArrayList<>(sampleTrace(name));
        lines.addFirst("loading labels");
        lines.add("bye");
        entries.clear();
        assemble(lines);
        assertThat(messages()).containsExactly("loading labels", expectedMessage, "bye");
        LogicalEntry trace = entries.get(1);
        assertThat(trace.isTrace()).isTrue();
        assertThat(trace.level()).isEqualTo(LineLevel.ERROR);
        assertThat(trace.lineCount())
                .isEqualTo((int) lines.stream().filter(text -> !text.isBlank()).count() - 2);
        assertThat(trace.context()).hasSizeBetween(1, 5).contains(trace.mainLine());
    }

    /** Interleaves both streams of two instances, line by line. */
    @Test
    void interleavedStreamsKeepTheirTracesApart() throws IOException {
        List<List<String>> traces = List.of(
                sampleTrace("java-caused"),
                sampleTrace("python-chained"),
                sampleTrace("go-panic"),
                sampleTrace("node-cause"));
        StreamAssemblers outputs = new StreamAssemblers(entries::add);
        for (int i = 0; i < 40; i++) {
            for (int from = 0; from < traces.size(); from++) {
                if (i < traces.get(from).size()) {
                    StandardStream output = from % 2 == 0 ? StandardStream.OUT : StandardStream.ERR;
                    // No matching rule, at time 0, with at most four open streams.
                    outputs.add(line(1 + from / 2, output, traces.get(from).get(i)), "", 0, 4);
                }
            }
        }
        outputs.flush();
        assertThat(entries).hasSize(4).allMatch(LogicalEntry::isTrace);
    }

    /** AION stores both streams of a microservice in one file, so ordinary lines can interrupt a trace. */
    @Test
    void ordinaryLinesWithinATraceAreSeparateEntries() throws IOException {
        assemble(List.of(
                "frame 1 read",
                "Exception in thread \"main\" java.lang.RuntimeException: the reader can't start",
                "frame 2 read",
                "\tat App.main(App.java:4)",
                "frame 3 read",
                "frame 4 read",
                "Caused by: java.lang.IllegalStateException: no labels",
                "frame 5 read",
                "\tat App.load(App.java:3)",
                "frame 6 read",
                "java.io.IOException: no camera",
                "frame 7 read",
                "\tat App.look(App.java:9)",
                "frame 8 read"));
        assertThat(messages())
                .containsExactly(
                        "frame 1 read",
                        "java.lang.IllegalStateException: no labels",
                        "frame 2 read",
                        "frame 3 read",
                        "frame 4 read",
                        "frame 5 read",
                        "frame 6 read",
                        "java.io.IOException: no camera",
                        "frame 7 read",
                        "frame 8 read");
        assertThat(entries.stream().filter(LogicalEntry::isError)).hasSize(2).allMatch(LogicalEntry::isTrace);

        assertOneErrorWhenInterleaved(
                "java-caused", "java.io.FileNotFoundException: labels.onnx (No such file or directory)");
        assertOneErrorWhenInterleaved(
                "python-logged", "FileNotFoundError: [Errno 2] No such file or directory: 'labels.onnx'");
        assertOneErrorWhenInterleaved("go-panic", "runtime error: index out of range [5] with length 1");
        assertOneErrorWhenInterleaved("node-cause", "TypeError: Cannot read properties of undefined (reading 'x')");
    }

    /** Mixes ordinary lines into a sample trace, and asserts that it still becomes one error. */
    private void assertOneErrorWhenInterleaved(String name, String expectedMessage) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String text : sampleTrace(name)) {
            lines.add(text);
            if (lines.size() > 1) {
                lines.add("frame " + lines.size() + " read");
            }
        }
        entries.clear();
        assemble(lines);
        entries.removeIf(entry -> !entry.isError());
        assertThat(messages()).containsExactly(expectedMessage);
        assertThat(entries.getFirst().context())
                .noneMatch(line -> line.line().text().startsWith("frame"));
    }

    /** Much later output is unrelated to the trace, so the assembler must not keep waiting for the trace's end. */
    @Test
    void interruptedTraceIsCompletedAfterALimit() {
        EntryAssembler assembler = new EntryAssembler(entries::add);
        assembler.add(line(1, StandardStream.ANY, "java.io.IOException: no camera"), "");
        assembler.add(line(1, StandardStream.ANY, "\tat App.look(App.java:9)"), "");
        assembler.add(line(1, StandardStream.ANY, "frame 1 read"), "");
        // Lines are numbered from 1. This is the first line that has not been emitted.
        assertThat(assembler.firstPendingSequence()).isEqualTo(1);
        assertThat(entries).isEmpty();
        // The lines of a trace may be at most 1,000 ms apart.
        LogLine late = new LogLine("reader", 1, StandardStream.ANY, LineLevel.NONE, 1_001, "frame 2 read");
        assembler.add(new StoredLine(4, 1, late), "");
        assertThat(messages()).containsExactly("java.io.IOException: no camera", "frame 1 read");
        assertThat(assembler.firstPendingSequence()).isEqualTo(4);
        for (int i = 0; i < 1_000; i++) {
            assembler.add(line(1, StandardStream.ANY, "java.io.IOException: no camera"), "");
            assembler.add(line(1, StandardStream.ANY, "frame read"), "");
        }
        // At most 100 of the 2,000 new entries may wait behind an incomplete trace.
        assertThat(entries).hasSizeGreaterThan(1_900);
    }

    @Test
    void linesWithoutATraceStayApart() {
        assemble(List.of(
                "ERROR no camera",
                "ERROR no labels",
                "reading:",
                "  frame 1",
                "  ERROR frame 2 is empty",
                "Error: closed",
                "Error: closed again"));
        // The indented "frame 1" continues "reading:". An indented error does not.
        assertThat(messages())
                .containsExactly("no camera", "no labels", "reading:", "frame 2 is empty", "closed", "closed again");
        assertThat(entries).noneMatch(LogicalEntry::isTrace);
        // The context is the line itself and the one before it.
        assertThat(entries.get(1).context()).hasSize(2);
    }

    @Test
    void restOfATraceAfterAPauseCreatesNoSecondEntry() throws IOException {
        List<String> lines = sampleTrace("java-caused");
        EntryAssembler assembler = new EntryAssembler(entries::add);
        for (int i = 0; i < lines.size(); i++) {
            assembler.add(line(1, StandardStream.ERR, lines.get(i)), "");
            if (i == 5) {
                assertThat(assembler.firstPendingSequence()).isEqualTo(1);
                // A short pause (false) emits the trace so far. Then no line is pending, which is reported as 0.
                assembler.onPause(false);
                assertThat(assembler.firstPendingSequence()).isZero();
            }
        }
        assembler.flush();
        assertThat(messages()).containsExactly("java.lang.IllegalStateException: no labels");
    }

    /** A microservice's output mixes its own streams with those of its child processes. */
    @Test
    void lineOfAnotherProcessWithinAPythonTraceIsNotTheException() {
        assemble(List.of(
                "Traceback (most recent call last):",
                "  File \"/app/app.py\", line 9, in <module>",
                "camera: frame 1",
                "    load()",
                "  File \"/app/app.py\", line 4, in load",
                "    labels[name]",
                "camera: frame 2",
                "KeyError: 'onnx'",
                "Traceback (most recent call last):",
                "  File \"/app/app.py\", line 3, in <module>",
                "queue.Empty",
                "camera: frame 3"));
        assertThat(messages()).containsExactly("KeyError: 'onnx'", "queue.Empty", "camera: frame 3");
        // The context is the trace's first line and its exception.
        assertThat(entries.getFirst().context()).hasSize(2);
    }

    @Test
    void errorAfterAPythonTraceIsASeparateEntry() {
        assemble(List.of(
                "Traceback (most recent call last):",
                "  File \"/app/app.py\", line 3, in <module>",
                "socket.timeout: timed out",
                "Error: giving up"));
        assertThat(messages()).containsExactly("socket.timeout: timed out", "giving up");
    }

    /** An exception ends its trace even if its name does not contain "Error". */
    @Test
    void errorAfterAPythonExceptionWithAnyNameIsASeparateEntry() {
        for (String exception : List.of("KeyboardInterrupt", "NoLabel: 7", "reader.NoLabel")) {
            for (List<String> between : List.of(List.<String>of(), List.of("frame 1 read"))) {
                List<String> lines = new ArrayList<>(List.of(
                        "Traceback (most recent call last):",
                        "  File \"/app/app.py\", line 3, in <module>",
                        exception));
                lines.addAll(between);
                lines.add("Error: disk full");
                entries.clear();
                assemble(lines);
                assertThat(messages())
                        .startsWith(exception)
                        .endsWith("disk full")
                        .hasSize(2 + between.size());
            }
        }
    }

    /** Node.js prints an error's code after its name. */
    @Test
    void consecutiveNodeErrorsAreSeparateEntries() {
        assemble(List.of(
                "can't send: Error [ERR_STREAM_DESTROYED]: closed",
                "    at send (/app/send.js:3:9)",
                "can't ask: AggregateError [ECONNREFUSED]:",
                "    at ask (/app/ask.js:7:5)"));
        assertThat(messages())
                .containsExactly(
                        "can't send: Error [ERR_STREAM_DESTROYED]: closed",
                        "can't ask: AggregateError [ECONNREFUSED]:");
        assertThat(entries).allMatch(LogicalEntry::isTrace);
    }

    /** The message was emitted before the trace arrived, so the trace does not belong to it. */
    @Test
    void aTraceLongAfterAMessageIsAnEntryOfItsOwn() throws IOException {
        EntryAssembler assembler = new EntryAssembler(entries::add);
        assembler.add(line(1, StandardStream.ERR, "WARNING:root:camera slow"), "");
        assembler.onPause(false);
        List<String> lines = sampleTrace("python-logged");
        lines.subList(1, lines.size()).forEach(text -> assembler.add(line(1, StandardStream.ERR, text), ""));
        assembler.flush();
        assertThat(messages())
                .containsExactly(
                        "root:camera slow", "FileNotFoundError: [Errno 2] No such file or directory: 'labels.onnx'");
    }

    /** Python prints the exception last, so a short pause (false) must not end the trace. A long one (true) does. */
    @Test
    void incompleteTraceSurvivesAShortPauseButNotALongOne() throws IOException {
        EntryAssembler assembler = new EntryAssembler(entries::add);
        sampleTrace("python-logged")
                .subList(0, 4)
                .forEach(text -> assembler.add(line(1, StandardStream.ERR, text), ""));
        assembler.onPause(false);
        assertThat(entries).isEmpty();
        assembler.onPause(true);
        assertThat(messages()).containsExactly("root:the labels can't be read");
    }

    @Test
    void messageExcludesTimestampAndLevel() {
        assertMessage("2026-01-31 10:20:30,123 INFO reader: label 5 read", "reader: label 5 read");
        assertMessage(
                "2026-01-31T10:20:30.123Z  INFO 12345 --- [app] c.e.Reader : Started", "[app] c.e.Reader : Started");
        assertMessage("E0131 10:20:30.123456 reader.go:12] no label", "reader.go:12] no label");
        assertMessage("ERROR:root:no label", "root:no label");
        assertMessage("\u001B[31m[warn]\u001B[0m no label", "no label");
        assertMessage("ERROR 404 not found", "404 not found");
        assertMessage("Error opening labels.onnx", "Error opening labels.onnx");
        assertMessage("10.0.0.1:8080 refused", "10.0.0.1:8080 refused");
        assertMessage("2026-01-31 10:20:30", "2026-01-31 10:20:30");
        assertMessage("{\"level\":\"error\",\"msg\":\"no \\\"label\\\"\",\"time\":1}", "no \"label\"");
    }

    private static void assertMessage(String line, String message) {
        assertThat(LineMessage.of(line)).isEqualTo(message);
    }
}
