package io.aion.ctl.command.rollout;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.command.PollDelay;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.RolloutText;
import io.aion.ctl.output.Table;
import java.time.Duration;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Follows a roll-out until it ends, like {@code kubectl rollout status}. */
@Command(
        name = "status",
        description = "Follows the roll-out until it ends, then shows its stages and metrics. Exits with 7 if it was"
                + " reverted, and with 8 if it has waited five minutes for kanban to reach the changed microservices.")
public final class RolloutStatusCommand extends AionCommand {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Option(
            names = {"-w", "--watch"},
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "With --watch=false, shows the current state and does not wait.")
    private boolean watch = true;

    @Mixin
    private final OutputOption output = new OutputOption();

    /** Returns the roll-out's status, or {@link Json#NULL} if this AION does not support roll-outs. */
    public static Json fetch(AionApi api) {
        try {
            return api.get("/api/rollout");
        } catch (CommandFailedException e) {
            if (e.exitCode() != ExitCode.REFUSED || e.isDenied()) {
                throw e;
            }
            return Json.NULL;
        }
    }

    public static boolean isActive(Json rollout) {
        return Set.of("running", "paused").contains(rollout.text("state"));
    }

    /** Returns whether the change was reverted, either automatically ("stopped") or by a user ("undone"). */
    public static boolean isRolledBack(Json rollout) {
        return Set.of("stopped", "undone").contains(rollout.text("state"));
    }

    @Override
    protected ExitCode run(AionApi api) {
        Json rollout = watch ? follow(api) : fetch(api);
        output.show(env(), rollout, width -> RolloutText.lines(rollout, width));
        if (isWaitingForKanban(rollout)) {
            env().printErr(
                            "The roll-out continues automatically when kanban reach the changed microservices. To give all workers the change now: aionctl rollout promote");
            return ExitCode.UNTRIED;
        }
        if (!isRolledBack(rollout)) {
            return ExitCode.OK;
        }
        RolloutText.advice(rollout).forEach(env()::printErr);
        return ExitCode.TAKEN_BACK;
    }

    /** Returns whether the roll-out is stalled because too few kanban have tested the change. */
    private static boolean isWaitingForKanban(Json rollout) {
        return rollout.at("untried").isTrue();
    }

    /**
     * Polls until the roll-out ends or stalls for lack of kanban. Tolerates connection errors, because a roll-out
     * survives a restart of the master.
     */
    private Json follow(AionApi api) {
        Json rollout = fetch(api);
        String printedStatus = "";
        String status = rollout.text("summary");
        while (isActive(rollout) && !isWaitingForKanban(rollout)) {
            if (!status.equals(printedStatus)) {
                printedStatus = status;
                env().printErrNow(Table.printable(status));
            }
            if (!PollDelay.sleep(Long.MAX_VALUE, POLL_INTERVAL)) {
                throw new CommandFailedException(ExitCode.INTERRUPTED, "");
            }
            try {
                rollout = fetch(api);
                status = rollout.text("summary");
            } catch (CommandFailedException e) {
                e.rethrowUnless(ExitCode.UNREACHABLE);
                status = "aionctl: " + e.getMessage();
            }
        }
        return rollout;
    }
}
