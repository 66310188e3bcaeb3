package io.aion.ctl.command.kanban;

import io.aion.ctl.api.AionApi;
import picocli.CommandLine.Command;

/** Deletes dead letters. */
@Command(name = "drop", description = "Deletes dead letters. This can't be undone.")
public final class DeadDropCommand extends DeadChangeCommand {

    @Override
    String process(AionApi api, String path) {
        api.send("DELETE", path);
        return "dropped";
    }
}
