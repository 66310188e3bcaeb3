package io.aion.broker.kubernetes;

import io.aion.broker.runtime.pods.PodFinder;
import io.aion.kubernetes.KubernetesAccess;
import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Lister;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.kubernetes.commons.discovery.KubernetesDiscoveryProperties;
import org.springframework.cloud.kubernetes.fabric8.discovery.Fabric8DiscoveryClient;

/**
 * Finds AION's pods with Spring Cloud's {@link DiscoveryClient}, as the instances of one headless Service. The other
 * Services omit standby pods and pods that are not ready.
 *
 * <p>The informers start on first use, so that startup does not need the API server. They stop when the Kubernetes
 * client is closed.
 */
final class PodDiscovery implements PodFinder {

    /** See {@code k8s/base/pods-service.yaml}. */
    static final String SERVICE_NAME = "aion-pods";

    private final KubernetesAccess access;
    private final Duration timeout;
    private @Nullable Informers informers;

    private record Informers(SharedIndexInformer<Service> services, SharedIndexInformer<Endpoints> endpoints) {}

    /**
     * Creates the finder.
     *
     * @param timeout the maximum time to wait for the API server's first response
     */
    PodDiscovery(KubernetesAccess access, Duration timeout) {
        this.access = access;
        this.timeout = timeout;
    }

    @Override
    public List<FoundPod> find() throws IOException, InterruptedException {
        Informers startedInformers = informers();
        Lister<Endpoints> endpoints = new Lister<>(startedInformers.endpoints().getIndexer(), access.namespace());
        DiscoveryClient discovery = new Fabric8DiscoveryClient(
                access.client(),
                List.of(new Lister<>(startedInformers.services().getIndexer(), access.namespace())),
                List.of(endpoints),
                List.of(startedInformers.services()),
                List.of(startedInformers.endpoints()),
                KubernetesDiscoveryProperties.DEFAULT,
                // A filter that accepts every Service.
                _ -> true);
        if (!discovery.getServices().contains(SERVICE_NAME)) {
            throw new IOException("the namespace has no Service " + SERVICE_NAME
                    + "; apply the Kubernetes manifests of this AION version");
        }
        List<EndpointAddress> addresses = endpoints.list().stream()
                .flatMap(endpoint -> endpoint.getSubsets().stream())
                .flatMap(subset -> subset.getAddresses().stream())
                .toList();
        return discovery.getInstances(SERVICE_NAME).stream()
                .flatMap(instance -> toPod(instance, addresses))
                .toList();
    }

    /**
     * Looks up the pod's name and node in the endpoints, because a {@link ServiceInstance} identifies the pod only by
     * UID. The pod itself is not asked, since it may hang.
     */
    private static Stream<FoundPod> toPod(ServiceInstance instance, List<EndpointAddress> addresses) {
        return addresses.stream()
                .filter(address -> address.getTargetRef().getUid().equals(instance.getInstanceId()))
                .map(address ->
                        new FoundPod(address.getTargetRef().getName(), address.getNodeName(), instance.getHost()));
    }

    private synchronized Informers informers() throws IOException, InterruptedException {
        if (informers != null) {
            return informers;
        }
        Informers newInformers = new Informers(
                access.client()
                        .services()
                        .inNamespace(access.namespace())
                        .withName(SERVICE_NAME)
                        .runnableInformer(0),
                access.client()
                        .endpoints()
                        .inNamespace(access.namespace())
                        .withName(SERVICE_NAME)
                        .runnableInformer(0));
        try {
            CompletableFuture.allOf(start(newInformers.services()), start(newInformers.endpoints()))
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            informers = newInformers;
            return newInformers;
        } catch (ExecutionException e) {
            throw new IOException(
                    "could not list the pods: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        } catch (TimeoutException e) {
            throw new IOException("Kubernetes did not respond within " + timeout.toSeconds() + " s", e);
        } finally {
            if (informers == null) {
                newInformers.services().close();
                newInformers.endpoints().close();
            }
        }
    }

    /**
     * Starts an informer. The result fails if the initial list fails. After any later failure, the informer retries.
     */
    private static CompletableFuture<Void> start(SharedIndexInformer<?> informer) {
        return informer.exceptionHandler((started, _) -> started).start().toCompletableFuture();
    }
}
