package io.aion.broker.kubernetes;

import io.aion.broker.kubernetes.objects.EndpointDescriber;
import io.aion.broker.kubernetes.objects.PageResources;
import io.aion.broker.runtime.pods.PublishedPorts;
import io.aion.fleet.desired.DesiredState;
import io.aion.kubernetes.KubernetesErrors;
import io.aion.services.ServicesFile;
import io.aion.services.UserPage;
import io.aion.threads.Threads;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the Kubernetes Services and the NetworkPolicy ({@link PageResources}) in sync with the web pages that users
 * define under {@code pages} in services.yml. Also reports the addresses of pages and microservices.
 */
final class PageServices implements PublishedPorts {

    private static final Logger LOG = LoggerFactory.getLogger(PageServices.class);

    /** The resync period, in case a Service was deleted or a node port has become free. */
    private static final Duration RESYNC_PERIOD = Duration.ofSeconds(30);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The HTTP statuses that mean a definite rejection: 403, as for an exceeded quota, and 422, as for a node port that
     * is in use.
     */
    private static final Set<Integer> REJECTION_STATUSES = Set.of(403, 422);

    private final KubernetesClient client;
    private final EndpointDescriber endpoints;
    private final DesiredState desiredState;
    private final BooleanSupplier isLeader;
    private final Semaphore changeSignal = new Semaphore(0);
    private final Thread thread =
            Thread.ofVirtual().name("page-services").unstarted(() -> Threads.runUntilInterrupted(this::run));
    private volatile Map<String, String> refusedPages = Map.of();

    private PageServices(
            KubernetesClient client, EndpointDescriber endpoints, DesiredState desiredState, BooleanSupplier isLeader) {
        this.client = client;
        this.endpoints = endpoints;
        this.desiredState = desiredState;
        this.isLeader = isLeader;
    }

    /** Starts a thread that follows changes of services.yml until the returned object is closed. */
    static PageServices start(
            KubernetesClient client, EndpointDescriber endpoints, DesiredState desiredState, BooleanSupplier isLeader) {
        PageServices services = new PageServices(client, endpoints, desiredState, isLeader);
        desiredState.onChange(_ -> services.changeSignal.release());
        services.thread.start();
        return services;
    }

    @Override
    public List<String> addresses() {
        ServicesFile current = desiredState.current();
        Map<String, String> failures = current.pages().isEmpty() ? Map.of() : reconcile();
        Stream<String> pageLines = current.pages().values().stream()
                .map(page -> failures.get(page.name()) instanceof String reason
                        ? "warning: page " + page.name() + " can't be reached. " + reason
                        : endpoints.describe(page));
        return Stream.concat(
                        pageLines, current.microservices().values().stream().flatMap(endpoints::describe))
                .toList();
    }

    @Override
    public Map<String, String> refusedPages() {
        return refusedPages;
    }

    private void run() throws InterruptedException {
        Map<String, String> previousFailures = Map.of();
        while (true) {
            Map<String, String> failures = reconcile();
            if (!failures.equals(previousFailures)) {
                failures.forEach((page, reason) -> LOG.warn("page {} can't be reached. {}", page, reason));
            }
            previousFailures = failures;
            if (changeSignal.tryAcquire(RESYNC_PERIOD.toSeconds(), TimeUnit.SECONDS)) {
                changeSignal.drainPermits();
            }
        }
    }

    /**
     * Applies the Services and the policy, and updates {@link #refusedPages}. Returns the reason for each failure by
     * page name.
     */
    private synchronized Map<String, String> reconcile() {
        Map<String, String> failures = new TreeMap<>();
        Map<String, String> refusals = new TreeMap<>();
        applyAll().forEach((page, e) -> {
            failures.put(page, KubernetesErrors.describe(e));
            // A Service keeps working while the API server is unreachable, so only a definite rejection marks a page as
            // refused.
            if (!(e instanceof KubernetesClientException apiError) || REJECTION_STATUSES.contains(apiError.getCode())) {
                refusals.put(page, KubernetesErrors.describe(e));
            } else if (refusedPages.get(page) instanceof String earlierReason) {
                refusals.put(page, earlierReason);
            }
        });
        refusedPages = refusals;
        return failures;
    }

    private Map<String, RuntimeException> applyAll() {
        Map<String, RuntimeException> failures = new TreeMap<>();
        if (!desiredState.isLoaded() || !isLeader.getAsBoolean()) {
            return failures;
        }
        List<UserPage> pages = PageResources.pagesWithService(desiredState.current());
        try {
            deleteObsolete(pages);
            if (!pages.isEmpty()) {
                apply(PageResources.buildPolicy(pages));
            }
        } catch (KubernetesClientException | ManagedCluster.ForeignObjectException e) {
            pages.forEach(page -> failures.put(page.name(), e));
            return failures;
        }
        for (UserPage page : pages) {
            try {
                apply(PageResources.buildService(page));
            } catch (KubernetesClientException | ManagedCluster.ForeignObjectException e) {
                failures.put(page.name(), e);
            }
        }
        return failures;
    }

    /**
     * Deletes the Services of removed pages, and the policy if no page is left. Also deletes a Service whose node port
     * changes, so that two pages can swap their ports.
     */
    private void deleteObsolete(List<UserPage> pages) {
        for (Service existing : client.services()
                .inNamespace(endpoints.namespace())
                .withLabels(PageResources.LABELS)
                .list()
                .getItems()) {
            int nodePort = Objects.requireNonNullElse(
                    existing.getSpec().getPorts().getFirst().getNodePort(), 0);
            if (pages.stream()
                    .noneMatch(page -> PageResources.serviceName(page)
                                    .equals(existing.getMetadata().getName())
                            && page.nodePort() == nodePort)) {
                client.resource(existing).delete();
            }
        }
        if (pages.isEmpty()) {
            var policy = client.resource(PageResources.buildPolicy(pages)).inNamespace(endpoints.namespace());
            if (policy.get() instanceof HasMetadata existing && ManagedCluster.isManaged(existing)) {
                policy.delete();
            }
        }
    }

    private void apply(HasMetadata desired) {
        var resource = client.resource(desired).inNamespace(endpoints.namespace());
        if (resource.get() instanceof HasMetadata existing && !ManagedCluster.isManaged(existing)) {
            throw new ManagedCluster.ForeignObjectException(existing);
        }
        resource.fieldManager(ManagedCluster.FIELD_MANAGER).forceConflicts().serverSideApply();
    }

    /** Stops the thread and waits for it, because the Kubernetes client that it uses is closed next. */
    @Override
    public void close() {
        thread.interrupt();
        Threads.join(thread, STOP_TIMEOUT);
    }
}
