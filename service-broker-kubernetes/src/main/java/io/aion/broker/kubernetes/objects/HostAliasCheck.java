package io.aion.broker.kubernetes.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Map;

/**
 * Detects outdated addresses of AION's Services in a pod's {@code /etc/hosts}. AION normally replaces a pod when the
 * hash of its definition changes. That hash omits these addresses, because an additional Service is no reason to
 * replace a pod. A recreated Service has a new address, however, and that does require a new pod.
 */
public final class HostAliasCheck {

    private HostAliasCheck() {}

    /**
     * Returns the observed Deployment or Job, marked as outdated if it is alive and its pod has a wrong address for a
     * Service.
     *
     * @param hosts the current host names by IP address
     */
    public static ObservedRun markIfOutdated(ObservedRun observed, Map<String, List<String>> hosts) {
        return observed.run().isAlive()
                        && aliases(observed.object()).stream()
                                .anyMatch(alias -> alias.getHostnames().stream()
                                        .anyMatch(name -> hasAddressChanged(name, alias.getIp(), hosts)))
                ? new ObservedRun(observed.run().asOutdated(), observed.object())
                : observed;
    }

    private static boolean hasAddressChanged(String name, String address, Map<String, List<String>> hosts) {
        return !hosts.getOrDefault(address, List.of()).contains(name)
                && hosts.values().stream().anyMatch(names -> names.contains(name));
    }

    private static List<HostAlias> aliases(HasMetadata object) {
        return switch (object) {
            case Deployment deployment ->
                deployment.getSpec().getTemplate().getSpec().getHostAliases();
            case Job job -> job.getSpec().getTemplate().getSpec().getHostAliases();
            default -> List.of();
        };
    }
}
