package io.aion.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A program that has run to its end.
 *
 * @param code its exit code
 * @param said its standard error
 */
public record Subprocess(int code, String said) {

    /** Streams input and output of any size. Throws if the program does not start, or {@code output} fails. */
    public static Subprocess run(ProcessBuilder command, InputStream input, OutputStream output) throws IOException {
        Process process = command.start();
        try {
            Thread.ofPlatform().daemon().start(() -> feed(process, input));
            CompletableFuture<String> said = CompletableFuture.supplyAsync(
                    () -> process.errorReader(UTF_8).lines().collect(Collectors.joining("\n")));
            process.getInputStream().transferTo(output);
            return new Subprocess(process.onExit().join().exitValue(), said.join());
        } finally {
            process.destroy();
        }
    }

    private static void feed(Process process, InputStream input) {
        try (OutputStream in = process.getOutputStream()) {
            input.transferTo(in);
        } catch (IOException e) {
            // It has ended without reading all, and its exit code says why.
        }
    }

    /** For another aionctl: what it said. Its {@link Failure} is thrown here too. */
    public String orItsFailure() {
        if (code == 0) {
            return said;
        }
        ExitCode exit = Arrays.stream(ExitCode.values())
                .filter(one -> code > 1 && one.code() == code)
                .findFirst()
                .orElse(ExitCode.FAILED);
        throw new Failure(exit, said.replaceAll("^aionctl: |\ncommand terminated with exit code \\d$", ""));
    }
}
