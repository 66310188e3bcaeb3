package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.OnRabbitMq;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that one edit of services.yml takes effect atomically for a rule ("mark") and a program behind it ("stamp").
 * Both write their version into each kanban (message), so "3/2" met version 3 of the rule and version 2 of the program.
 * Each kanban is sent after the previous one has arrived, so there is no backlog.
 */
@OnRabbitMq
@Tag("more")
class CoupledEditTest {

    private static final String SERVICES = """
            microservices:
              press: {always: yes, nextService: {default: [{name: mark}]}}
              mark: {readyMade: {compute: {set: {edit: "'%d'"}}}, nextService: {default: [{name: pass}]}}
              pass: {readyMade: {compute: {where: "true"}}, nextService: {default: [{name: stamp}]}}
              stamp: {always: yes, startup: yes, env: {EDIT: "%d"}, command: %s, nextService: {default: [{name: sink}]}}
              sink: {always: yes, startup: yes}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final BlockingQueue<Object> arrivals = new LinkedBlockingQueue<>();

    @Test
    void noKanbanMeetsOneOldAndOneNewSetting() throws Exception {
        try (Device device = Device.onShared(folder)) {
            device.apply(SERVICES.formatted(0, 0, Programs.part("Stamp")));
            Map<String, String> variables =
                    Map.of("SERVICE_NAME", "sink", "AION_AMQP_URL", device.amqp(), "AION_HOME", folder.toString());
            try (MicroserviceClient sink = MicroserviceClient.connect(
                            InstanceEnvironment.of(variables), SenderSettings.DEFAULT, Clock.systemUTC());
                    KanbanSender press = KanbanSender.open(
                            new BrokerAddress(device.amqp()),
                            SenderSettings.DEFAULT.withWaitForExchange(true),
                            Clock.systemUTC())) {
                sink.receive(work ->
                        arrivals.add(String.valueOf(work.kanban().metadata().get("edits"))));
                await().atMost(Progress.LIMIT)
                        .until(() -> device.get("/api/topology").path("inPlace").asBoolean());
                assertThat(applyVersions(device, press, 0, 0)).containsExactly("0/0");

                assertThat(applyVersions(device, press, 1, 1)).isSubsetOf("0/0", "1/1");
                assertThat(applyVersions(device, press, 2, 2)).isSubsetOf("1/1", "2/2");
                // An edit of only one of them takes effect too.
                assertThat(applyVersions(device, press, 3, 2)).isSubsetOf("2/2", "3/2");
                assertThat(applyVersions(device, press, 3, 3)).isSubsetOf("3/2", "3/3");
            }
        }
    }

    /** Applies these versions, and returns the pairs of versions that kanban met until the edit had taken effect. */
    private List<Object> applyVersions(Device device, KanbanSender press, int rule, int program) {
        CompletableFuture<?> applied = CompletableFuture.runAsync(
                () -> device.apply(SERVICES.formatted(rule, program, Programs.part("Stamp"))));
        Set<Object> seen = new LinkedHashSet<>();
        await().atMost(Progress.LIMIT).pollInterval(Duration.ofMillis(10)).until(() -> {
            Trail trail = Trail.first(KanbanId.newFlowId(Clock.systemUTC()), "press", 1, 0);
            press.send(PublishTarget.onAfterExchange("press", "default", 1), Kanban.of(Map.of()), trail)
                    .join();
            seen.add(arrivals.take());
            return seen.contains(rule + "/" + program);
        });
        applied.join();
        return List.copyOf(seen);
    }
}
