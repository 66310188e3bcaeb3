package io.aion.ctl.command.kanban;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.DeviceAnswers;
import io.aion.ctl.command.DeviceOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Base class for commands that resend or delete dead letters. Prints a line for each dead letter, so that the progress
 * is visible after a failure. With explicit ids, the first rejection ends the command. With {@code --all}, the command
 * continues with the next dead letter.
 */
@Command
abstract class DeadChangeCommand extends AionCommand {

    @Parameters(arity = "0..*", paramLabel = "ID", description = "Ids of the kanban.")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--all", description = "All dead letters of one device. Continues if one of them is refused.")
    private boolean all;

    @Option(names = "--queue", paramLabel = "QUEUE", description = "With --all: only those in 'dead' or 'unrouted'.")
    private @Nullable DeadQueue queue;

    @Mixin
    private final DeviceOption device = new DeviceOption();

    /** Sends the request for one dead letter, and returns the outcome to print. */
    abstract String change(AionApi api, String path);

    @Override
    protected final ExitCode run(AionApi api) {
        // Require either ids or --all, but not both.
        if (all != ids.isEmpty()) {
            throw CommandFailedException.usage("give either ids or --all");
        }
        if (all) {
            if (device.name().isEmpty() && DeviceAnswers.hasWorkers(api)) {
                env().say(
                                "aionctl: --all is only for the master's own kanban; for those of a worker, add --device NAME");
            }
            return changeAll(device.target(api));
        }
        for (String id : ids) {
            env().println(id + " "
                    + DeviceAnswers.callOnOwner(api, device, path(id), owner -> change(owner, path(id))));
        }
        return ExitCode.OK;
    }

    /**
     * Processes all dead letters in batches, because AION lists only the oldest. Handles each id once, because a resent
     * kanban may fail and reappear.
     */
    private ExitCode changeAll(AionApi api) {
        Set<String> seen = new HashSet<>();
        int refused = 0;
        for (List<String> next = unseen(api, seen); !next.isEmpty(); next = unseen(api, seen)) {
            for (String id : next) {
                try {
                    env().println(id + " " + change(api, path(id)));
                } catch (CommandFailedException failure) {
                    if (failure.exit() != ExitCode.REFUSED || failure.isDenied()) {
                        throw failure;
                    }
                    env().say(id + " refused: " + failure.getMessage());
                    refused++;
                }
            }
        }
        if (seen.isEmpty()) {
            env().say("there are no dead letters");
        }
        if (refused > 0) {
            throw CommandFailedException.refused(refused + " of " + seen.size() + " kanban were refused");
        }
        return ExitCode.OK;
    }

    /** Returns the ids of the dead letters that are not in {@code seen}, and adds them to that set. */
    private List<String> unseen(AionApi api, Set<String> seen) {
        return DeadQueue.list(api, queue).stream()
                .map(letter -> letter.text("id"))
                .filter(seen::add)
                .toList();
    }

    private static String path(String id) {
        return "/api/dead/" + AionApi.escaped(id);
    }
}
