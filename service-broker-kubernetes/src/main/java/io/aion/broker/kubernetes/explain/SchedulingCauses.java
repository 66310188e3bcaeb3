package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Diagnoses why a pod can't be scheduled. The scheduler's message sums up all nodes, so it can be the same for a
 * missing target node and a tainted one. The target node is therefore inspected directly, if AION may list nodes.
 *
 * @param nodes the cluster's nodes, or empty if AION is not allowed to list them
 */
record SchedulingCauses(String instanceName, Pod pod, String schedulerMessage, Optional<List<Node>> nodes) {

    private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
    private static final Pattern MISSING_CLAIM = Pattern.compile("persistentvolumeclaim \"([^\"]+)\" not found");
    private static final Pattern NODE_COUNT = Pattern.compile("^0/(\\d+) nodes");
    private static final Pattern UNMATCHED_NODE_COUNT =
            Pattern.compile("(\\d+) node\\(s\\) didn't match Pod's node affinity");
    private static final Pattern INSUFFICIENT_RESOURCE = Pattern.compile("Insufficient ([^\\s,.]+(?:\\.[^\\s,.]+)*)");
    private static final Pattern UNTOLERATED_TAINT = Pattern.compile("untolerated taint \\{([^}]*)}");
    private static final String OFFLINE_TAINT = "node.kubernetes.io/(unreachable|not-ready)";
    private static final String PRESSURE_TAINT = "node.kubernetes.io/.*-pressure";

    Cause diagnose() {
        String claim = KubernetesMessages.firstGroup(MISSING_CLAIM, schedulerMessage);
        if (!claim.isEmpty()) {
            return new Cause(
                    CauseCode.VOLUME_MISSING,
                    instanceName + ": there is no PersistentVolumeClaim " + claim,
                    "Create the PersistentVolumeClaim, or remove the pod's reference to it.");
        }
        if (nodes.isPresent() && !targetName().isEmpty()) {
            Optional<Node> targetNode = nodes.get().stream()
                    .filter(node -> targetName().equals(hostname(node)))
                    .findFirst();
            return targetNode.isEmpty()
                    ? missingTargetCause()
                    : diagnoseTarget(targetNode.get()).orElseGet(this::diagnoseMessage);
        }
        return diagnoseMessage();
    }

    private static String hostname(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return labels == null ? "" : labels.getOrDefault(HOSTNAME_LABEL, "");
    }

    private Cause missingTargetCause() {
        String nodeNames = nodes.map(allNodes -> allNodes.stream()
                        .map(SchedulingCauses::hostname)
                        .sorted()
                        .collect(Collectors.joining(", ")))
                .map(names -> "; the nodes are called " + names)
                .orElse("");
        return new Cause(
                CauseCode.NO_NODE_TARGET,
                instanceName + ": it must run on node " + targetName() + ", which does not exist" + nodeNames,
                "Correct its targetNode in services.yml, or the label " + HOSTNAME_LABEL + " of that node.");
    }

    /** Returns a cause if the target node is offline or has a taint that the pod does not tolerate. */
    private Optional<Cause> diagnoseTarget(Node node) {
        if (NodeCauses.isOffline(node)) {
            return Optional.of(NodeCauses.offlineCause(instanceName, targetName(), Optional.of(node)));
        }
        return node.getSpec().getTaints().stream()
                .filter(taint -> !Objects.equals(taint.getEffect(), "PreferNoSchedule") && !isTolerated(taint))
                .findFirst()
                .map(taint -> diagnoseTaint(
                        taint.getKey() + (taint.getValue() == null ? "" : "=" + taint.getValue()),
                        "node " + targetName()));
    }

    private boolean isTolerated(Taint taint) {
        return pod.getSpec().getTolerations().stream().anyMatch(toleration -> tolerates(toleration, taint));
    }

    private static boolean tolerates(Toleration toleration, Taint taint) {
        boolean keyMatches = toleration.getKey() == null || toleration.getKey().equals(taint.getKey());
        boolean effectMatches =
                toleration.getEffect() == null || toleration.getEffect().equals(taint.getEffect());
        boolean valueMatches =
                "Exists".equals(toleration.getOperator()) || Objects.equals(toleration.getValue(), taint.getValue());
        return keyMatches && effectMatches && valueMatches;
    }

    private Cause diagnoseTaint(String taint, String nodeDescription) {
        if (taint.matches(OFFLINE_TAINT + ".*")) {
            return NodeCauses.offlineCause(instanceName, targetName(), Optional.empty());
        }
        if (taint.matches(PRESSURE_TAINT + ".*")) {
            return new Cause(
                    CauseCode.NO_NODE_PRESSURE,
                    instanceName + ": " + nodeDescription + " accepts no new pods: " + taint,
                    "Free up disk space, memory or process ids on the node. Kubernetes then starts the pod automatically.");
        }
        if (taint.startsWith("node.kubernetes.io/unschedulable")) {
            return new Cause(
                    CauseCode.NO_NODE_TAINT,
                    instanceName + ": " + nodeDescription + " is cordoned and accepts no new pods",
                    "Make the node schedulable again: kubectl uncordon "
                            + (targetName().isEmpty() ? "NODE" : targetName()));
        }
        return new Cause(
                CauseCode.NO_NODE_TAINT,
                instanceName + ": " + nodeDescription + " accepts only pods that tolerate its taint " + taint,
                "Remove the taint (kubectl taint node), or choose another targetNode.");
    }

    /** Derives the cause from the scheduler's message, such as "0/3 nodes are available: 3 Insufficient cpu." */
    private Cause diagnoseMessage() {
        Matcher shortage = INSUFFICIENT_RESOURCE.matcher(schedulerMessage);
        if (shortage.find()) {
            return shortageCause(shortage.group(1));
        }
        // If the node selector ruled out every node, the target does not exist.
        String nodeCount = KubernetesMessages.firstGroup(NODE_COUNT, schedulerMessage);
        if (!targetName().isEmpty()
                && !nodeCount.isEmpty()
                && nodeCount.equals(KubernetesMessages.firstGroup(UNMATCHED_NODE_COUNT, schedulerMessage))) {
            return missingTargetCause();
        }
        // Convert the scheduler's "key: value" to "key=value", or to "key" if there is no value.
        String taint = KubernetesMessages.firstGroup(UNTOLERATED_TAINT, schedulerMessage)
                .replace(": ", "=")
                .replaceAll("=$", "");
        // With a target node, report the taint only if no node failed the node selector. Otherwise the taint may belong
        // to a node other than the target.
        if (!taint.isEmpty()
                && (targetName().isEmpty() || !schedulerMessage.contains("didn't match Pod's node affinity"))) {
            return diagnoseTaint(taint, targetName().isEmpty() ? "every node" : "node " + targetName());
        }
        if (schedulerMessage.contains("were unschedulable")) {
            return diagnoseTaint(
                    "node.kubernetes.io/unschedulable", targetName().isEmpty() ? "every node" : "node " + targetName());
        }
        return new Cause(
                CauseCode.NO_NODE_FITS,
                instanceName + ": no node accepts it"
                        + (targetName().isEmpty() ? "" : " (it must run on " + targetName() + ")") + ": "
                        + schedulerMessage,
                "Check the nodes: kubectl describe node " + targetName());
    }

    private Cause shortageCause(String resource) {
        // CPU, memory and GPUs have their own codes. Any other resource gets the general one.
        CauseCode code = resource.equals("cpu")
                ? CauseCode.NO_NODE_CPU
                : resource.equals("memory")
                        ? CauseCode.NO_NODE_MEMORY
                        : resource.contains("gpu") ? CauseCode.NO_NODE_GPU : CauseCode.NO_NODE_FITS;
        String problem = instanceName + ": it requests " + requestedAmount(resource) + " of " + resource + ", and "
                + (targetName().isEmpty() ? "no node" : "node " + targetName() + " does not")
                + (targetName().isEmpty() ? " has that much" : " have that much") + " left"
                + describeCapacity(resource);
        return new Cause(
                code,
                problem,
                code == CauseCode.NO_NODE_GPU
                        ? "Choose a node with a GPU, install its device plugin, or remove `gpu` from services.yml."
                        : "Lower the microservice's requests in `resources`, or stop or move other pods on that node.");
    }

    private String requestedAmount(String resource) {
        return pod.getSpec().getContainers().stream()
                .flatMap(container -> Stream.ofNullable(container.getResources()))
                .flatMap(resources -> Stream.of(resources.getRequests(), resources.getLimits()))
                .flatMap(amounts -> Stream.ofNullable(amounts == null ? null : amounts.get(resource)))
                .map(Quantity::toString)
                .findFirst()
                .orElse("some");
    }

    /** Describes the allocatable amount of a resource on each candidate node, if known. */
    private String describeCapacity(String resource) {
        return nodes.stream()
                .flatMap(List::stream)
                .filter(node -> targetName().isEmpty() || targetName().equals(hostname(node)))
                .filter(node -> node.getStatus() != null && node.getStatus().getAllocatable() != null)
                .map(node -> hostname(node) + " has "
                        + Objects.toString(node.getStatus().getAllocatable().get(resource), "none"))
                .sorted()
                .collect(Collectors.collectingAndThen(
                        Collectors.joining(", "), text -> text.isEmpty() ? "" : " (" + text + " in total)"));
    }

    /** The node on which the pod must run, or an empty string if any node will do. */
    private String targetName() {
        Map<String, String> selector = pod.getSpec().getNodeSelector();
        return selector == null ? "" : selector.getOrDefault(HOSTNAME_LABEL, "");
    }
}
