package io.aion.ctl.command;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.HttpAnswer;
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
 * @param all the responses, each with the fields {@code device}, {@code status} and {@code body}. The master's comes
 *     first. Empty if there are no workers
 * @param failure the reason why the workers could not be queried at all, or an empty string
 */
public record DeviceAnswers(List<Json> all, String failure) {

    public static final DeviceAnswers NONE = new DeviceAnswers(List.of(), "");

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    /**
     * Sends a GET request to the master and all workers.
     *
     * @throws CommandFailedException only if AION is unreachable
     */
    public static DeviceAnswers ask(AionApi api, String path) {
        HttpAnswer answer;
        try {
            answer = api.getResponse("/api/workers/*" + path);
        } catch (CommandFailedException e) {
            // A remote user without the token can't query the workers, but may still be allowed to read this device.
            if (e.isDenied()) {
                return NONE;
            }
            throw e;
        }
        return answer.status() == OK ? new DeviceAnswers(api.json(answer).items(), "") : failed(api, answer.problem());
    }

    /** Returns a result that reports the failure, or {@link #NONE} if the device has no workers anyway. */
    static DeviceAnswers failed(AionApi api, String reason) {
        return hasWorkers(api) ? new DeviceAnswers(List.of(), reason) : NONE;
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
            return call.apply(device.target(api));
        } catch (CommandFailedException e) {
            // REFUSED may mean "not found". Ask all devices, and continue only if the master answers 404.
            DeviceAnswers answers = e.exit() == ExitCode.REFUSED && !e.isDenied() ? device.askAll(api, path) : NONE;
            if (answers.isEmpty() || answers.all.getFirst().at("status").number(0) != NOT_FOUND) {
                throw e;
            }
            List<String> owners =
                    answers.found().map(answer -> answer.text("device")).toList();
            if (owners.size() == 1) {
                return call.apply(api.forDevice(owners.getFirst()));
            }
            throw owners.isEmpty()
                    ? answers.notFound()
                    : CommandFailedException.refused(
                            String.join(", ", owners) + " each have a kanban with this id; choose one with --device");
        }
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the responses with the status 200. */
    public Stream<Json> found() {
        return all.stream().filter(answer -> answer.at("status").number(0) == OK);
    }

    /** Returns whether a device gave no usable response, that is, neither 200 nor 404. */
    public static boolean isMissing(Json answer) {
        double status = answer.at("status").number(0);
        return status != OK && status != NOT_FOUND;
    }

    /** Creates the failure to throw if no device has the requested item. */
    public CommandFailedException notFound() {
        String masterProblem = all.getFirst().text("problem");
        return all.stream().anyMatch(DeviceAnswers::isMissing)
                ? new CommandFailedException(ExitCode.UNREACHABLE, "no device that answers has it\n" + warning())
                : CommandFailedException.refused(Table.printable(masterProblem) + " (on the master and all workers)");
    }

    /** Returns a warning line for each device that did not respond, with its last known status. */
    public String warning() {
        if (!failure.isEmpty()) {
            return Table.printable("aionctl: the workers are not shown: " + failure);
        }
        return all.stream()
                .filter(DeviceAnswers::isMissing)
                .map(DeviceAnswers::missingLine)
                .collect(Collectors.joining("\n"));
    }

    /** Appends {@link #warning()} to another warning. */
    public String warning(String first) {
        return first.isEmpty() || warning().isEmpty() ? first + warning() : first + "\n" + warning();
    }

    public static String missingLine(Json answer) {
        String device = answer.text("device");
        String problem = answer.text("problem");
        return Table.printable("aionctl: " + (problem.startsWith(device + " ") ? "" : device + ": ") + problem + "; "
                + HealthText.lastKnown(answer));
    }

    /** Concatenates the lists in the successful responses, and adds the field {@code device} to each item. */
    public Stream<Json> items() {
        return found().flatMap(
                        answer -> answer.items("body").stream().map(item -> item.with("device", answer.at("device"))));
    }
}
