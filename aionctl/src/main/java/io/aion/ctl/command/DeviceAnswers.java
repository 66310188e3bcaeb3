package io.aion.ctl.command;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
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
 * What a master and all its workers have answered to one call. The master asks them side by side.
 *
 * @param all the master's answer first, each with {@code device}, {@code status} and {@code body}; none without workers
 * @param failure why the workers could not be asked at all; empty if they could, or if there are none
 */
public record DeviceAnswers(List<Json> all, String failure) {

    public static final DeviceAnswers NONE = new DeviceAnswers(List.of(), "");

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    /** @throws Failure only if AION does not answer at all */
    public static DeviceAnswers ask(AionApi api, String path) {
        HttpAnswer answer;
        try {
            answer = api.ask("/api/workers/*" + path);
        } catch (Failure e) {
            // Without the token, a caller from another machine may still read the device itself.
            if (e.isDenied()) {
                return NONE;
            }
            throw e;
        }
        return answer.status() == OK ? new DeviceAnswers(api.json(answer).items(), "") : failed(api, answer.problem());
    }

    /** On a device without workers, the failure is none. */
    static DeviceAnswers failed(AionApi api, String why) {
        return hasWorkers(api) ? new DeviceAnswers(List.of(), why) : NONE;
    }

    /** False also if AION does not say. */
    public static boolean hasWorkers(AionApi api) {
        return !api.getOrNull("/api/workers").items().isEmpty();
    }

    /**
     * Makes a call about a parked kanban on the device that has it.
     *
     * @throws Failure if several workers have one of that id
     */
    public static <T> T whereParked(AionApi api, DeviceOption device, String path, Function<AionApi, T> call) {
        try {
            return call.apply(device.of(api));
        } catch (Failure e) {
            DeviceAnswers answers = e.exit() == ExitCode.REFUSED && !e.isDenied() ? device.askAll(api, path) : NONE;
            if (answers.isEmpty() || answers.all.getFirst().at("status").number(0) != NOT_FOUND) {
                throw e;
            }
            List<String> having =
                    answers.found().map(one -> one.at("device").text()).toList();
            if (having.size() == 1) {
                return call.apply(api.on(having.getFirst()));
            }
            throw having.isEmpty()
                    ? answers.notFound()
                    : new Failure(
                            ExitCode.REFUSED,
                            String.join(", ", having) + " each have a kanban with this id; choose one with --device");
        }
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** The answers of those that have what was asked for. */
    public Stream<Json> found() {
        return all.stream().filter(answer -> answer.at("status").number(0) == OK);
    }

    /** Whether nobody knows what this device has. */
    public static boolean isMissing(Json answer) {
        double status = answer.at("status").number(0);
        return status != OK && status != NOT_FOUND;
    }

    /** For when no device has what was asked for. */
    public Failure notFound() {
        String own = all.getFirst().at("problem").text();
        return all.stream().anyMatch(DeviceAnswers::isMissing)
                ? new Failure(ExitCode.UNREACHABLE, "no device that answers has it\n" + warning())
                : new Failure(ExitCode.REFUSED, Table.printable(own) + " (on the master and all workers)");
    }

    /** A line for each device that is missing from the answer, with what was last known of it. */
    public String warning() {
        if (!failure.isEmpty()) {
            return Table.printable("aionctl: the workers are not shown: " + failure);
        }
        return all.stream()
                .filter(DeviceAnswers::isMissing)
                .map(DeviceAnswers::missingLine)
                .collect(Collectors.joining("\n"));
    }

    /** The same after another warning. */
    public String warning(String first) {
        return first.isEmpty() || warning().isEmpty() ? first + warning() : first + "\n" + warning();
    }

    public static String missingLine(Json answer) {
        String device = answer.at("device").text();
        String problem = answer.at("problem").text();
        return Table.printable("aionctl: " + (problem.startsWith(device + " ") ? "" : device + ": ") + problem + "; "
                + HealthText.lastKnown(answer));
    }
}
