package io.aion.broker.kubernetes.objects;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which connectors notify people, and therefore leave a silent node without fencing. Two of them must never run
 * at once, because they share their state. microservices/readymade/pod_guard.py ensures that.
 */
final class MovableNotifiers {

    /** The label of their pods. */
    static final Map<String, String> LABELS = Map.of("aion.io/notifies", "yes");

    /** The account with which a pod reads its own status. k8s/components/cluster creates it. */
    static final String SERVICE_ACCOUNT = "aion-notifier";

    /** The variable with the pod's name, which turns the guard on. */
    static final String POD_VARIABLE = "AION_MOVABLE_POD";

    private MovableNotifiers() {}

    /** Returns whether a microservice is a {@code mail}, or a {@code webhook} for alarms, that can run the guard. */
    static boolean includes(ServicesFile file, Microservice service) {
        // An image with another tag may be older than the guard.
        if (!service.tag().equals("latest") || !service.serviceAccount().equals("default")) {
            return false;
        }
        String connector = service.builtInConnector().orElse("");
        return connector.equals("mail")
                || (connector.equals("webhook")
                        && !service.setting("url").isEmpty()
                        && getsOnlyAlarms(file, service.name(), new HashSet<>()));
    }

    /** Returns whether all kanban of a microservice are alarms or health alerts, also if they pass other rules first. */
    private static boolean getsOnlyAlarms(ServicesFile file, String name, Set<String> visited) {
        if (!visited.add(name)) {
            return true;
        }
        List<Microservice> senders = file.microservices().values().stream()
                .filter(sender -> sender.nextService().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(next -> next.name().equals(name)))
                .toList();
        return (!senders.isEmpty() || file.trouble().to().equals(name))
                && senders.stream()
                        .allMatch(sender -> sender.isRule()
                                && (sender.readyMade().orElseThrow().name().equals("alarm")
                                        || getsOnlyAlarms(file, sender.name(), visited)));
    }
}
