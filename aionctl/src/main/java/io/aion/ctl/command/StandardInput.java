package io.aion.ctl.command;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Lines that a person types, or a script sends. */
public final class StandardInput {

    private StandardInput() {}

    /** Asks, and returns whether the answer is yes. */
    public static boolean confirms(Env env, String question) {
        env.err().print(question + " [y/N] ");
        env.err().flush();
        return line(env).strip().matches("(?i)y(es)?");
    }

    /**
     * Typed without being shown, or the next line. Never from the command line, where every user of the machine could read it.
     *
     * @param what such as {@code Password}
     * @param isNew whether a person has to type it twice
     */
    public static String secret(Env env, String what, boolean isNew) {
        Console console = env.errIsTerminal() && env.inIsTerminal() ? System.console() : null;
        if (console == null) {
            return line(env);
        }
        char[] first = console.readPassword("%s: ", what);
        if (isNew && !Arrays.equals(first, console.readPassword("Again: "))) {
            throw new Failure(ExitCode.USAGE, "the two entries differ");
        }
        return first == null ? "" : new String(first);
    }

    /** The next line, without its line end and without the byte-order mark that Windows adds; empty at the end. */
    public static String line(Env env) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int next = env.in().read();
                    next >= 0 && next != '\n';
                    next = env.in().read()) {
                line.write(next);
            }
        } catch (IOException e) {
            throw new Failure(ExitCode.USAGE, "standard input can't be read: " + e.getMessage());
        }
        String text = line.toString(StandardCharsets.UTF_8);
        if (text.indexOf('\0') >= 0) {
            throw new Failure(ExitCode.USAGE, "standard input seems to be UTF-16; send it as UTF-8");
        }
        return text.replaceAll("^\uFEFF|\r$", "");
    }
}
