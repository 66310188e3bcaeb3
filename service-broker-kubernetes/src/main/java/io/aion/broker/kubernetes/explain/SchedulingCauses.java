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
 */
final class SchedulingCauses {

    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final Pattern CLAIM = Pattern.compile("persistentvolumeclaim \"([^\"]+)\" not found");
    private static final Pattern NODES = Pattern.compile("^0/(\\d+) nodes");
    private static final Pattern NO_MATCH = Pattern.compile("(\\d+) node\\(s\\) didn't match Pod's node affinity");
    private static final Pattern INSUFFICIENT = Pattern.compile("Insufficient ([^\\s,.]+(?:\\.[^\\s,.]+)*)");
    private static final Pattern TAINT = Pattern.compile("untolerated taint \\{([^}]*)}");
    private static final String OFFLINE_TAINT = "node.kubernetes.io/(unreachable|not-ready)";
    private static final String PRESSURE_TAINT = "node.kubernetes.io/.*-pressure";

    private final String name;
    private final Pod pod;
    private final String message;
    /** The cluster's nodes, or empty if AION may not list them. */
    private final Optional<List<Node>> nodes;
    /** The node on which the pod must run, or an empty string if any node will do. */
    private final String target;

    SchedulingCauses(String name, Pod pod, String message, Optional<List<Node>> nodes) {
        this.name = name;
        this.pod = pod;
        this.message = message;
        this.nodes = nodes;
        Map<String, String> selector = pod.getSpec().getNodeSelector();
        this.target = selector == null ? "" : selector.getOrDefault(HOSTNAME, "");
    }

    Cause cause() {
        String claim = KubernetesMessages.group(CLAIM, message);
        if (!claim.isEmpty()) {
            return new Cause(
                    CauseCode.VOLUME_MISSING,
                    name + ": there is no PersistentVolumeClaim " + claim,
                    "Create it, or remove it from the pod.");
        }
        if (nodes.isPresent() && !target.isEmpty()) {
            Optional<Node> targetNode = nodes.get().stream()
                    .filter(node -> target.equals(hostname(node)))
                    .findFirst();
            return targetNode.isEmpty()
                    ? noTarget()
                    : unavailable(targetNode.get()).orElseGet(this::fromMessage);
        }
        return fromMessage();
    }

    private static String hostname(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return labels == null ? "" : labels.getOrDefault(HOSTNAME, "");
    }

    private Cause noTarget() {
        String nodeNames = nodes.map(all ->
                        all.stream().map(SchedulingCauses::hostname).sorted().collect(Collectors.joining(", ")))
                .map(all -> "; the nodes are called " + all)
                .orElse("");
        return new Cause(
                CauseCode.NO_NODE_TARGET,
                name + ": it must run on node " + target + ", which does not exist" + nodeNames,
                "Correct its targetNode in services.yml, or the label " + HOSTNAME + " of that node.");
    }

    /** Returns a cause if the target node is offline or has a taint that the pod does not tolerate. */
    private Optional<Cause> unavailable(Node node) {
        if (Nodes.offline(node)) {
            return Optional.of(Nodes.offline(name, target, Optional.of(node)));
        }
        return node.getSpec().getTaints().stream()
                .filter(taint -> !Objects.equals(taint.getEffect(), "PreferNoSchedule") && !tolerated(taint))
                .findFirst()
                .map(taint -> taint(
                        taint.getKey() + (taint.getValue() == null ? "" : "=" + taint.getValue()), "node " + target));
    }

    private boolean tolerated(Taint taint) {
        return pod.getSpec().getTolerations().stream().anyMatch(toleration -> tolerates(toleration, taint));
    }

    private static boolean tolerates(Toleration toleration, Taint taint) {
        boolean key = toleration.getKey() == null || toleration.getKey().equals(taint.getKey());
        boolean effect =
                toleration.getEffect() == null || toleration.getEffect().equals(taint.getEffect());
        boolean value =
                "Exists".equals(toleration.getOperator()) || Objects.equals(toleration.getValue(), taint.getValue());
        return key && effect && value;
    }

    private Cause taint(String taint, String node) {
        if (taint.matches(OFFLINE_TAINT + ".*")) {
            return Nodes.offline(name, target.isEmpty() ? "(any)" : target, Optional.empty());
        }
        if (taint.matches(PRESSURE_TAINT + ".*")) {
            return new Cause(
                    CauseCode.NO_NODE_PRESSURE,
                    name + ": " + node + " accepts no new pods: " + taint,
                    "Free what that node is short of. Kubernetes then starts the pod by itself.");
        }
        if (taint.startsWith("node.kubernetes.io/unschedulable")) {
            return new Cause(
                    CauseCode.NO_NODE_TAINT,
                    name + ": " + node + " is cordoned and accepts no new pods",
                    "Reopen it: kubectl uncordon " + (target.isEmpty() ? "NODE" : target));
        }
        return new Cause(
                CauseCode.NO_NODE_TAINT,
                name + ": " + node + " accepts only pods that tolerate its taint " + taint,
                "Remove the taint (kubectl taint node), or choose another targetNode.");
    }

    /** Derives the cause from the scheduler's message, such as "0/3 nodes are available: 3 Insufficient cpu." */
    private Cause fromMessage() {
        Matcher shortage = INSUFFICIENT.matcher(message);
        if (shortage.find()) {
            return insufficient(shortage.group(1));
        }
        // If the node selector ruled out every node, the target does not exist.
        String nodeCount = KubernetesMessages.group(NODES, message);
        if (!target.isEmpty()
                && !nodeCount.isEmpty()
                && nodeCount.equals(KubernetesMessages.group(NO_MATCH, message))) {
            return noTarget();
        }
        // Convert the scheduler's "key: value" to "key=value", or to "key" if there is no value.
        String taint =
                KubernetesMessages.group(TAINT, message).replace(": ", "=").replaceAll("=$", "");
        // Report the taint only if it must be the target's. If some nodes failed the node selector, the taint may
        // belong to one of them.
        if (!taint.isEmpty() && (target.isEmpty() || !message.contains("didn't match Pod's node affinity"))) {
            return taint(taint, target.isEmpty() ? "every node" : "node " + target);
        }
        if (message.contains("were unschedulable")) {
            return taint("node.kubernetes.io/unschedulable", target.isEmpty() ? "every node" : "node " + target);
        }
        return new Cause(
                CauseCode.NO_NODE_FITS,
                name + ": no node accepts it" + (target.isEmpty() ? "" : " (it must run on " + target + ")") + ": "
                        + message,
                "Check the nodes: kubectl describe node " + target);
    }

    private Cause insufficient(String resource) {
        // CPU, memory and GPUs have their own codes. Any other resource gets the general one.
        CauseCode code = resource.equals("cpu")
                ? CauseCode.NO_NODE_CPU
                : resource.equals("memory")
                        ? CauseCode.NO_NODE_MEMORY
                        : resource.contains("gpu") ? CauseCode.NO_NODE_GPU : CauseCode.NO_NODE_FITS;
        String problem = name + ": it requests " + requested(resource) + " of " + resource + ", and "
                + (target.isEmpty() ? "no node" : "node " + target + " does not")
                + (target.isEmpty() ? " has that much" : " have that much") + " left" + describeCapacity(resource);
        return new Cause(
                code,
                problem,
                code == CauseCode.NO_NODE_GPU
                        ? "Choose a node with a GPU, install its device plugin, or remove `gpu` from services.yml."
                        : "Request less in its `resources`, or stop or move other pods of that node.");
    }

    private String requested(String resource) {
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
                .filter(node -> target.isEmpty() || target.equals(hostname(node)))
                .filter(node -> node.getStatus() != null && node.getStatus().getAllocatable() != null)
                .map(node -> hostname(node) + " has "
                        + Objects.toString(node.getStatus().getAllocatable().get(resource), "none"))
                .sorted()
                .collect(Collectors.collectingAndThen(
                        Collectors.joining(", "), text -> text.isEmpty() ? "" : " (" + text + " in total)"));
    }
}
