package io.aion.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The result of running an external program.
 *
 * @param code the exit code
 * @param said the text that the program wrote to standard error
 */
public record Subprocess(int code, String said) {

    /**
     * Runs a program to completion, streaming its input and output.
     *
     * @throws IOException if the program can't be started, or writing to {@code output} fails
     */
    public static Subprocess run(ProcessBuilder command, InputStream input, OutputStream output) throws IOException {
        Process process = command.start();
        try {
            Thread.ofPlatform().daemon().start(() -> feed(process, input));
            CompletableFuture<String> stderr = CompletableFuture.supplyAsync(
                    () -> process.errorReader(UTF_8).lines().collect(Collectors.joining("\n")));
            process.getInputStream().transferTo(output);
            return new Subprocess(process.onExit().join().exitValue(), stderr.join());
        } finally {
            process.destroy();
        }
    }

    private static void feed(Process process, InputStream input) {
        try (OutputStream in = process.getOutputStream()) {
            input.transferTo(in);
        } catch (IOException e) {
            // The program exited without reading all input. Its exit code reports the reason.
        }
    }

    /**
     * Returns the standard error of a program that is itself an aionctl. If that aionctl failed, throws its message and
     * exit code as a {@link CommandFailedException}.
     */
    public String stderrOrThrow() {
        if (code == 0) {
            return said;
        }
        // Code 1 is a generic failure here, for example of kubectl or the JVM, and not ExitCode.DIFFERENT.
        ExitCode exit = Arrays.stream(ExitCode.values())
                .filter(known -> code > 1 && known.code() == code)
                .findFirst()
                .orElse(ExitCode.FAILED);
        // Remove the nested aionctl's prefix, and the line that kubectl appends.
        throw new CommandFailedException(
                exit, said.replaceAll("^aionctl: |\ncommand terminated with exit code \\d$", ""));
    }
}
