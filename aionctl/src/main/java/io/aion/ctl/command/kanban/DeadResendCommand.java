package io.aion.ctl.command.kanban;

import io.aion.ctl.api.AionApi;
import picocli.CommandLine.Command;

/** Resends dead letters to their original target. */
@Command(name = "resend", description = "Sends dead letters to their original target again, with the same id.")
public final class DeadResendCommand extends DeadChangeCommand {

    @Override
    String process(AionApi api, String path) {
        String target = api.send("POST", path + "/resend").text("to");
        return target.isEmpty() ? "resent" : "resent to " + target;
    }
}
