package io.aion.ctl.command.rollout;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.PollDelay;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports whether the workers have received their parts, the services.yml files that the master generates for them, and
 * whether their new programs start.
 */
public final class WorkerPartDelivery {

    /** The maximum wait. A connected worker needs about a second. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /** The maximum wait for the download of new programs, and then for their failure. */
    private static final Duration PROGRAM_WAIT = Duration.ofSeconds(25);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private WorkerPartDelivery() {}

    /**
     * Waits for the connected workers, and prints the state of each changed worker.
     *
     * @param changedWorkers the names of the workers whose part has changed
     * @param programs the names of the microservices that have a new program
     * @throws CommandFailedException if a worker rejects its part, or can't start a new program
     */
    public static void await(Env env, AionApi api, List<String> changedWorkers, List<String> programs) {
        long deadlineNanos = System.nanoTime() + (programs.isEmpty() ? MAX_WAIT : PROGRAM_WAIT).toNanos();
        List<Json> workers;
        do {
            workers = api.get("/api/workers").items().stream()
                    .filter(worker -> changedWorkers.contains(worker.text("name")))
                    .toList();
        } while (anyInState(workers, "pending") && PollDelay.sleep(deadlineNanos, POLL_INTERVAL));
        Map<String, String> namesByState = new LinkedHashMap<>();
        workers.forEach(worker ->
                namesByState.merge(describeState(worker), worker.text("name"), (names, name) -> names + ", " + name));
        namesByState.forEach((stateText, names) -> env.printErr(Table.printable(names + ": " + stateText)));
        Json rollout = RolloutStatusCommand.fetch(api);
        if (RolloutStatusCommand.isActive(rollout)) {
            env.printErr(Table.printable(rollout.text("summary")));
            env.printErr(
                    "If the change causes failures, AION rolls it back. To follow the roll-out: aionctl rollout status");
        }
        if (anyInState(workers, "refused")) {
            throw CommandFailedException.refused(
                    "services.yml was applied on the master, but not on every worker. AION keeps trying; 'aionctl get devices' shows the progress");
        }
        if (!programs.isEmpty() && anyInState(workers, "current")) {
            watchStarts(env, api, workers, programs);
        }
    }

    /** Watches the new programs until one fails or the time is over, and prints their states. */
    private static void watchStarts(Env env, AionApi api, List<Json> workers, List<String> programs) {
        long deadlineNanos = System.nanoTime() + PROGRAM_WAIT.toNanos();
        Map<String, Boolean> failedByLine = new LinkedHashMap<>();
        do {
            failedByLine.clear();
            workers.stream()
                    .filter(worker -> worker.text("state").equals("current"))
                    .forEach(worker -> failedByLine.putAll(inspect(api, worker.text("name"), programs)));
        } while (!failedByLine.containsValue(true) && PollDelay.sleep(deadlineNanos, Duration.ofSeconds(1)));
        failedByLine.keySet().forEach(line -> env.printErr(Table.printable(line)));
        if (failedByLine.containsValue(true)) {
            throw CommandFailedException.refused(
                    "services.yml was applied, but a new program can't start. 'aionctl logs NAME' shows why, and 'aionctl rollback' undoes the change");
        }
    }

    /** Returns a line for each instance, with whether it has failed. Workers of earlier releases answer these calls too. */
    private static Map<String, Boolean> inspect(AionApi api, String worker, List<String> programs) {
        List<Json> revisions =
                api.forDevice(worker).getOrNull("/api/file/revisions").items();
        Map<String, Boolean> failedByLine = new LinkedHashMap<>();
        api.forDevice(worker).getOrNull("/api/services").items().stream()
                .filter(service -> !revisions.isEmpty() && programs.contains(service.text("name")))
                .flatMap(service -> service.items("instances").stream())
                .forEach(instance -> {
                    // Both times are from the worker's clock. An earlier run belongs to the previous program.
                    Instant applied = Instant.parse(revisions.getFirst().text("at"));
                    String since = instance.text("since");
                    boolean isOld = !since.isEmpty() && Instant.parse(since).isBefore(applied);
                    // Allow one early failure, such as a port that is still in use. A broken program soon fails again.
                    boolean mayRetry = instance.text("mode").equals("always")
                            && !since.isEmpty()
                            && Instant.parse(since).isBefore(applied.plus(PROGRAM_WAIT.dividedBy(3)));
                    // While an instance is starting again, its reason does not describe the failure.
                    boolean failed = !isOld
                            && instance.at("failures").number(0) > (mayRetry ? 1 : 0)
                            && !instance.text("state").equals("starting");
                    String state = failed ? "can't start" : isOld ? "not restarted yet" : instance.text("state");
                    String line = worker + ": " + instance.text("name") + ": " + state;
                    failedByLine.put(line + instance.text("reason").replaceFirst("(?s).+", " ($0)"), failed);
                });
        return failedByLine.isEmpty() ? Map.of(worker + ": no new program was seen to start", false) : failedByLine;
    }

    /** Describes the state of a worker from {@code GET /api/workers}. */
    public static String describeState(Json worker) {
        String state = worker.text("state");
        String reason = worker.text("why");
        String text = switch (state) {
            case "current" -> "has its configuration";
            case "pending" -> "its configuration is being sent";
            case "waiting" -> "gets its configuration in a later step of the roll-out";
            default -> state;
        };
        return reason.isEmpty() ? text : text + " (" + reason + ")";
    }

    private static boolean anyInState(List<Json> workers, String state) {
        return workers.stream().anyMatch(worker -> worker.text("state").equals(state));
    }
}
