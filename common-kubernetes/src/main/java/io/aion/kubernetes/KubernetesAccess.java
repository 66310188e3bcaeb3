package io.aion.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.okhttp.OkHttpClientFactory;
import java.time.Duration;

/** Holds the Kubernetes client of this process and the namespace in which it works. */
public record KubernetesAccess(KubernetesClient client, String namespace) implements AutoCloseable {

    /**
     * A connection or watch is closed if a ping gets no answer before the next one is due. An API server that has lost
     * its power is thus replaced within 6 s, before a Lease can expire.
     */
    private static final Duration PING_INTERVAL = Duration.ofSeconds(3);

    /**
     * Creates the client without sending a request.
     *
     * @param namespace the namespace, or empty for that of this process
     * @param requestTimeout the maximum time to wait for a response
     * @param reconnectDelay the delay before a broken watch reconnects
     * @throws IllegalStateException if the namespace is neither given nor detectable
     */
    public static KubernetesAccess open(String namespace, Duration requestTimeout, Duration reconnectDelay) {
        return open(Config.autoConfigure(null), namespace, requestTimeout, reconnectDelay);
    }

    /** Creates the client as {@link #open(String, Duration, Duration)} does, for a given cluster. */
    public static KubernetesAccess open(
            Config detectedConfig, String namespace, Duration requestTimeout, Duration reconnectDelay) {
        String effectiveNamespace = namespace.isEmpty() ? detectedConfig.getNamespace() : namespace;
        if (effectiveNamespace == null || effectiveNamespace.isEmpty()) {
            throw new IllegalStateException(
                    "aion.service-broker is configured for Kubernetes (runtime, leader-election or"
                            + " services-config-map), but this process does not run in a cluster. Either set"
                            + " aion.service-broker.kubernetes.namespace and KUBECONFIG, or set runtime=local");
        }
        int timeoutMillis = Math.toIntExact(requestTimeout.toMillis());
        Config config = new ConfigBuilder(detectedConfig)
                .withConnectionTimeout(timeoutMillis)
                .withRequestTimeout(timeoutMillis)
                .withWebsocketPingInterval(PING_INTERVAL.toMillis())
                // Callers retry failed requests themselves, so that they know the outcome of each attempt.
                .withRequestRetryBackoffLimit(0)
                .withWatchReconnectInterval(Math.toIntExact(reconnectDelay.toMillis()))
                .build();
        return new KubernetesAccess(
                new KubernetesClientBuilder()
                        .withHttpClientFactory(new OkHttpClientFactory())
                        .withConfig(config)
                        .build(),
                effectiveNamespace);
    }

    /**
     * Returns a view of the client with a different timeout. It is closed together with this object.
     *
     * @param requestTimeout the maximum time to wait for a response
     */
    public KubernetesClient client(Duration requestTimeout) {
        return client.newClient(
                        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                                .withRequestTimeout(Math.toIntExact(requestTimeout.toMillis()))
                                .build())
                .adapt(KubernetesClient.class);
    }

    @Override
    public void close() {
        client.close();
    }
}
