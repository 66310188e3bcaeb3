package io.aion.ctl;

import java.io.InputStream;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;

/**
 * The standard streams, environment variables and clock of a command.
 *
 * @param in standard input
 * @param out standard output, for data
 * @param err standard error, for messages to the user
 * @param inIsTerminal whether {@code in} is an interactive terminal
 * @param outIsTerminal whether {@code out} is a terminal
 * @param errIsTerminal whether {@code err} is a terminal
 * @param variables the environment variables
 * @param clock the clock from which ages are computed
 */
public record Env(
        InputStream in,
        PrintStream out,
        PrintStream err,
        boolean inIsTerminal,
        boolean outIsTerminal,
        boolean errIsTerminal,
        Map<String, String> variables,
        Clock clock) {

    /** Returns an environment variable, or an empty string if it is not set. */
    public String variable(String name) {
        return variables.getOrDefault(name, "");
    }

    /** Returns the current time of the clock. */
    public Instant now() {
        return clock.instant();
    }

    /** Prints a message for the user to standard error. */
    public void printErr(String text) {
        err.println(text);
    }

    /** Prints a message at once. Other messages stay in a buffer until the command ends. */
    public void printErrNow(String text) {
        err.println(text);
        err.flush();
    }

    /** Prints a line of data to standard output. */
    public void println(String line) {
        out.println(line);
    }
}
