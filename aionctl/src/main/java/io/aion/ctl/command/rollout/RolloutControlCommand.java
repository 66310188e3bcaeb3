package io.aion.ctl.command.rollout;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import picocli.CommandLine.Command;

/**
 * Controls a roll-out, the stepwise delivery of a changed services.yml to the workers, and prints its new status. The
 * subcommand's name is the last segment of the request path.
 */
@Command
public abstract class RolloutControlCommand extends AionCommand {

    @Override
    protected final ExitCode run(AionApi api) {
        Json rollout = api.send("POST", "/api/rollout/" + spec.name(), "application/json", "");
        env().println(Table.printable(rollout.text("summary")));
        return ExitCode.OK;
    }

    /** Pauses a roll-out. */
    @Command(
            name = "pause",
            description =
                    "Pauses the roll-out before the next group of workers. AION still checks the current group for failures.")
    public static final class Pause extends RolloutControlCommand {}

    /** Resumes a roll-out. */
    @Command(
            name = "resume",
            description = "Resumes a paused roll-out. A roll-out that AION has stopped starts over with one worker.")
    public static final class Resume extends RolloutControlCommand {}

    /** Sends the change to all remaining workers at once. */
    @Command(
            name = "promote",
            description =
                    "Sends the change to all workers now, even if the roll-out was stopped. If the changed microservices"
                            + " have not processed any kanban yet, AION still rolls the change back if they fail later.")
    public static final class Promote extends RolloutControlCommand {}
}
