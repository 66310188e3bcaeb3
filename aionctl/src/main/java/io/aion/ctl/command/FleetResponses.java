package io.aion.ctl.command;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiResponse;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.HealthText;
import io.aion.ctl.output.Table;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The responses of a master and all its workers to one request. The master queries the workers in parallel.
 *
 * @param responses the responses, each with the fields {@code device}, {@code status} and {@code body}. A failed
 *     response describes its error in the field {@code problem}. The master's response comes first. Empty if there are
 *     no workers
 * @param failureReason the reason why the workers could not be queried at all, or an empty string
 */
public record FleetResponses(List<Json> responses, String failureReason) {

    public static final FleetResponses NONE = new FleetResponses(List.of(), "");

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    /**
     * Sends a GET request to the master and all workers.
     *
     * @throws CommandFailedException if the master is unreachable, or its response is too large or not JSON. An error
     *     status causes no exception
     */
    public static FleetResponses query(AionApi api, String path) {
        ApiResponse response;
        try {
            response = api.getResponse("/api/workers/*" + path);
        } catch (CommandFailedException e) {
            // A remote user without the token can't query the workers, but may still be allowed to read this device.
            if (e.isDenied()) {
                return NONE;
            }
            throw e;
        }
        if (response.status() == OK) {
            return new FleetResponses(api.parseJson(response).items(), "");
        }
        // A failure does not matter if the device has no workers anyway.
        return hasWorkers(api) ? new FleetResponses(List.of(), response.errorMessage()) : NONE;
    }

    /** Returns whether the device has workers. Returns false if the request fails. */
    public static boolean hasWorkers(AionApi api) {
        return !api.getOrNull("/api/workers").items().isEmpty();
    }

    /**
     * Runs a call for a dead-lettered or unrouted kanban on the selected device. If no device is selected and the
     * master does not have the kanban, repeats the call on the worker that has it.
     *
     * @param path the API path of the kanban, used to find that worker
     * @throws CommandFailedException if no device has the kanban, or several workers have one with that id
     */
    public static <T> T callOnOwner(AionApi api, DeviceOption device, String path, Function<AionApi, T> call) {
        try {
            return call.apply(device.targetApi(api));
        } catch (CommandFailedException e) {
            // REFUSED may mean "not found". Ask all devices, and continue only if the master answers 404.
            FleetResponses fleet =
                    e.exitCode() == ExitCode.REFUSED && !e.isDenied() ? device.queryFleet(api, path) : NONE;
            if (fleet.isEmpty() || fleet.responses.getFirst().number("status") != NOT_FOUND) {
                throw e;
            }
            List<String> owners =
                    fleet.successful().map(response -> response.text("device")).toList();
            if (owners.size() == 1) {
                return call.apply(api.forDevice(owners.getFirst()));
            }
            throw owners.isEmpty()
                    ? fleet.notFoundFailure()
                    : CommandFailedException.refused("the devices " + String.join(", ", owners)
                            + " each have a kanban with this id; choose one with --device");
        }
    }

    public boolean isEmpty() {
        return responses.isEmpty();
    }

    /** Returns the responses with the status 200. */
    public Stream<Json> successful() {
        return responses.stream().filter(response -> response.number("status") == OK);
    }

    /** Returns whether a device gave no usable response, that is, neither 200 nor 404. */
    public static boolean isUnanswered(Json response) {
        double status = response.number("status");
        return status != OK && status != NOT_FOUND;
    }

    /** Creates the failure to throw if no device has the requested item. */
    public CommandFailedException notFoundFailure() {
        String masterProblem = responses.getFirst().text("problem");
        return responses.stream().anyMatch(FleetResponses::isUnanswered)
                ? new CommandFailedException(
                        ExitCode.UNREACHABLE, "not found on any device that responded\n" + warning())
                : CommandFailedException.refused(Table.printable(masterProblem) + " (on the master and all workers)");
    }

    /**
     * Returns a warning line for each device that gave no usable response, with its last known status. If the workers
     * could not be queried at all, returns one line with the reason.
     */
    public String warning() {
        if (!failureReason.isEmpty()) {
            return Table.printable("aionctl: could not query the workers: " + failureReason);
        }
        return responses.stream()
                .filter(FleetResponses::isUnanswered)
                .map(FleetResponses::unansweredWarning)
                .collect(Collectors.joining("\n"));
    }

    /** Appends {@link #warning()} to another warning. */
    public String warning(String otherWarning) {
        return otherWarning.isEmpty() || warning().isEmpty()
                ? otherWarning + warning()
                : otherWarning + "\n" + warning();
    }

    public static String unansweredWarning(Json response) {
        String device = response.text("device");
        String problem = response.text("problem");
        return Table.printable("aionctl: " + (problem.startsWith(device + " ") ? "" : device + ": ") + problem + "; "
                + HealthText.lastKnownStatus(response));
    }

    /** Concatenates the lists in the successful responses, and adds the field {@code device} to each item. */
    public Stream<Json> items() {
        return successful()
                .flatMap(response ->
                        response.items("body").stream().map(item -> item.with("device", response.at("device"))));
    }
}
