package io.aion.broker.kubernetes;

import io.aion.broker.ServiceBrokerProperties.Kubernetes;
import io.aion.broker.kubernetes.objects.MovablePods;
import io.aion.kubernetes.KubernetesErrors;
import io.aion.spring.SerialScheduler;
import io.aion.spring.leadership.ClockReading;
import io.aion.spring.leadership.ObservedLease;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the pods of {@link MovablePods} on a node that no longer renews its Lease, so that their Deployments create
 * new pods. Kubernetes itself needs 50 s to notice a dead node. A standby observes the Leases too, so that it knows
 * their age when it takes over.
 */
final class PodMover implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PodMover.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final ManagedCluster cluster;
    private final Kubernetes settings;
    private final BooleanSupplier isLeader;
    private final Supplier<ClockReading> clock;
    private final Map<String, ObservedLease> leasesByNode = new HashMap<>();
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("pod-mover"));
    private String lastError = "";

    PodMover(
            KubernetesClient client,
            ManagedCluster cluster,
            Kubernetes settings,
            BooleanSupplier isLeader,
            Supplier<ClockReading> clock) {
        this.client = client;
        this.cluster = cluster;
        this.settings = settings;
        this.isLeader = isLeader;
        this.clock = clock;
    }

    void start() {
        scheduler.repeat(INTERVAL, this::poll);
    }

    void poll() {
        try {
            // A replacement starts on the active service broker's node, so no pod can leave that node.
            Map<String, List<Pod>> podsByNode = cluster.pods().stream()
                    .filter(pod -> MovablePods.includes(pod) && pod.getSpec().getNodeName() != null)
                    .filter(pod -> !pod.getSpec().getNodeName().equals(settings.node()))
                    .collect(Collectors.groupingBy(pod -> pod.getSpec().getNodeName()));
            leasesByNode.keySet().retainAll(podsByNode.keySet());
            podsByNode.forEach((node, pods) -> {
                if (isSilent(node) && isLeader.getAsBoolean()) {
                    pods.forEach(this::move);
                }
            });
            lastError = "";
        } catch (RuntimeException e) {
            // While the API server is unreachable, no node can renew its Lease.
            leasesByNode.clear();
            String reason = KubernetesErrors.describe(e);
            if (!reason.equals(lastError)) {
                LOG.warn(
                        "could not check for unresponsive nodes whose connector pods must move to another node: {}; retrying",
                        reason);
            }
            lastError = reason;
        }
    }

    private boolean isSilent(String node) {
        ClockReading askedAt = clock.get();
        Lease lease =
                client.leases().inNamespace("kube-node-lease").withName(node).get();
        String version = lease == null ? "" : lease.getMetadata().getResourceVersion();
        ObservedLease observed = leasesByNode.merge(
                node, new ObservedLease(version, clock.get()), (old, latest) -> old.observe(version, latest.since()));
        return observed.age(askedAt).compareTo(settings.moveReadersAfter()) >= 0;
    }

    private void move(Pod pod) {
        cluster.forceDelete(pod);
        LOG.warn(
                "node {} has not renewed its Lease for {} s, so AION replaces the pod {} with a pod on another node",
                pod.getSpec().getNodeName(),
                settings.moveReadersAfter().toSeconds(),
                pod.getMetadata().getName());
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
