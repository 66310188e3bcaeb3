package io.aion.broker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.aion.broker.runtime.pods.PodHealth;
import io.aion.broker.runtime.pods.PodSurvey;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.spring.AionService;
import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointAddressBuilder;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Tests how AION finds its own pods through a headless Service on a fake API server, and reads each pod's health from
 * its Actuator endpoints.
 */
class PodDiscoveryTest {

    private static final Duration WITHIN = Duration.ofSeconds(60);

    @EnableAutoConfiguration
    static class Bare {}

    @Test
    void reportsTheHealthOfEachPodEvenAfterTheApiServerIsGone() throws Exception {
        HttpServer up = actuator(200, "UP");
        HttpServer down = actuator(503, "DOWN");
        HttpServer gone = actuator(200, "UP");
        List<AionService> services = List.of(
                serviceAt("service-broker", up),
                serviceAt("status-kanban", down),
                serviceAt("kanban-replicator", gone),
                serviceAt("send-anything", up));
        FakeKubernetes cluster = new FakeKubernetes();
        ObjectMeta name = new ObjectMetaBuilder()
                .withName(PodDiscovery.SERVICE_NAME)
                .withNamespace("prj")
                .withResourceVersion("1")
                .build();
        cluster.put(
                "/api/v1/namespaces/prj/services",
                new ServiceBuilder()
                        .withMetadata(name)
                        .withNewSpec()
                        .withType("ClusterIP")
                        .endSpec()
                        .build(),
                true);
        cluster.put(
                "/api/v1/namespaces/prj/endpoints",
                new EndpointsBuilder()
                        .withMetadata(name)
                        .addNewSubset()
                        .withAddresses(
                                pod("aion-servicebroker-b"),
                                pod("aion-servicebroker-a"),
                                pod("aion-statuskanban-a"),
                                pod("aion-kanban-replicator-a"))
                        .endSubset()
                        .build(),
                true);
        try (KubernetesAccess access = cluster.access()) {
            PodDiscovery discovery = new PodDiscovery(access, WITHIN);
            assertThat(discovery.find()).hasSize(4);
            cluster.close();
            gone.stop(0);

            // The broker "-b" is the leader. The fields start with service, pod, node, health and version, and the last
            // one says whether the pod is on standby.
            assertThat(PodSurvey.query(services, discovery.find(), "aion-servicebroker-b"))
                    .containsExactly(
                            new PodHealth("service-broker", "aion-servicebroker-a", "edge", "UP", "1.2", "", true),
                            new PodHealth("service-broker", "aion-servicebroker-b", "edge", "UP", "1.2", "", false),
                            new PodHealth("status-kanban", "aion-statuskanban-a", "edge", "DOWN", "1.2", "", false),
                            new PodHealth(
                                    "kanban-replicator",
                                    "aion-kanban-replicator-a",
                                    "edge",
                                    "NO_ANSWER",
                                    "",
                                    "",
                                    false),
                            new PodHealth("send-anything", "", "", "NO_POD", "", "", false));
            // A new discovery has no earlier result to fall back on.
            assertThatThrownBy(new PodDiscovery(access, WITHIN)::find).hasMessageContaining("could not list the pods");
        } finally {
            up.stop(0);
            down.stop(0);
        }
    }

    @Test
    void startInAClusterCreatesNoBeanThatNeedsTheApiServer() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Bare.class)
                .web(WebApplicationType.NONE)
                .run("--spring.main.cloud-platform=kubernetes", "--KUBERNETES_SERVICE_HOST=127.0.0.1")) {
            assertThat(context.getBeanDefinitionNames()).noneMatch(bean -> bean.contains("springframework.cloud"));
        }
    }

    private static AionService serviceAt(String name, HttpServer actuator) {
        return new AionService(
                name, AionService.named(name).image(), 0, actuator.getAddress().getPort(), Map.of(), "", "");
    }

    private static EndpointAddress pod(String name) {
        return new EndpointAddressBuilder()
                .withIp("127.0.0.1")
                .withNodeName("edge")
                .withNewTargetRef()
                .withKind("Pod")
                .withName(name)
                .withUid("uid-" + name)
                .endTargetRef()
                .build();
    }

    private static HttpServer actuator(int status, String health) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/actuator/", call -> {
            boolean info = call.getRequestURI().getPath().endsWith("/info");
            call.sendResponseHeaders(info ? 200 : status, 0);
            call.getResponseBody()
                    .write((info ? "{\"version\":\"1.2\"}" : "{\"status\":\"" + health + "\"}")
                            .getBytes(StandardCharsets.UTF_8));
            call.close();
        });
        server.start();
        return server;
    }
}
