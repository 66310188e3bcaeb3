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

class EntryAssemblerTest {

    private final List<LogicalEntry> entries = new ArrayList<>();
    private long place;

    private StoredLine line(int number, StandardStream output, String text) {
        return new StoredLine(++place, 1, new LogLine("reader", number, output, LevelDetector.detect(text), 0, text));
    }

    private static List<String> trace(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(EntryAssemblerTest.class.getResourceAsStream(name + ".txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private List<String> said() {
        return entries.stream()
                .map(entry -> LineMessage.of(entry.mainLine().line().text()))
                .toList();
    }

    private void read(List<String> lines) {
        EntryAssembler folding = new EntryAssembler(entries::add);
        lines.forEach(text -> folding.add(line(1, StandardStream.ERR, text), ""));
        folding.flush();
    }

    /** As the four languages print them. */
    @Test
    void aStackTraceIsOneEntryBetweenOthers() throws IOException {
        assertOne("java-caused", "java.io.FileNotFoundException: labels.onnx (No such file or directory)");
        assertOne("python-chained", "ValueError: invalid literal for int() with base 10: 'abc'");
        assertOne("python-logged", "FileNotFoundError: [Errno 2] No such file or directory: 'labels.onnx'");
        assertOne("go-panic", "runtime error: index out of range [5] with length 1");
        assertOne("node-cause", "TypeError: Cannot read properties of undefined (reading 'x')");
    }

    @Test
    void anExceptionGroupIsOneEntryThatSaysWhatFailedInIt() throws IOException {
        assertOne("python-group", "ValueError: no labels");
        assertOne("python-group-logged", "OSError: no device");
        assertOne("python-group-cause", "RuntimeError: giving up");
        assertOne("python-group-context", "TimeoutError: no frame");
        assertOneError("python-group", "ValueError: no labels");
    }

    @Test
    void aPanicOfRustIsOneEntryWithItsMessage() throws IOException {
        assertOne("rust-panic", "no weight: ParseIntError { kind: InvalidDigit }");
        assertOne("rust-backtrace", "assertion `left == right` failed: wrong weight");
        entries.clear();
        String before173 = "thread 'main' panicked at 'no weight', src/main.rs:2:5";
        read(List.of(before173, trace("rust-panic").getLast()));
        assertThat(said()).containsExactly(before173);
        assertThat(entries).allMatch(LogicalEntry::isTrace);
    }

    @Test
    void aColouredStackTraceIsOneEntry() throws IOException {
        read(trace("node-cause").stream()
                .map(text -> "\u001B[90m" + text + "\u001B[39m")
                .toList());
        assertThat(said()).containsExactly("TypeError: Cannot read properties of undefined (reading 'x')");
    }

    private void assertOne(String name, String decides) throws IOException {
        List<String> lines = new ArrayList<>(trace(name));
        lines.addFirst("loading labels");
        lines.add("bye");
        entries.clear();
        read(lines);
        assertThat(said()).containsExactly("loading labels", decides, "bye");
        LogicalEntry trace = entries.get(1);
        assertThat(trace.isTrace()).isTrue();
        assertThat(trace.level()).isEqualTo(LineLevel.ERROR);
        assertThat(trace.lineCount())
                .isEqualTo((int) lines.stream().filter(text -> !text.isBlank()).count() - 2);
        assertThat(trace.context()).hasSizeBetween(1, 5).contains(trace.mainLine());
    }

    /** Two instances and both outputs of each at once, line by line. */
    @Test
    void outputsThatMixKeepTheirTraces() throws IOException {
        List<List<String>> traces =
                List.of(trace("java-caused"), trace("python-chained"), trace("go-panic"), trace("node-cause"));
        StreamAssemblers outputs = new StreamAssemblers(entries::add);
        for (int i = 0; i < 40; i++) {
            for (int from = 0; from < traces.size(); from++) {
                if (i < traces.get(from).size()) {
                    StandardStream output = from % 2 == 0 ? StandardStream.OUT : StandardStream.ERR;
                    outputs.add(line(1 + from / 2, output, traces.get(from).get(i)), "", 0, 4);
                }
            }
        }
        outputs.flush();
        assertThat(entries).hasSize(4).allMatch(LogicalEntry::isTrace);
    }

    /** A file with both streams, as AION has it of a microservice. */
    @Test
    void ordinaryLinesWithinATraceAreNoPartOfIt() throws IOException {
        read(List.of(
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
        assertThat(said())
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

        assertOneError("java-caused", "java.io.FileNotFoundException: labels.onnx (No such file or directory)");
        assertOneError("python-logged", "FileNotFoundError: [Errno 2] No such file or directory: 'labels.onnx'");
        assertOneError("go-panic", "runtime error: index out of range [5] with length 1");
        assertOneError("node-cause", "TypeError: Cannot read properties of undefined (reading 'x')");
    }

    private void assertOneError(String name, String decides) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String text : trace(name)) {
            lines.add(text);
            if (lines.size() > 1) {
                lines.add("frame " + lines.size() + " read");
            }
        }
        entries.clear();
        read(lines);
        entries.removeIf(entry -> !entry.isError());
        assertThat(said()).containsExactly(decides);
        assertThat(entries.getFirst().context())
                .noneMatch(line -> line.line().text().startsWith("frame"));
    }

    /** Whatever a program prints much later has nothing to do with the trace, and nobody waits for its end. */
    @Test
    void anInterruptedTraceEndsSoon() {
        EntryAssembler folding = new EntryAssembler(entries::add);
        folding.add(line(1, StandardStream.ANY, "java.io.IOException: no camera"), "");
        folding.add(line(1, StandardStream.ANY, "\tat App.look(App.java:9)"), "");
        folding.add(line(1, StandardStream.ANY, "frame 1 read"), "");
        assertThat(folding.firstPendingSequence()).isEqualTo(1);
        assertThat(entries).isEmpty();
        LogLine late = new LogLine("reader", 1, StandardStream.ANY, LineLevel.NONE, 1_001, "frame 2 read");
        folding.add(new StoredLine(4, 1, late), "");
        assertThat(said()).containsExactly("java.io.IOException: no camera", "frame 1 read");
        assertThat(folding.firstPendingSequence()).isEqualTo(4);
        for (int i = 0; i < 1_000; i++) {
            folding.add(line(1, StandardStream.ANY, "java.io.IOException: no camera"), "");
            folding.add(line(1, StandardStream.ANY, "frame read"), "");
        }
        assertThat(entries).hasSizeGreaterThan(1_900);
    }

    @Test
    void linesWithoutATraceStayApart() {
        read(List.of(
                "ERROR no camera",
                "ERROR no labels",
                "reading:",
                "  frame 1",
                "  ERROR frame 2 is empty",
                "Error: closed",
                "Error: closed again"));
        assertThat(said())
                .containsExactly("no camera", "no labels", "reading:", "frame 2 is empty", "closed", "closed again");
        assertThat(entries).noneMatch(LogicalEntry::isTrace);
        assertThat(entries.get(1).context()).hasSize(2);
    }

    @Test
    void whatComesLateBelongsToWhatWasTold() throws IOException {
        List<String> lines = trace("java-caused");
        EntryAssembler folding = new EntryAssembler(entries::add);
        for (int i = 0; i < lines.size(); i++) {
            folding.add(line(1, StandardStream.ERR, lines.get(i)), "");
            if (i == 5) {
                assertThat(folding.firstPendingSequence()).isEqualTo(1);
                folding.onPause(false);
                assertThat(folding.firstPendingSequence()).isZero();
            }
        }
        folding.flush();
        assertThat(said()).containsExactly("java.lang.IllegalStateException: no labels");
    }

    /** As in the output of a microservice, which has both its streams and those of its children. */
    @Test
    void aLineOfAnotherProcessWithinATraceOfPythonIsNotTheException() {
        read(List.of(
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
        assertThat(said()).containsExactly("KeyError: 'onnx'", "queue.Empty", "camera: frame 3");
        assertThat(entries.getFirst().context()).hasSize(2);
    }

    @Test
    void anErrorBehindATraceOfPythonIsNotItsException() {
        read(List.of(
                "Traceback (most recent call last):",
                "  File \"/app/app.py\", line 3, in <module>",
                "socket.timeout: timed out",
                "Error: giving up"));
        assertThat(said()).containsExactly("socket.timeout: timed out", "giving up");
    }

    /** One that is not called an error ends its trace all the same. */
    @Test
    void anErrorBehindAnyExceptionOfPythonIsNotItsException() {
        for (String exception : List.of("KeyboardInterrupt", "NoLabel: 7", "reader.NoLabel")) {
            for (List<String> between : List.of(List.<String>of(), List.of("frame 1 read"))) {
                List<String> lines = new ArrayList<>(List.of(
                        "Traceback (most recent call last):",
                        "  File \"/app/app.py\", line 3, in <module>",
                        exception));
                lines.addAll(between);
                lines.add("Error: disk full");
                entries.clear();
                read(lines);
                assertThat(said()).startsWith(exception).endsWith("disk full").hasSize(2 + between.size());
            }
        }
    }

    /** Node.js writes the code of an error behind its name. */
    @Test
    void twoErrorsOfNodeAtOnceAreTwo() {
        read(List.of(
                "can't send: Error [ERR_STREAM_DESTROYED]: closed",
                "    at send (/app/send.js:3:9)",
                "can't ask: AggregateError [ECONNREFUSED]:",
                "    at ask (/app/ask.js:7:5)"));
        assertThat(said())
                .containsExactly(
                        "can't send: Error [ERR_STREAM_DESTROYED]: closed",
                        "can't ask: AggregateError [ECONNREFUSED]:");
        assertThat(entries).allMatch(LogicalEntry::isTrace);
    }

    /** The message was told before the trace came, so the trace is not about it. */
    @Test
    void aTraceLongAfterAMessageIsAnEntryOfItsOwn() throws IOException {
        EntryAssembler folding = new EntryAssembler(entries::add);
        folding.add(line(1, StandardStream.ERR, "WARNING:root:camera slow"), "");
        folding.onPause(false);
        List<String> lines = trace("python-logged");
        lines.subList(1, lines.size()).forEach(text -> folding.add(line(1, StandardStream.ERR, text), ""));
        folding.flush();
        assertThat(said())
                .containsExactly(
                        "root:camera slow", "FileNotFoundError: [Errno 2] No such file or directory: 'labels.onnx'");
    }

    /** Python names the exception last, so a pause in between must not end it. */
    @Test
    void aTraceWithoutItsEndIsWaitedForButNotForEver() throws IOException {
        EntryAssembler folding = new EntryAssembler(entries::add);
        trace("python-logged").subList(0, 4).forEach(text -> folding.add(line(1, StandardStream.ERR, text), ""));
        folding.onPause(false);
        assertThat(entries).isEmpty();
        folding.onPause(true);
        assertThat(said()).containsExactly("root:the labels can't be read");
    }

    @Test
    void theMessageIsWithoutDateAndLevel() {
        assertSays("2026-01-31 10:20:30,123 INFO reader: label 5 read", "reader: label 5 read");
        assertSays("2026-01-31T10:20:30.123Z  INFO 12345 --- [app] c.e.Reader : Started", "[app] c.e.Reader : Started");
        assertSays("E0131 10:20:30.123456 reader.go:12] no label", "reader.go:12] no label");
        assertSays("ERROR:root:no label", "root:no label");
        assertSays("\u001B[31m[warn]\u001B[0m no label", "no label");
        assertSays("ERROR 404 not found", "404 not found");
        assertSays("Error opening labels.onnx", "Error opening labels.onnx");
        assertSays("10.0.0.1:8080 refused", "10.0.0.1:8080 refused");
        assertSays("2026-01-31 10:20:30", "2026-01-31 10:20:30");
        assertSays("{\"level\":\"error\",\"msg\":\"no \\\"label\\\"\",\"time\":1}", "no \"label\"");
    }

    private static void assertSays(String line, String message) {
        assertThat(LineMessage.of(line)).isEqualTo(message);
    }
}
