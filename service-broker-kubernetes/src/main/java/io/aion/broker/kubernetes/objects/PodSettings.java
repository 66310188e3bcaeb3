package io.aion.broker.kubernetes.objects;

import java.util.List;
import java.util.Map;

/**
 * The settings shared by all microservice pods of this installation.
 *
 * @param namespace the namespace of the pods
 * @param node the {@code kubernetes.io/hostname} label of AION's node, or empty to let Kubernetes choose
 * @param nodeHome AION's folder on the node
 * @param volumeClaim the volume claim that holds AION's folder instead, so that pods are not bound to a node; empty for none
 * @param movesReaders whether several nodes share the claim, so that {@link MovablePods} can leave a silent node
 * @param restricted whether user programs also run under the Pod Security level {@code restricted}
 * @param repositoryPrefix the prefix of image names ({@code REPOSITORY_PREFIX})
 * @param readyMadeImage the image of this build that replaces {@code aion-ready-made:latest}; empty for none
 * @param registrySecret the image pull Secret ({@code REGISTRY_SECRET}); empty for none
 * @param gpuResource the Kubernetes resource name of a GPU
 * @param stopTimeoutSeconds the termination grace period
 * @param readyTimeoutSeconds how long a changed Deployment may take to become ready before it is rolled back
 * @param hostAliases host names by IP address for {@code /etc/hosts}, so that pods do not depend on the master's DNS
 */
public record PodSettings(
        String namespace,
        String node,
        String nodeHome,
        String volumeClaim,
        boolean movesReaders,
        boolean restricted,
        String repositoryPrefix,
        String readyMadeImage,
        String registrySecret,
        String gpuResource,
        long stopTimeoutSeconds,
        int readyTimeoutSeconds,
        Map<String, List<String>> hostAliases) {

    /** AION's home directory inside every pod. */
    public static final String HOME = "/var/lib/aion";

    /** The folder of services.yml inside a pod, which is the value of {@code AION_SERVICES_DIR}. */
    public static final String SERVICES_DIR = HOME + "/config";

    public PodSettings {
        hostAliases = Map.copyOf(hostAliases);
    }
}
