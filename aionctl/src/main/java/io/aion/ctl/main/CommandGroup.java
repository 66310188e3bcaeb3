package io.aion.ctl.main;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** A command such as {@code get}, which only groups subcommands. Running it without one is a usage error. */
final class CommandGroup implements Runnable {

    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this).mixinStandardHelpOptions(true);
    private final List<String> aliases;

    private CommandGroup(List<String> aliases) {
        this.aliases = aliases;
    }

    /**
     * Creates a group.
     *
     * @param aliases extra subcommand names that the error message lists. They are not registered with picocli, because
     *     {@code CommandAliases} translates them
     */
    static CommandSpec of(String description, String... aliases) {
        CommandSpec spec = new CommandGroup(List.of(aliases)).spec;
        spec.usageMessage().description(description).synopsisSubcommandLabel("WHAT");
        return spec;
    }

    @Override
    public void run() {
        List<String> names = new ArrayList<>(spec.subcommands().keySet());
        names.addAll(aliases);
        String last = names.removeLast();
        throw new ParameterException(
                spec.commandLine(),
                "a command is missing: " + (names.isEmpty() ? "" : String.join(", ", names) + " or ") + last);
    }
}
