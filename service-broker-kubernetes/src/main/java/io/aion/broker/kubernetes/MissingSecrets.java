package io.aion.broker.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/**
 * Creates missing Secrets. The service broker's init container runs this program instead of {@code kubectl create},
 * because its image has no kubectl.
 */
public final class MissingSecrets {

    private MissingSecrets() {}

    /**
     * Creates the Secrets whose manifests are read from standard input. Existing Secrets are left unchanged.
     *
     * @param arguments ignored
     * @throws KubernetesClientException if Kubernetes rejects a Secret or does not respond
     */
    public static void main(String[] arguments) {
        try (KubernetesClient client = new KubernetesClientBuilder().build()) {
            for (HasMetadata secret : client.load(System.in).items()) {
                try {
                    client.resource(secret).create();
                } catch (KubernetesClientException e) {
                    if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                        throw e;
                    }
                }
            }
        }
    }
}
