package io.aion.ctl.main;

import io.aion.ctl.ExitCode;
import io.aion.ctl.command.Subcommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** Prints the shell completion script. */
@Command(
        name = "completion",
        description = "Prints a script for command completion in bash and zsh. To use it: source <(aionctl completion)",
        mixinStandardHelpOptions = true)
final class CompletionCommand extends Subcommand {

    @Override
    public Integer call() {
        env().out().print(AutoComplete.bash("aionctl", CommandTree.build(env())));
        return ExitCode.OK.code();
    }
}
