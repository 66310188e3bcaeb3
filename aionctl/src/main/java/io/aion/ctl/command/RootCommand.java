package io.aion.ctl.command;

import io.aion.ctl.Env;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The top-level command. Running it without a subcommand is a usage error. */
@Command(
        name = "aionctl",
        description = "Controls AION: applies services.yml and shows microservices and their kanban.",
        mixinStandardHelpOptions = true,
        versionProvider = RootCommand.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "On Kubernetes, add -n NAMESPACE, or set AIONCTL_NAMESPACE: aionctl then connects through kubectl.",
            "Data goes to standard output, messages to standard error. Exit codes: docs/reference/aionctl.md."
        })
public final class RootCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    final Env env;

    public RootCommand(Env env) {
        this.env = env;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing; see: aionctl --help");
    }

    public static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = RootCommand.class.getPackage().getImplementationVersion();
            return new String[] {"aionctl " + (version == null ? "(not packaged)" : version)};
        }
    }
}
