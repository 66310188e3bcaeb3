package io.aion.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process of the device, which a test can kill and restart on the same data. */
final class Part implements AutoCloseable {

    private static final int TAIL_LINES = 30;

    private final String name;
    private final Path output;
    private final List<String> command;
    private final Map<String, String> environment;
    private Process process;

    Part(String name, Path folder, List<String> command, Map<String, String> environment) {
        this.name = name;
        this.output = folder.resolve(name + ".log");
        this.command = command;
        this.environment = environment;
        this.process = launch();
    }

    /** Sends SIGKILL and waits for the process to exit. */
    void kill() {
        process.destroyForcibly();
        awaitEnd(10);
    }

    /** Restarts the process. */
    void start() {
        process = launch();
    }

    /** Sends SIGTERM, and SIGKILL if the process does not exit in time. */
    void stop() {
        process.destroy();
        if (!awaitEnd(20)) {
            kill();
        }
    }

    /** Sends SIGTERM, and returns whether the process exited within this time. */
    boolean endsPolitely(int seconds) {
        process.destroy();
        return awaitEnd(seconds);
    }

    /** Returns the whole output of the process. */
    String written() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the last lines of output, for failure messages. */
    String tail() {
        try {
            List<String> lines = Files.readAllLines(output);
            return name + " wrote last:\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return name + " wrote nothing: " + e.getMessage();
        }
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            stop();
        }
    }

    private boolean awaitEnd(int seconds) {
        try {
            return process.waitFor(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Process launch() {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
