package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.Optional;

/** Diagnoses problems with nodes. */
final class NodeCauses {

    private NodeCauses() {}

    static boolean isOffline(Node node) {
        return readyCondition(node)
                .filter(condition -> condition.getStatus().equals("True"))
                .isEmpty();
    }

    private static Optional<NodeCondition> readyCondition(Node node) {
        return node.getStatus() == null
                ? Optional.empty()
                : node.getStatus().getConditions().stream()
                        .filter(condition -> condition.getType().equals("Ready"))
                        .findFirst();
    }

    /**
     * Adds a hint that details are missing because AION is not allowed to list nodes. A cause that is unrelated to
     * nodes is returned unchanged.
     */
    static Cause withPermissionHint(Cause cause) {
        return switch (cause.code()) {
            case NO_NODE_CPU,
                    NO_NODE_MEMORY,
                    NO_NODE_GPU,
                    NO_NODE_TARGET,
                    NO_NODE_TAINT,
                    NO_NODE_PRESSURE,
                    NO_NODE_FITS,
                    NODE_OFFLINE ->
                new Cause(
                        cause.code(),
                        cause.problem()
                                + "; AION can't read nodes for more details, because it lacks the permission to list them",
                        cause.advice()
                                + " To let AION read nodes, add WITH=nodes to the make command that builds AION's manifests (docs/reference/explain.md).");
            default -> cause;
        };
    }

    /** Returns the cause for an instance whose node is offline. */
    static Cause offlineCause(String instanceName, String nodeName, Optional<Node> details) {
        String since = details.flatMap(NodeCauses::readyCondition)
                .map(condition -> " since " + condition.getLastTransitionTime() + ": "
                        + KubernetesMessages.oneLine(condition.getMessage()))
                .orElse("");
        return new Cause(
                CauseCode.NODE_OFFLINE,
                instanceName + (nodeName.isEmpty() ? ": a node" : ": its node " + nodeName) + " has not responded"
                        + since,
                "Check the node's power, network and kubelet. Its pods may still be running. AION resumes automatically when"
                        + " the node is back.");
    }
}
