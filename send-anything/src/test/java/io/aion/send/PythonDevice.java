package io.aion.send;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Assumptions;

/** A device of the original, in Python: {@code src/test/python/device.py}. A machine that can't run it leaves the test out. */
final class PythonDevice implements AutoCloseable {

    /** What it has printed, a line of JSON for each kanban. */
    final List<String> lines = new CopyOnWriteArrayList<>();

    private final Process process;
    private final Thread reading;

    PythonDevice(String what, int port, Path home) throws IOException {
        process = new ProcessBuilder("src/test/python/run", what, Integer.toString(port), home.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader out = process.inputReader();
        String first = out.readLine();
        Assumptions.assumeFalse(String.valueOf(first).startsWith("left out"), () -> "Python's device: " + first);
        assertThat(first).as("the first line of Python's device").isEqualTo("ready");
        reading = Thread.ofVirtual().start(() -> out.lines().forEach(lines::add));
    }

    /** All that it has printed when it has ended. */
    List<String> awaitEnd() throws InterruptedException {
        reading.join();
        return lines;
    }

    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }
}
