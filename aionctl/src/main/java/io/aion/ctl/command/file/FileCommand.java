package io.aion.ctl.command.file;

import io.aion.ctl.Env;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that sends a file and shows what AION answers to it. */
@Command
abstract class FileCommand extends AionCommand {

    @Mixin
    private final ServicesFileInput file = new ServicesFileInput();

    @Mixin
    private final OutputOption output = new OutputOption();

    FileCommand(Env env) {
        super(env);
    }

    /** Reads the file, and lists those beside it. */
    FileChange change(AionApi api) {
        FileChange change = new FileChange(env(), output, file.name(), file.text(env()), file.folder());
        change.announceFiles(api);
        return change;
    }
}
