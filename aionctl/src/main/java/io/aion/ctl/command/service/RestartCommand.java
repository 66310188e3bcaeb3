package io.aion.ctl.command.service;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.PollDelay;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts the instances of a microservice, and waits until they have started. */
@Command(
        name = "restart",
        description = "Restarts the instances of a microservice now, skipping any back-off delay. Unfinished kanban are"
                + " delivered again. An on-demand microservice starts with its next kanban.")
public final class RestartCommand extends AionCommand {

    /** The maximum wait. By default, stopping an instance takes up to 10 s, and a pod then needs time to start. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Set<String> FAILED_STATES = Set.of("backing-off", "failed", "no-command");

    @Parameters(paramLabel = "SERVICE", description = "Name of the microservice.")
    private String name = "";

    @Option(
            names = {"-n", "--number"},
            paramLabel = "N",
            description = "Only this instance. Default: all.")
    private @Nullable Integer instanceNumber;

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    @Override
    protected ExitCode run(AionApi master) {
        AionApi api = deviceOption.targetApi(master);
        String path = "/api/services/" + AionApi.urlEncode(CommandAliases.serviceName(name));
        Json service =
                api.send("POST", path + "/restart" + (instanceNumber == null ? "" : "?number=" + instanceNumber));
        long deadlineNanos = System.nanoTime() + MAX_WAIT.toNanos();
        while (selectedInstances(service).anyMatch(RestartCommand::isRestarting)
                && PollDelay.sleep(deadlineNanos, POLL_INTERVAL)) {
            service = api.get(path);
        }
        for (Json instance : selectedInstances(service).toList()) {
            String reason = instance.text("reason");
            env().println(Table.printable(ExplainCommand.instanceName(service.text("name"), instance) + "  "
                    + instance.text("state") + (reason.isEmpty() ? "" : "  " + reason)));
        }
        return selectedInstances(service)
                        .anyMatch(instance -> isRestarting(instance)
                                || runsOutsideAion(instance)
                                || FAILED_STATES.contains(instance.text("state")))
                ? ExitCode.REFUSED
                : ExitCode.OK;
    }

    private Stream<Json> selectedInstances(Json service) {
        return service.items("instances").stream()
                .filter(instance -> instanceNumber == null || instance.number("number") == instanceNumber);
    }

    /** Returns whether a user has started the instance's program, so that AION knows no process of it. */
    static boolean runsOutsideAion(Json instance) {
        return instance.text("state").equals("running") && instance.text("up").equals("false");
    }

    /** Returns whether the old process is still stopping, or the new one is still starting. */
    private static boolean isRestarting(Json instance) {
        String state = instance.text("state");
        return state.equals("starting")
                || (state.equals("stopped") && instance.text("reason").startsWith("is stopping"));
    }
}
