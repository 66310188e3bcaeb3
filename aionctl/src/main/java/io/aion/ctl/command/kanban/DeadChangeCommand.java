package io.aion.ctl.command.kanban;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.FleetResponses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Base class for commands that resend or delete dead letters. Prints a line for each dead letter, so that the progress
 * is visible after a failure.
 *
 * <p>With explicit ids, the first refusal ends the command. With {@code --all}, the command continues with the next
 * dead letter, unless authorization has failed.
 */
@Command
public abstract class DeadChangeCommand extends AionCommand {

    @Parameters(arity = "0..*", paramLabel = "ID", description = "Ids of the kanban.")
    private List<String> ids = new ArrayList<>();

    @Option(
            names = "--all",
            description = "Selects all dead letters of this device, or of the worker given with --device. If"
                    + " AION refuses a dead letter, the command continues with the rest.")
    private boolean all;

    @Mixin
    private final DeadSelection selection = new DeadSelection();

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    /** Sends the request for one dead letter, and returns the outcome to print. */
    abstract String process(AionApi api, String path);

    @Override
    protected final ExitCode run(AionApi api) {
        // Require either ids or --all, but not both.
        if (all != ids.isEmpty()) {
            throw CommandFailedException.usage("specify either kanban ids or --all");
        }
        if (all) {
            if (deviceOption.name().isEmpty() && FleetResponses.hasWorkers(api)) {
                env().printErr(
                                "aionctl: --all covers only the master's own dead letters. For a worker's dead letters, add --device NAME");
            }
            return processAll(deviceOption.targetApi(api));
        }
        for (String id : ids) {
            env().println(id + " "
                    + FleetResponses.callOnOwner(api, deviceOption, pathOf(id), owner -> process(owner, pathOf(id))));
        }
        return ExitCode.OK;
    }

    /**
     * Processes all dead letters in batches, because AION lists only the oldest. Handles each id once, because a resent
     * kanban may fail and reappear.
     */
    private ExitCode processAll(AionApi api) {
        Set<String> seenIds = new HashSet<>();
        Map<String, Long> counts = selection.count(api);
        if (!counts.isEmpty()) {
            env().printErr("selected " + DeadSelection.describe(counts));
        }
        int refusedCount = processAll(api, selection.service, seenIds);
        // Refused kanban stay, and may fill the list. Look behind them for each microservice.
        for (String name : refusedCount > 0 ? counts.keySet() : Set.<String>of()) {
            refusedCount += processAll(api, name, seenIds);
        }
        if (seenIds.isEmpty()) {
            env().printErr("there are no dead letters");
        }
        if (refusedCount > 0) {
            throw CommandFailedException.refused(refusedCount + " of " + seenIds.size() + " kanban were refused");
        }
        return ExitCode.OK;
    }

    /** Returns the number of refused kanban. */
    private int processAll(AionApi api, @Nullable String name, Set<String> seenIds) {
        int refusedCount = 0;
        for (List<String> batch = fetchUnseenIds(api, name, seenIds);
                !batch.isEmpty();
                batch = fetchUnseenIds(api, name, seenIds)) {
            for (String id : batch) {
                try {
                    env().println(id + " " + process(api, pathOf(id)));
                } catch (CommandFailedException failure) {
                    if (failure.exitCode() != ExitCode.REFUSED || failure.isDenied()) {
                        throw failure;
                    }
                    env().printErr(id + " refused: " + failure.getMessage());
                    refusedCount++;
                }
            }
        }
        return refusedCount;
    }

    /** Returns the ids of the dead letters that are not in {@code seenIds}, and adds them to that set. */
    private List<String> fetchUnseenIds(AionApi api, @Nullable String name, Set<String> seenIds) {
        return api.get(selection.listPath(name)).items().stream()
                .filter(letter -> DeadSelection.belongsTo(letter, name))
                .map(letter -> letter.text("id"))
                .filter(seenIds::add)
                .toList();
    }

    private static String pathOf(String id) {
        return "/api/dead/" + AionApi.urlEncode(id);
    }

    /** Resends dead letters to their original target. */
    @Command(name = "resend", description = "Sends dead letters to their original target again, with the same id.")
    public static final class Resend extends DeadChangeCommand {

        @Override
        String process(AionApi api, String path) {
            String target = api.send("POST", path + "/resend").text("to");
            return target.isEmpty() ? "resent" : "resent to " + target;
        }
    }

    /** Deletes dead letters. */
    @Command(name = "drop", description = "Deletes dead letters. This can't be undone.")
    public static final class Drop extends DeadChangeCommand {

        @Override
        String process(AionApi api, String path) {
            api.send("DELETE", path);
            return "dropped";
        }
    }
}
