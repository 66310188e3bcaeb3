package io.aion.broker.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** Stands in for {@code kubectl create} in the init container of the service broker, whose image has no kubectl. */
public final class MissingSecrets {

    private MissingSecrets() {}

    /**
     * Creates the Secrets whose manifests come on standard input. One that exists stays as it is.
     *
     * @param arguments none
     * @throws KubernetesClientException if Kubernetes refuses one or does not answer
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
