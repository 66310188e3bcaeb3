package io.aion.ctl.main;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.output.Terminal;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;

/**
 * The entry point of {@code aionctl}. Writes data to standard output and messages to standard error, and exits with an
 * {@link ExitCode}.
 */
public final class Aionctl {

    private Aionctl() {}

    /** Runs one command, and exits. */
    public static void main(String[] args) {
        HeapWatcher.start();
        PrintStream out = utf8Stream(FileDescriptor.out);
        PrintStream err = utf8Stream(FileDescriptor.err);
        // The file descriptors 0, 1 and 2 are standard input, output and error.
        Env env = new Env(
                System.in,
                out,
                err,
                Terminal.isTerminal(0),
                Terminal.isTerminal(1),
                Terminal.isTerminal(2),
                System.getenv(),
                Clock.systemUTC());
        int exitCode = CommandTree.execute(env, args);
        out.flush();
        err.flush();
        System.exit(exitCode);
    }

    /** Forces UTF-8, because the output has non-ASCII symbols and small devices often use the locale "C". */
    private static PrintStream utf8Stream(FileDescriptor descriptor) {
        return new PrintStream(
                new BufferedOutputStream(new FileOutputStream(descriptor), 1 << 16), false, StandardCharsets.UTF_8);
    }
}
