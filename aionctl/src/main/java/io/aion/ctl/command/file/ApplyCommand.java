package io.aion.ctl.command.file;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Applies a services.yml. */
@Command(
        name = "apply",
        description = "Applies a services.yml and the files that it references, on this device and its workers. If the"
                + " file has errors, AION reports all of them and changes nothing.")
public final class ApplyCommand extends FileCommand {

    @Mixin
    private final FileReplacement fileReplacement = new FileReplacement();

    @Override
    protected ExitCode run(AionApi api) {
        fileReplacement.run(env(), api, prepareChange(api, fileReplacement.build()), false, "applied");
        return ExitCode.OK;
    }
}
