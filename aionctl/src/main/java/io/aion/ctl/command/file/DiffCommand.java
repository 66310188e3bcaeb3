package io.aion.ctl.command.file;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import picocli.CommandLine.Command;

/** Shows what applying a services.yml would change. */
@Command(
        name = "diff",
        description = "Shows what a services.yml would change. Exits with 1 if there are changes, otherwise with 0.")
public final class DiffCommand extends FileCommand {

    @Override
    protected ExitCode run(AionApi api) {
        return prepareChange(api, ProgramBuild.SKIP)
                        .submitAndPrint(api, "POST", "/api/file/diff", "no difference")
                        .hasChanges()
                ? ExitCode.DIFFERENT
                : ExitCode.OK;
    }
}
