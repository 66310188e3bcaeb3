package io.aion.broker.kubernetes;

import io.aion.broker.kubernetes.objects.Labels;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates one health alert for each unreachable node that has pods of AION. Fencing deletes those pods. */
record LostNodes(KubernetesAccess access) {

    List<DeviceTrouble> alerts() {
        return access.client().nodes().list().getItems().stream()
                .filter(LostNodes::isUnreachable)
                .map(node -> node.getMetadata().getName())
                .flatMap(node -> alert(node, podsOn(node)).stream())
                .toList();
    }

    private static boolean isUnreachable(Node node) {
        return node.getStatus().getConditions().stream()
                .anyMatch(condition -> condition.getType().equals("Ready")
                        && condition.getStatus().equals("Unknown"));
    }

    private List<Pod> podsOn(String node) {
        return access.client()
                .pods()
                .inNamespace(access.namespace())
                .withField("spec.nodeName", node)
                .list()
                .getItems();
    }

    /** Returns the alert for an unreachable node, or empty if none of its pods belongs to AION. */
    static Optional<DeviceTrouble> alert(String node, List<Pod> pods) {
        List<Map<String, String>> ownPods = pods.stream()
                .map(pod -> pod.getMetadata().getLabels())
                .filter(labels -> Labels.AION.equals(labels.get(Labels.PART_OF)) || labels.containsKey(Labels.SERVICE))
                .toList();
        if (ownPods.isEmpty()) {
            return Optional.empty();
        }
        // The user's microservices come first, because a long reason is truncated.
        List<String> waiting = Stream.of(Labels.SERVICE, Labels.NAME)
                .flatMap(key -> ownPods.stream()
                        .filter(labels -> labels.containsKey(Labels.CLAIM) && labels.containsKey(key))
                        .map(labels -> labels.get(key))
                        .distinct()
                        .sorted())
                .toList();
        String reason = waiting.isEmpty()
                ? "Nothing waits for its fencing, but AION may have no standby now."
                : "These " + waiting.size() + " wait for its fencing: " + String.join(", ", waiting);
        String fix = "Repair the node. Or switch it off, and then run: kubectl taint node " + node
                + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";
        return Optional.of(PipelineTrouble.DOWN
                .createAlert("node " + node, reason)
                .withCause("", fix)
                .withFigures(waiting.isEmpty() ? Map.of() : Map.of("affected", (double) waiting.size())));
    }
}
