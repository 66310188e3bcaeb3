package io.aion.broker.kubernetes;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.kubernetes.objects.KubernetesServicePlan;
import io.aion.broker.kubernetes.objects.ObjectNames;
import io.aion.broker.kubernetes.objects.PodLaunch;
import io.aion.broker.kubernetes.objects.SecretPlan;
import io.aion.broker.kubernetes.objects.Workloads;
import io.fabric8.kubernetes.api.model.Service;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Maintains the objects that instances depend on: their Services, and the Secret that their environment refers to. */
final class SupportingObjects {

    private final Cluster cluster;
    private final String namespace;
    private final Supplier<Set<InstanceNumber>> running;

    private volatile List<PodLaunch> desired = List.of();
    private volatile boolean hasDesired;
    /** The cached content of the Secret; null until it has been read. */
    private @Nullable Map<String, String> secretData;

    /**
     * Creates the maintainer.
     *
     * @param running supplies the instances that exist in the cluster, whether desired or not
     */
    SupportingObjects(Cluster cluster, String namespace, Supplier<Set<InstanceNumber>> running) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.running = running;
    }

    /** Sets the desired state without applying it. */
    void setDesired(Collection<PodLaunch> launches) {
        desired = List.copyOf(launches);
        hasDesired = true;
    }

    /** Discards the desired state and the cached Secret, because another service broker takes over. */
    synchronized void reset() {
        hasDesired = false;
        desired = List.of();
        secretData = null;
    }

    /** Returns whether the Services or the Secret need an update. */
    boolean needsUpdate() {
        return hasDesired && (!planServices().isEmpty() || secretNeedsUpdate());
    }

    /** Compares the desired Services with the existing ones. */
    private KubernetesServicePlan planServices() {
        return KubernetesServicePlan.plan(
                desired.stream().flatMap(launch -> launch.front().stream()).toList(),
                cluster.services(),
                running.get());
    }

    private synchronized boolean secretNeedsUpdate() {
        return secretData == null
                ? !desired.isEmpty()
                : SecretPlan.isMissedByPod(cluster.pods())
                        || !secretData.equals(plan(secretData).data());
    }

    /** Brings the Secret and the Services to the desired state. */
    void apply() {
        ensureSecret();
        KubernetesServicePlan plan = planServices();
        Set<String> managed = cluster.services().stream()
                .map(service -> service.getMetadata().getName())
                .collect(Collectors.toSet());
        @Nullable RuntimeException failure = null;
        for (Service planned : plan.apply()) {
            try {
                cluster.apply(planned, managed.contains(planned.getMetadata().getName()));
            } catch (RuntimeException e) {
                // Apply the remaining Services before throwing.
                failure = e;
            }
        }
        plan.delete().forEach(cluster::delete);
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * Ensures that the Secret contains the values that a pod refers to.
     *
     * @throws IllegalStateException if they exceed the size limit of the Secret
     */
    void ensureSecret(PodLaunch launch) {
        String refused = ensureSecret().refused().get(new InstanceNumber(launch.service(), launch.number()));
        if (refused != null) {
            throw new IllegalStateException(refused);
        }
    }

    /** Ensures that the Secret contains the values of all desired pods, as far as they fit. */
    private synchronized SecretPlan ensureSecret() {
        // Read the Secret again if a pod reports it as missing, because it may have been deleted.
        if (secretData == null || SecretPlan.isMissedByPod(cluster.pods())) {
            Map<String, String> existing = new HashMap<>();
            cluster.secret(ObjectNames.SECRET)
                    .forEach((key, value) ->
                            existing.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
            secretData = existing;
        }
        SecretPlan plan = plan(secretData);
        if (!plan.data().equals(secretData)) {
            // 'false': first check that an existing Secret with this name is managed by AION.
            cluster.apply(Workloads.secret(plan.data(), namespace), false);
            secretData = plan.data();
        }
        return plan;
    }

    private SecretPlan plan(Map<String, String> before) {
        return SecretPlan.of(before, running.get(), desired);
    }
}
