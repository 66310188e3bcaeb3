package io.aion.broker.runtime.pods;

import io.aion.spring.AionService;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Queries the Actuator endpoints of AION's pods concurrently. */
public final class PodSurvey {

    /** The timeout of each of the two requests per pod. Both must finish before aionctl times out after 10 s. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    private static final int CONCURRENCY = 16;

    private PodSurvey() {}

    /**
     * Returns the health of each pod, in the order of the services. A service without a pod gets an entry too.
     *
     * @param leaderPod the pod of the active service broker
     */
    public static List<PodHealth> query(List<AionService> services, List<PodFinder.FoundPod> pods, String leaderPod) {
        boolean isLeaderListed = pods.stream().anyMatch(pod -> pod.name().equals(leaderPod));
        List<Supplier<PodHealth>> probes = new ArrayList<>();
        for (AionService service : services) {
            List<PodFinder.FoundPod> servicePods = pods.stream()
                    .filter(pod -> pod.name().startsWith(service.image() + "-"))
                    .sorted(Comparator.comparing(PodFinder.FoundPod::name))
                    .toList();
            if (servicePods.isEmpty()) {
                probes.add(() -> new PodHealth(service.name(), "", "", "NO_POD", "", "", false));
            }
            // Only the service broker elects a leader. Its other pods are on standby.
            boolean hasLeader = isLeaderListed && leaderPod.startsWith(service.image() + "-");
            servicePods.forEach(pod -> probes.add(
                    () -> probe(service, pod, hasLeader && !pod.name().equals(leaderPod))));
        }
        return probes.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENCY, Supplier::get))
                .toList();
    }

    private static PodHealth probe(AionService service, PodFinder.FoundPod pod, boolean standby) {
        String host = pod.address().contains(":") ? "[" + pod.address() + "]" : pod.address();
        String actuatorUrl = "http://" + host + ":" + service.actuatorPort() + "/actuator/";
        JsonNode info = fetchJson(actuatorUrl + "info");
        // Skip the second request if the first one failed.
        JsonNode health = info.isMissingNode() ? info : fetchJson(actuatorUrl + "health");
        return new PodHealth(
                service.name(),
                pod.name(),
                pod.node(),
                health.path("status").asString("NO_ANSWER"),
                info.path("version").asString(""),
                info.at("/git/commit/id").asString(""),
                standby);
    }

    /**
     * Returns the response body, or a missing node if the request fails. The HTTP status is ignored, because an
     * unhealthy service responds with 503.
     */
    private static JsonNode fetchJson(String url) {
        try (ServiceResponse response = new ServiceClient(REQUEST_TIMEOUT).get(url)) {
            return response.readJson(JsonNode.class);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }
}
