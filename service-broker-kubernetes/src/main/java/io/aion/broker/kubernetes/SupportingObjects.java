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

    private final ManagedCluster cluster;
    private final String namespace;
    private final Supplier<Set<InstanceNumber>> runningInstances;

    private volatile List<PodLaunch> desiredLaunches = List.of();
    private volatile boolean hasDesiredState;
    /** The cached content of the Secret; null until it has been read. */
    private @Nullable Map<String, String> secretData;

    /**
     * Creates the maintainer.
     *
     * @param runningInstances supplies the instances that exist in the cluster, whether desired or not
     */
    SupportingObjects(ManagedCluster cluster, String namespace, Supplier<Set<InstanceNumber>> runningInstances) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.runningInstances = runningInstances;
    }

    /** Sets the desired state without applying it. */
    void setDesired(Collection<PodLaunch> launches) {
        desiredLaunches = List.copyOf(launches);
        hasDesiredState = true;
    }

    /** Discards the desired state and the cached Secret, because another service broker takes over. */
    synchronized void reset() {
        hasDesiredState = false;
        desiredLaunches = List.of();
        secretData = null;
    }

    /** Returns whether the Services or the Secret need an update. */
    boolean needsUpdate() {
        return hasDesiredState && (!planServices().isEmpty() || secretNeedsUpdate());
    }

    /** Compares the desired Services with the existing ones. */
    private KubernetesServicePlan planServices() {
        return KubernetesServicePlan.plan(
                desiredLaunches.stream()
                        .flatMap(launch -> launch.kubernetesService().stream())
                        .toList(),
                cluster.services(),
                runningInstances.get());
    }

    private synchronized boolean secretNeedsUpdate() {
        return secretData == null
                ? !desiredLaunches.isEmpty()
                : SecretPlan.isAnyPodMissingSecret(cluster.pods())
                        || !secretData.equals(planSecret(secretData).data());
    }

    /** Brings the Secret and the Services to the desired state. */
    void apply() {
        ensureSecret();
        KubernetesServicePlan plan = planServices();
        Set<String> managedNames = cluster.services().stream()
                .map(service -> service.getMetadata().getName())
                .collect(Collectors.toSet());
        @Nullable RuntimeException failure = null;
        for (Service planned : plan.toApply()) {
            try {
                cluster.apply(
                        planned, managedNames.contains(planned.getMetadata().getName()));
            } catch (RuntimeException e) {
                // Apply the remaining Services before throwing.
                failure = e;
            }
        }
        plan.toDelete().forEach(cluster::delete);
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
        String rejectionReason = ensureSecret().rejected().get(new InstanceNumber(launch.service(), launch.number()));
        if (rejectionReason != null) {
            throw new IllegalStateException(rejectionReason);
        }
    }

    /** Ensures that the Secret contains the values of all desired pods, as far as they fit. */
    private synchronized SecretPlan ensureSecret() {
        // Read the Secret again if a pod reports it as missing, because it may have been deleted.
        if (secretData == null || SecretPlan.isAnyPodMissingSecret(cluster.pods())) {
            Map<String, String> existing = new HashMap<>();
            cluster.secretData(ObjectNames.SECRET)
                    .forEach((key, value) ->
                            existing.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
            secretData = existing;
        }
        SecretPlan plan = planSecret(secretData);
        if (!plan.data().equals(secretData)) {
            // 'false': first check that an existing Secret with this name is managed by AION.
            cluster.apply(Workloads.secret(plan.data(), namespace), false);
            secretData = plan.data();
        }
        return plan;
    }

    private SecretPlan planSecret(Map<String, String> currentData) {
        return SecretPlan.of(currentData, runningInstances.get(), desiredLaunches);
    }
}
