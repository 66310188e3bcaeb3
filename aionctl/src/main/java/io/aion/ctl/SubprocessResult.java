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
 * @param exitCode the exit code
 * @param stderr the text that the program wrote to standard error
 */
public record SubprocessResult(int exitCode, String stderr) {

    /**
     * Runs a program to completion, streaming its input and output.
     *
     * @throws IOException if the program can't be started, or writing to {@code output} fails
     */
    public static SubprocessResult run(ProcessBuilder command, InputStream input, OutputStream output)
            throws IOException {
        Process process = command.start();
        try {
            Thread.ofPlatform().daemon().start(() -> writeInput(process, input));
            CompletableFuture<String> errorText = CompletableFuture.supplyAsync(
                    () -> process.errorReader(UTF_8).lines().collect(Collectors.joining("\n")));
            process.getInputStream().transferTo(output);
            return new SubprocessResult(process.onExit().join().exitValue(), errorText.join());
        } finally {
            process.destroy();
        }
    }

    private static void writeInput(Process process, InputStream input) {
        try (OutputStream stdin = process.getOutputStream()) {
            input.transferTo(stdin);
        } catch (IOException e) {
            // The program exited without reading all input. Its exit code reports the reason.
        }
    }

    /**
     * Returns the standard error of a program that is itself an aionctl. If that aionctl failed, throws its message and
     * exit code as a {@link CommandFailedException}.
     */
    public String stderrOrThrow() {
        if (exitCode == 0) {
            return stderr;
        }
        // Code 1 is a generic failure here, for example of kubectl or the JVM, and not ExitCode.DIFFERENT.
        ExitCode failureCode = Arrays.stream(ExitCode.values())
                .filter(candidate -> exitCode > 1 && candidate.code() == exitCode)
                .findFirst()
                .orElse(ExitCode.FAILED);
        // Remove the nested aionctl's prefix, and the line that kubectl appends.
        throw new CommandFailedException(
                failureCode, stderr.replaceAll("^aionctl: |\ncommand terminated with exit code \\d$", ""));
    }
}
