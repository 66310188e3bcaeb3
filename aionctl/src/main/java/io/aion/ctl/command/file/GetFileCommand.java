package io.aion.ctl.command.file;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the services.yml that is in effect. */
@Command(
        name = "file",
        description =
                "Prints the current services.yml, with *** for secrets. To get a file that you can edit and apply, add --secrets.")
public final class GetFileCommand extends AionCommand {

    @Option(names = "--secrets", description = "Also prints the secrets. Requires the API token.")
    private boolean withSecrets;

    @Override
    protected ExitCode run(AionApi api) {
        String text = api.getText("/api/file", withSecrets);
        env().out().print(text.endsWith("\n") || text.isEmpty() ? text : text + "\n");
        return ExitCode.OK;
    }
}
