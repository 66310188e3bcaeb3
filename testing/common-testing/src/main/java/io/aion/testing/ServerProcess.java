package io.aion.testing;

import io.aion.testing.Waiting.ServerEnded;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a locally installed server as a process group with its own folder. The server stops on close, and when this JVM
 * exits, even after {@code kill -9}: a guard script waits for its standard input to close.
 */
final class ServerProcess implements AutoCloseable {

    /** The kernel needs some time to free the memory of a large process. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

    private final Path folder;
    private final Path output;
    private final List<String> command;
    private final Map<String, String> environment;
    private Process guard;

    private ServerProcess(Path folder, List<String> command, Map<String, String> environment) {
        this.folder = folder;
        this.output = folder.resolve("output.log");
        this.command = List.copyOf(command);
        this.environment = Map.copyOf(environment);
        this.guard = launch();
    }

    static ServerProcess start(Path folder, List<String> command, Map<String, String> environment) {
        return new ServerProcess(folder, command, environment);
    }

    /** Creates an empty folder, which is deleted when the process is closed. */
    static Path newFolder(String name) {
        try {
            return Files.createTempDirectory("aion-test-" + name + "-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Finds the first of these programs on the PATH or in the usual package folders. */
    static Optional<Path> program(String... candidates) {
        String path = System.getenv("PATH") == null ? "" : System.getenv("PATH");
        List<String> folders = new ArrayList<>(List.of(path.split(":")));
        folders.addAll(List.of("/usr/sbin", "/usr/local/sbin", "/opt/homebrew/bin"));
        return Stream.of(candidates)
                .flatMap(name -> name.startsWith("/")
                        ? Stream.of(Path.of(name))
                        : folders.stream().map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Copies a resource of this package into the folder. */
    static Path unpack(String resource, Path folder) {
        Path file = folder.resolve(Path.of(resource).getFileName());
        try (InputStream in = ServerProcess.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("resource " + resource + " is not in this build");
            }
            Files.write(file, in.readAllBytes());
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Throws if the process has exited. The message includes its last output. */
    void check() {
        if (!guard.isAlive()) {
            throw new ServerEnded(
                    command.getFirst() + " ended with " + guard.exitValue() + "; its last lines:\n" + tail());
        }
    }

    /** Kills the process group with SIGKILL, unless it has exited. The data folder remains. */
    void kill() {
        if (!guard.isAlive()) {
            return;
        }
        try {
            guard.getOutputStream().write('\n');
            guard.getOutputStream().flush();
            if (!guard.waitFor(EXIT_TIMEOUT)) {
                throw new IllegalStateException(
                        command.getFirst() + " is still there " + EXIT_TIMEOUT.toSeconds() + " s after SIGKILL");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Restarts the server with the same data and ports. */
    void restart() {
        guard = launch();
    }

    @Override
    public void close() {
        kill();
        remove();
    }

    private void remove() {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            System.err.println("[test servers] " + folder + " stays: " + e.getMessage());
        }
    }

    private Process launch() {
        try {
            Path script = unpack("guard.sh", folder);
            List<String> guardCommand = new ArrayList<>(List.of("/bin/sh", script.toString(), folder.toString()));
            guardCommand.addAll(command);
            ProcessBuilder builder = new ProcessBuilder(guardCommand);
            builder.environment().putAll(environment);
            builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String tail() {
        try {
            List<String> lines = Files.readAllLines(output);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
        } catch (IOException e) {
            return "(none: " + e.getMessage() + ")";
        }
    }
}
