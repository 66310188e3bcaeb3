package io.aion.ctl.command.data;

import io.aion.ctl.command.StandardInput;
import io.aion.ctl.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Erases the data about one person. */
@Command(
        name = "person",
        description = "Erases all kanban that identify a person, the kanban derived from them, and their files."
                + " 'personalData' in services.yml lists the fields that identify people.")
public final class ErasePersonCommand extends AbstractEraseCommand {

    @Parameters(
            paramLabel = "ID",
            description =
                    "ID of the person, exactly as it is in the metadata. '-' reads it from standard input, so that it"
                            + " is not in the shell's history.")
    private String id = "";

    @Override
    Json selection() {
        return Json.NULL.with("person", id.equals("-") ? StandardInput.readLine(env()) : id);
    }
}
