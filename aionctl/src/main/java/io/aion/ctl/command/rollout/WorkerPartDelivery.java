package io.aion.ctl.command.rollout;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.PollDelay;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports whether the workers have received their parts: the services.yml files that the master generates for them. */
public final class WorkerPartDelivery {

    /** The maximum wait. A connected worker needs about a second. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private WorkerPartDelivery() {}

    /**
     * Waits for the connected workers, and prints the state of each changed worker.
     *
     * @param changedWorkers the names of the workers whose part has changed
     * @throws CommandFailedException if a worker rejects its part
     */
    public static void await(Env env, AionApi api, List<String> changedWorkers) {
        long deadlineNanos = System.nanoTime() + MAX_WAIT.toNanos();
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
