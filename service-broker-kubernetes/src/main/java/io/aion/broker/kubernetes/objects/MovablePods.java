package io.aion.broker.kubernetes.objects;

import io.aion.broker.ServiceBrokerProperties.LeaderElection;
import io.aion.catalog.Trait;
import io.aion.services.Microservice;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;

/**
 * Decides which connectors may start on another node without fencing: readers and {@link MovableNotifiers}. Two readers
 * at once only read a machine twice.
 */
public final class MovablePods {

    /** The label of the readers' pods. */
    private static final Map<String, String> READER_LABELS = Map.of("aion.io/only-reads", "yes");

    /**
     * The label of the pod whose node they start on. The active service broker's node is known to be alive, whereas the
     * scheduler still chooses a dead node until Kubernetes has noticed its death.
     */
    static final Map<String, String> NEIGHBOR_LABELS = Map.of(LeaderElection.LABEL, "yes");

    private MovablePods() {}

    /** Returns whether the pod was created for a connector that may move. */
    public static boolean includes(Pod pod) {
        var labels = pod.getMetadata().getLabels().entrySet();
        return labels.containsAll(READER_LABELS.entrySet()) || labels.containsAll(MovableNotifiers.LABELS.entrySet());
    }

    static Map<String, String> labels(boolean isNotifier) {
        return isNotifier ? MovableNotifiers.LABELS : READER_LABELS;
    }

    /** Returns whether a microservice is kept running, only reads or notifies, and needs nothing of its node. */
    static boolean includes(Microservice service, boolean isNotifier) {
        return service.always()
                && (isNotifier || onlyReads(service))
                && service.setting("serial").isEmpty()
                && service.targetNode().isEmpty()
                && service.volumeMountPathList().isEmpty()
                && !service.privileged();
    }

    /**
     * A machine connector writes only the addresses that a {@code write} setting lists, whatever edges lead to it. With
     * that setting it counts as a writer even without an edge, because a page or aionctl can send it a kanban.
     */
    private static boolean onlyReads(Microservice service) {
        if (service.builtInConnector().isEmpty() || !service.has(Trait.REACHES_MACHINE)) {
            return false;
        }
        Map<String, Object> settings = service.readyMade().orElseThrow().settings();
        return !settings.containsKey("write")
                && !(settings.get("units") instanceof List<?> units
                        && units.stream()
                                .anyMatch(unit -> unit instanceof Map<?, ?> keys && keys.containsKey("write")));
    }
}
