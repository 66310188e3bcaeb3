package io.aion.ctl.command.service;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.PollDelay;
import io.aion.ctl.json.Json;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Empties the queues of a removed microservice or of removed instances. After an error, repeats the request while
 * kanban still move or instances are stopping.
 */
@Command(
        name = "drain",
        description =
                "Empties the queues left after you remove a microservice from services.yml or reduce its scale. Stops"
                        + " the removed instances, then moves the kanban to the dead-letter queue (see 'aionctl dead') or to"
                        + " another microservice.")
public final class DrainCommand extends AionCommand {

    /** The maximum wait for instances to stop. By default AION kills them after 10 s, but Kubernetes may take longer. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Parameters(
            paramLabel = "SERVICE",
            description = "Name of the removed microservice, or device.NAME for a removed device.")
    private String service = "";

    @Option(
            names = "--to",
            paramLabel = "SERVICE",
            description = "Microservice that receives the kanban instead of the dead-letter queue.")
    private @Nullable String targetService;

    @Override
    protected ExitCode run(AionApi api) {
        String path = "/api/services/" + AionApi.urlEncode(CommandAliases.serviceName(service)) + "/drain"
                + (targetService == null ? "" : "?to=" + AionApi.urlEncode(CommandAliases.serviceName(targetService)));
        Map<String, Integer> movedCounts = new LinkedHashMap<>();
        Set<String> errors = new LinkedHashSet<>();
        Set<String> stoppingInstances = new HashSet<>();
        long deadlineNanos = System.nanoTime() + STOP_TIMEOUT.toNanos();
        boolean shouldRetry = true;
        while (shouldRetry) {
            errors.clear();
            int movedThisRound = 0;
            Json response = api.send("POST", path);
            for (Json queue : response.items("queues")) {
                int count = (int) queue.number("moved");
                movedThisRound += count;
                movedCounts.merge(queue.text("queue") + " to " + queue.text("to"), count, Integer::sum);
                String error = queue.text("trouble");
                if (!error.isEmpty()) {
                    errors.add(error);
                }
            }
            List<Json> stoppingNow = response.items("stopping");
            stoppingNow.stream()
                    .map(Json::text)
                    .filter(stoppingInstances::add)
                    .forEach(instance -> env().printErr("ending " + instance));
            env().err().flush();
            // Only a round with errors is repeated. If the round moved kanban, repeat it at once. Otherwise, if
            // instances had to stop, retry until the deadline, because RabbitMQ needs a moment to notice that the
            // instances are gone.
            shouldRetry = !errors.isEmpty()
                    && (movedThisRound > 0
                            || (!stoppingInstances.isEmpty() && PollDelay.sleep(deadlineNanos, POLL_INTERVAL)));
        }
        movedCounts.forEach((route, count) -> env().println(count + " moved from " + route));
        errors.forEach(env()::printErr);
        return errors.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }
}
