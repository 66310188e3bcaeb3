package io.aion.services.check;

import io.aion.kanban.Kanban;
import io.aion.services.Device;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Next;
import io.aion.services.Microservice.Pattern;
import io.aion.services.Spelling;
import io.aion.services.shape.ScalarReader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Validates the targets in {@code nextService}.
 *
 * <p>That setting lists a microservice's targets for each connection key, which is the routing key of an output. An
 * <em>edge</em> is the route to one target. The edge's {@code pattern} selects the receiving instance: {@code n} means
 * the instance with the sender's number, and {@code "0"} means instance 1.
 */
public final class EdgeChecks implements ServicesCheck {

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Microservice service : draft.file().microservices().values()) {
            service.nextService().forEach((key, targets) -> {
                Set<Next> seenTargets = new HashSet<>();
                for (int i = 0; i < targets.size(); i++) {
                    Edge edge = new Edge(draft, service, key, i, targets.get(i));
                    // Compare by name and device only, whatever the pattern and priority.
                    if (!seenTargets.add(new Next(edge.next.name(), Pattern.SAME, edge.next.device()))) {
                        faults.error(
                                edge.positionOf("name"),
                                "'" + edge.next.name() + "' is given twice for '" + key + "'",
                                "remove one");
                    }
                    if (edge.next.device().isEmpty()) {
                        if (edge.next.urgent()) {
                            faults.warning(
                                    edge.positionOf("priority"),
                                    "'priority' applies only to kanban that go to another device",
                                    "remove it, or add 'device'");
                        }
                        checkLocal(edge, faults);
                    } else {
                        checkRemote(edge, faults);
                    }
                }
            });
            if (!service.nextService().containsKey(Kanban.DEFAULT_KEY)) {
                service.nextService().keySet().forEach(key -> checkDefaultTypo(draft, service, key, faults));
            }
            if (service.withoutKanban() && !service.nextService().isEmpty()) {
                faults.warning(
                        draft.keyPositionOf(service, "nextService"),
                        "'" + service.name() + "' has 'withoutKanban: yes', so 'nextService' has no effect",
                        "remove one of the two");
            }
        }
    }

    /** Warns about a likely typo of {@code default}. It is not an error, because any word is a valid connection key. */
    private static void checkDefaultTypo(ServicesDraft draft, Microservice service, String key, Faults faults) {
        if (Spelling.isTypoOf(key, Kanban.DEFAULT_KEY)) {
            faults.warning(
                    draft.keyPositionOf(service, "nextService", key),
                    "'nextService' of '" + service.name() + "' has the connection key '" + key
                            + "' but no 'default', so kanban with an unlisted key are not delivered",
                    ScalarReader.didYouMean(Kanban.DEFAULT_KEY));
        }
    }

    private static void checkRemote(Edge edge, Faults faults) {
        String device = edge.next.device();
        Set<String> devices = edge.draft.namesIn("devices");
        if (!devices.contains(device)) {
            faults.error(
                    edge.positionOf("device"),
                    "'" + edge.next.name() + "' is on the device '" + device + "', which is not in 'devices'",
                    suggestion(device, devices, "devices"));
        }
    }

    private static void checkLocal(Edge edge, Faults faults) {
        ServicesDraft draft = edge.draft;
        String name = edge.next.name();
        Optional<Microservice> declaredTarget = draft.file().microservice(name);
        if (declaredTarget.isEmpty()) {
            // A microservice that is in the file but invalid has already been reported.
            Set<String> names = draft.namesIn("microservices");
            if (!names.contains(name)) {
                faults.error(
                        edge.positionOf("name"),
                        "'" + name + "' is the next service of '" + edge.sender.name()
                                + "' but is not defined in 'microservices'",
                        suggestion(name, names, "microservices"));
            }
            return;
        }
        Microservice target = declaredTarget.get();
        if (target.withoutKanban()) {
            faults.error(
                    edge.positionOf("name"),
                    "'" + name + "' has 'withoutKanban: yes', so it has no queue for kanban",
                    "remove this entry, or remove 'withoutKanban' from that microservice");
        }
        checkNodes(edge, target, faults);
        boolean areScalesValid = draft.isValid(edge.sender, "scale") && draft.isValid(target, "scale");
        if (edge.next.pattern() == Pattern.SAME && areScalesValid && edge.sender.scale() != target.scale()) {
            faults.warning(
                    edge.positionOf("name"),
                    describeScaleMismatch(edge.sender, target),
                    edge.sender.scale() > target.scale()
                            ? "to send all kanban to instance 1, set pattern: \"0\""
                            : sharingHint(target));
        }
    }

    /**
     * Reports an edge between two nodes. An empty {@code targetNode} and this device's name count as the same node,
     * because files for aion-core (AION's predecessor) often mix both. If only one {@code targetNode} is empty, the
     * nodes may still be the same, so that is only a warning.
     */
    private static void checkNodes(Edge edge, Microservice target, Faults faults) {
        String senderNode = edge.sender.targetNode();
        String targetNode = target.targetNode();
        String ownDevice = edge.draft.file().deviceName();
        if (senderNode.equals(targetNode)
                || (senderNode.isEmpty() && targetNode.equals(ownDevice))
                || (targetNode.isEmpty() && senderNode.equals(ownDevice))) {
            return;
        }
        // A group is a pattern for the names of managed devices (workers), such as cell-*. The names that match it are
        // not known here.
        if (Device.isGroup(senderNode) || Device.isGroup(targetNode)) {
            return;
        }
        String message = "'" + edge.sender.name() + "' runs on " + describeNode(edge.sender) + " and '" + target.name()
                + "' on " + describeNode(target) + ": AION can't pass kanban between nodes";
        String hint = "give both the same targetNode";
        if (senderNode.isEmpty() || targetNode.isEmpty()) {
            faults.warning(
                    edge.positionOf("name"), message, hint + ". Ignore this warning if both are in fact the same node");
        } else {
            faults.error(
                    edge.positionOf("name"),
                    message,
                    hint
                            + ", or make each node a worker (a managed device) by running on it: aionctl device join CODE --manage");
        }
    }

    private static String describeScaleMismatch(Microservice from, Microservice to) {
        String message =
                "each instance sends to the instance with the same number ('pattern: n'), but the scales differ between '"
                        + from.name() + "' (scale " + from.scale() + ") and '" + to.name() + "' (scale " + to.scale()
                        + "): ";
        return from.scale() > to.scale()
                ? message + "sender instance " + (to.scale() + 1) + " wraps around and sends to instance 1, and so on"
                : message
                        + (from.scale() + 1 == to.scale()
                                ? "instance " + to.scale() + " receives"
                                : "instances " + (from.scale() + 1) + " to " + to.scale() + " receive")
                        + " nothing from '" + from.name() + "'";
    }

    /** Returns the hint on sharing work, which is what users usually want when they scale only the receiver. */
    private static String sharingHint(Microservice to) {
        return "to share the work, replace the scale of '" + to.name()
                + "' with 'multiple: yes', 'always: yes' and 'minInstances: " + to.scale() + "'";
    }

    private static String describeNode(Microservice service) {
        return service.targetNode().isEmpty() ? "this node" : "node '" + service.targetNode() + "'";
    }

    private static String suggestion(String name, Set<String> names, String section) {
        return Spelling.hint(
                name,
                names,
                names.isEmpty() ? "the file has no " + section : "the file defines: " + abbreviate(List.copyOf(names)));
    }

    private static String abbreviate(List<String> names) {
        return names.size() <= 8 ? String.join(", ", names) : String.join(", ", names.subList(0, 8)) + ", ...";
    }

    /**
     * The route from a microservice to one of its targets.
     *
     * @param key the connection key
     * @param index the target's index in the list for that key
     * @param next the target
     */
    private record Edge(ServicesDraft draft, Microservice sender, String key, int index, Next next) {

        FilePosition positionOf(String targetKey) {
            return draft.positionOf(sender, "nextService", key, index, targetKey);
        }
    }
}
