package io.aion.broker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.kubernetes.objects.Labels;
import io.aion.services.Microservice;
import io.aion.services.parser.ServicesParser;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Tests which pods get AION's preload script, which lets old Node.js AMQP clients connect to RabbitMQ. The script
 * replaces the NODE_OPTIONS of the image, so a pod gets it only if its log shows a refused connection at its start.
 *
 * <p>"old" has an old client, and "new" a current one. "veteran" has logged the error too, but has been running for an
 * hour.
 */
class RefusedNodeClientsTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final String REFUSAL = "Error: Socket closed abruptly during opening handshake";
    private static final Map<String, String> LOGS = Map.of("old", REFUSAL, "veteran", REFUSAL, "new", "connected");

    private final List<Pod> pods = new CopyOnWriteArrayList<>();
    private final List<String> readLogs = new CopyOnWriteArrayList<>();
    private final RefusedNodeClients clients = new RefusedNodeClients(
            () -> pods,
            pod -> {
                readLogs.add(pod.getMetadata().getUid());
                return LOGS.getOrDefault(pod.getMetadata().getUid(), "");
            },
            Clock.fixed(NOW, ZoneOffset.UTC));

    @Test
    void onlyAMicroserviceRefusedAtItsStartGetsThePreloadScript() {
        pods.add(pod("veteran", runningFor(3_600)));
        pods.add(pod("new", runningFor(30)));
        pods.add(pod(
                "old",
                new ContainerStateBuilder()
                        .withNewTerminated()
                        .withStartedAt(NOW.minusSeconds(4).toString())
                        .withFinishedAt(NOW.toString())
                        .withExitCode(0)
                        .endTerminated()
                        .build()));
        await().until(() -> !clients.needsPreload(service("veteran", ""))
                && !clients.needsPreload(service("new", ""))
                && clients.needsPreload(service("old", ""))
                && readLogs.size() > 1);
        assertThat(readLogs).containsExactlyInAnyOrder("new", "old");
        pods.clear();
        assertThat(clients.needsPreload(service("old", ""))).isTrue();
    }

    @Test
    void programThatSurvivesTheRefusalAlsoGetsThePreloadScript() {
        pods.add(pod("old", runningFor(30)));
        await().until(() -> clients.needsPreload(service("old", "")));
    }

    @Test
    void restartedServiceBrokerKeepsThePreloadScriptOfAPod() {
        Pod pod = pod("new", runningFor(3_600));
        pod.getMetadata().setAnnotations(Map.of("aion.io/node-preload", "a script"));
        pods.add(pod);
        assertThat(clients.needsPreload(service("new", ""))).isTrue();
    }

    @Test
    void nodeOptionsInEnvAreExtendedAtOnce() {
        assertThat(clients.needsPreload(service("new", ", NODE_OPTIONS: --title=own")))
                .isTrue();
    }

    private static Microservice service(String name, String moreEnv) {
        String file =
                "microservices: {%s: {always: yes, env: {RABBITMQ_URL: 'amqp://rabbitmq'%s}}}".formatted(name, moreEnv);
        return ServicesParser.parse(file.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow()
                .microservice(name)
                .orElseThrow();
    }

    private static ContainerState runningFor(int seconds) {
        return new ContainerStateBuilder()
                .withNewRunning(NOW.minusSeconds(seconds).toString())
                .build();
    }

    private static Pod pod(String service, ContainerState state) {
        return new PodBuilder()
                .withNewMetadata()
                .withUid(service)
                .withLabels(Labels.of(InstanceId.firstCopy(service, 1)))
                .endMetadata()
                .withNewStatus()
                .addNewContainerStatus()
                .withRestartCount(0)
                .withState(state)
                .endContainerStatus()
                .endStatus()
                .build();
    }
}
