package io.aion.send;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs {@code src/test/python/device.py}, which imitates a device of the original AION. Skips the test if this machine
 * cannot run the script.
 */
final class PythonDevice implements AutoCloseable {

    /** The script's output, one line of JSON for each kanban. */
    final List<String> lines = new CopyOnWriteArrayList<>();

    private final Process process;
    private final Thread reading;

    PythonDevice(String mode, int port, Path home) throws IOException {
        process = new ProcessBuilder("src/test/python/run", mode, Integer.toString(port), home.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader out = process.inputReader();
        String first = out.readLine();
        Assumptions.assumeFalse(String.valueOf(first).startsWith("left out"), () -> "Python's device: " + first);
        assertThat(first).as("the first line of Python's device").isEqualTo("ready");
        reading = Thread.ofVirtual().start(() -> out.lines().forEach(lines::add));
    }

    /** Waits for the script to exit, and returns its output. */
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
