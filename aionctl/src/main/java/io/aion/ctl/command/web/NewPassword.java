package io.aion.ctl.command.web;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.command.StandardInput;
import java.io.Console;
import java.util.Arrays;

/** A password, never from the command line, where every user of the machine could read it. */
final class NewPassword {

    private NewPassword() {}

    /** Typed twice without being shown, or the first line of standard input. */
    static String read(Env env) {
        Console console = env.errIsTerminal() && env.inIsTerminal() ? System.console() : null;
        String password = console == null ? StandardInput.line(env) : typed(console);
        if (password.isEmpty()) {
            throw new Failure(ExitCode.USAGE, "the password is empty; type it, or send it to standard input");
        }
        return password;
    }

    private static String typed(Console console) {
        char[] first = console.readPassword("Password: ");
        char[] second = console.readPassword("Again: ");
        if (!Arrays.equals(first, second)) {
            throw new Failure(ExitCode.USAGE, "the two passwords differ");
        }
        return first == null ? "" : new String(first);
    }
}
