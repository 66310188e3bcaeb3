package io.aion.ctl.main;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** The script that completes commands and options. */
@Command(
        name = "completion",
        description = "Prints a script for command completion in bash and zsh. To use it: source <(aionctl completion)",
        mixinStandardHelpOptions = true)
final class CompletionCommand implements Callable<Integer> {

    private final Env env;

    CompletionCommand(Env env) {
        this.env = env;
    }

    @Override
    public Integer call() {
        env.out().print(AutoComplete.bash("aionctl", Commands.line(env)));
        return ExitCode.OK.code();
    }
}
