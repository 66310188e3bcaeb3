package io.aion.ctl.command.fleet;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiResponse;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Cancels a file transfer. */
@Command(
        name = "cancel",
        description =
                "Cancels a file transfer. Its kanban moves to the dead-letter queue, and 'aionctl dead resend' sends it again.")
public final class TransferCancelCommand extends AionCommand {

    private static final int NOT_FOUND = 404;

    @Parameters(paramLabel = "KANBAN", description = "Id of the kanban, as 'aionctl get transfers' shows it.")
    private String kanbanId = "";

    @Override
    protected ExitCode run(AionApi api) {
        for (String device : candidateDevices(api.get("/api/transfers"))) {
            String path = "/api/transfers/" + AionApi.urlEncode(device) + "/" + AionApi.urlEncode(kanbanId);
            ApiResponse response = api.exchange("DELETE", path, "", "");
            if (response.status() != NOT_FOUND) {
                // Throws if the response has an error status.
                api.parseJson(response);
                env().println("cancelled " + kanbanId + " for " + device);
                env().printErr("The kanban is now in the dead-letter queue. 'aionctl dead resend' sends it again.");
                return ExitCode.OK;
            }
        }
        throw CommandFailedException.refused("kanban " + kanbanId
                + " is not being transferred; 'aionctl get transfers' lists the current transfers");
    }

    /**
     * Returns the devices to which the kanban may be on its way. AION lists only the transfers that have started. If
     * the kanban is in none of them, every waiting or paused device is a candidate.
     */
    private List<String> candidateDevices(Json transferStates) {
        List<String> activeTargets = transferStates.items().stream()
                .filter(device -> device.items("transfers").stream()
                        .anyMatch(transfer -> transfer.text("kanban").equals(kanbanId)
                                && transfer.text("direction").equals("out")))
                .map(device -> device.text("device"))
                .toList();
        return !activeTargets.isEmpty()
                ? activeTargets
                : transferStates.items().stream()
                        .filter(device -> List.of("waiting", "paused").contains(device.text("state")))
                        .map(device -> device.text("device"))
                        .toList();
    }
}
