package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The Services to apply and to delete. The Service of an instance that was removed from services.yml stays until the
 * instance ends.
 */
public record KubernetesServicePlan(List<Service> toApply, List<Service> toDelete) {

    /** Returns whether there is nothing to do. */
    public boolean isEmpty() {
        return toApply.isEmpty() && toDelete.isEmpty();
    }

    /** Compares the desired Services with the existing ones. */
    public static KubernetesServicePlan plan(
            Collection<Service> desired, Collection<Service> existing, Set<InstanceNumber> runningInstances) {
        Map<String, Service> unmatchedByName = new HashMap<>();
        existing.forEach(service -> unmatchedByName.put(service.getMetadata().getName(), service));
        List<Service> toApply = new ArrayList<>();
        for (Service service : desired) {
            Service current = unmatchedByName.remove(service.getMetadata().getName());
            if (current == null || !fingerprint(current).equals(fingerprint(service))) {
                toApply.add(service);
            }
        }
        List<Service> toDelete = unmatchedByName.values().stream()
                .filter(service -> Labels.instanceNumberOf(service)
                        .filter(instance -> !runningInstances.contains(instance))
                        .isPresent())
                .toList();
        return new KubernetesServicePlan(toApply, toDelete);
    }

    private static String fingerprint(Service service) {
        Map<String, String> annotations = service.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(Labels.FINGERPRINT, "");
    }
}
