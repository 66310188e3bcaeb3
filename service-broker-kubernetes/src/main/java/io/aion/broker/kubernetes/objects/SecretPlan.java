package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The planned content of the Secret {@link ObjectNames#SECRET}. Kubernetes limits a Secret to 1 MiB, so instances whose
 * values do not fit are left out. Only those instances fail to start.
 *
 * @param data the entries of the Secret
 * @param rejected the instances that were left out, with the reason
 */
public record SecretPlan(Map<String, String> data, Map<InstanceNumber, String> rejected) {

    /** The maximum total size of all values before Base64 encoding. */
    static final int MAX_BYTES = 1024 * 1024;

    public SecretPlan {
        data = Map.copyOf(data);
        rejected = Map.copyOf(rejected);
    }

    /**
     * Plans the new content. Instances that are already in the Secret take precedence over new ones.
     *
     * @param current the current content
     * @param runningInstances the instances that have a pod, desired or not; their entries stay, because Kubernetes may have to
     *     restart the pod
     * @param desired the pods that services.yml defines
     */
    public static SecretPlan of(
            Map<String, String> current, Set<InstanceNumber> runningInstances, Collection<PodLaunch> desired) {
        Map<String, String> data = new HashMap<>(entriesInUse(current, runningInstances));
        long totalBytes =
                data.values().stream().mapToLong(SecretPlan::utf8Length).sum();
        Map<InstanceNumber, String> rejected = new HashMap<>();
        for (PodLaunch launch : existingFirst(desired, current)) {
            long addedBytes = launch.secretData().entrySet().stream()
                    .mapToLong(
                            entry -> utf8Length(entry.getValue()) - utf8Length(data.getOrDefault(entry.getKey(), "")))
                    .sum();
            if (totalBytes + addedBytes <= MAX_BYTES || addedBytes <= 0) {
                data.putAll(launch.secretData());
                totalBytes += addedBytes;
            } else {
                rejected.put(
                        new InstanceNumber(launch.service(), launch.number()),
                        "the microservice's secret values are too large: the Secret " + ObjectNames.SECRET
                                + " would have "
                                + (totalBytes + addedBytes) + " bytes, but Kubernetes allows " + MAX_BYTES
                                + "; pass large values as files (volumeMountPathList)");
            }
        }
        return new SecretPlan(data, rejected);
    }

    /** Returns whether a pod can't start because the Secret or one of its keys is missing. */
    public static boolean isAnyPodMissingSecret(Collection<Pod> pods) {
        return pods.stream()
                .filter(pod -> pod.getStatus() != null)
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                .filter(container -> container.getState() != null)
                .map(container -> container.getState().getWaiting())
                .anyMatch(waiting -> waiting != null
                        && "CreateContainerConfigError".equals(waiting.getReason())
                        && String.valueOf(waiting.getMessage()).contains(ObjectNames.SECRET));
    }

    /**
     * Returns the entries that running instances may use. A key has the form {@code INSTANCE.NAME}. A key without a dot
     * is shared, and stays while any instance runs.
     */
    private static Map<String, String> entriesInUse(Map<String, String> current, Set<InstanceNumber> runningInstances) {
        Set<String> instanceNames = runningInstances.stream()
                .map(instance -> ObjectNames.instance(instance.service(), instance.number()))
                .collect(Collectors.toSet());
        Map<String, String> entries = new HashMap<>();
        current.forEach((key, value) -> {
            int dot = key.indexOf('.');
            if (dot < 0 ? !instanceNames.isEmpty() : instanceNames.contains(key.substring(0, dot))) {
                entries.put(key, value);
            }
        });
        return entries;
    }

    /** Sorts the launches deterministically, starting with those that are already in the Secret. */
    private static List<PodLaunch> existingFirst(Collection<PodLaunch> desired, Map<String, String> current) {
        return desired.stream()
                .sorted(Comparator.<PodLaunch, Boolean>comparing(launch -> !current.keySet()
                                .containsAll(launch.secretData().keySet()))
                        .thenComparing(PodLaunch::service)
                        .thenComparing(PodLaunch::number))
                .toList();
    }

    private static long utf8Length(String value) {
        return value.getBytes(StandardCharsets.UTF_8).length;
    }
}
