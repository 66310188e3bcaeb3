package io.aion.ctl.command.service;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.Pause;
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

/** Empties the queues of a removed microservice. Repeats the request as long as it makes progress. */
@Command(
        name = "drain",
        description = "Empties the queues of a microservice or of instances that were removed from services.yml. Stops"
                + " those instances, then moves the kanban to the dead-letter queue (see 'aionctl dead') or to"
                + " another microservice.")
public final class DrainCommand extends AionCommand {

    /** The maximum wait for instances to stop. AION kills them after 10 s, but Kubernetes may take longer. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Parameters(paramLabel = "SERVICE", description = "A removed service, or device.NAME for a removed device.")
    private String service = "";

    @Option(names = "--to", paramLabel = "SERVICE", description = "Service that receives the kanban instead.")
    private @Nullable String to;

    @Override
    protected ExitCode run(AionApi api) {
        String path = "/api/services/" + AionApi.escaped(CommandAliases.service(service)) + "/drain"
                + (to == null ? "" : "?to=" + AionApi.escaped(CommandAliases.service(to)));
        Map<String, Integer> moved = new LinkedHashMap<>();
        Set<String> errors = new LinkedHashSet<>();
        Set<String> stopped = new HashSet<>();
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        boolean more = true;
        while (more) {
            errors.clear();
            int movedNow = 0;
            Json answer = api.send("POST", path);
            for (Json queue : answer.items("queues")) {
                int count = (int) queue.at("moved").number(0);
                movedNow += count;
                moved.merge(queue.text("queue") + " to " + queue.text("to"), count, Integer::sum);
                String error = queue.text("trouble");
                if (!error.isEmpty()) {
                    errors.add(error);
                }
            }
            List<Json> stopping = answer.items("stopping");
            stopping.stream().map(Json::text).filter(stopped::add).forEach(one -> env().say("ending " + one));
            env().err().flush();
            // After an error, retry at once if kanban were moved. Otherwise, if instances had to stop, retry until the
            // deadline: RabbitMQ notices only a moment later that they are gone.
            more = !errors.isEmpty() && (movedNow > 0 || (!stopped.isEmpty() && Pause.sleep(deadline, POLL_INTERVAL)));
        }
        moved.forEach((route, count) -> env().println(count + " moved from " + route));
        errors.forEach(env()::say);
        return errors.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }
}
