package io.aion.broker.kubernetes;

import io.aion.broker.kubernetes.objects.Labels;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches and modifies the objects that AION manages in one namespace. It watches only objects with AION's label, and
 * refuses to overwrite an object without that label.
 */
final class ManagedCluster implements AutoCloseable {

    /** The field manager for server-side apply. */
    static final String FIELD_MANAGER = "aion";

    private final KubernetesClient client;
    private final String namespace;
    private final SharedIndexInformer<Deployment> deployments;
    private final SharedIndexInformer<Job> jobs;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<Service> services;

    private final BooleanSupplier isLeader;

    /**
     * Starts the informers without waiting for the API server.
     *
     * @param isLeader whether this service broker is active; checked before each modification
     * @param onChange called from any thread when a watched object changes
     */
    ManagedCluster(
            KubernetesClient client, String namespace, int pageSize, BooleanSupplier isLeader, Runnable onChange) {
        this.client = client;
        this.isLeader = isLeader;
        this.namespace = namespace;
        deployments = startInformer(client.apps().deployments(), pageSize, onChange);
        jobs = startInformer(client.batch().v1().jobs(), pageSize, onChange);
        pods = startInformer(client.pods(), pageSize, onChange);
        services = startInformer(client.services(), pageSize, onChange);
    }

    private <T extends HasMetadata> SharedIndexInformer<T> startInformer(
            MixedOperation<T, ?, ?> resources, int pageSize, Runnable onChange) {
        // A limit makes the API server read the initial list from etcd instead of its cache. The cache might still lack
        // objects that the previous leader created.
        SharedIndexInformer<T> informer = resources
                .inNamespace(namespace)
                .withLabel(Labels.MANAGED_BY, Labels.AION)
                .withLimit((long) pageSize)
                .runnableInformer(0);
        informer.addEventHandler(new ChangeListener<>(onChange));
        // Returning true makes the informer retry after any failure.
        informer.exceptionHandler((started, error) -> true);
        informer.start();
        return informer;
    }

    private Stream<SharedIndexInformer<?>> informers() {
        return Stream.of(deployments, jobs, pods, services);
    }

    /** Returns whether all informers have received their initial list. */
    boolean hasSynced() {
        return informers().allMatch(SharedIndexInformer::hasSynced);
    }

    Collection<Deployment> deployments() {
        return deployments.getStore().list();
    }

    Collection<Job> jobs() {
        return jobs.getStore().list();
    }

    Collection<Pod> pods() {
        return pods.getStore().list();
    }

    Collection<Service> services() {
        return services.getStore().list();
    }

    /**
     * Creates or updates an object with server-side apply.
     *
     * @param isKnownManaged whether the object is known to be managed by AION; if not, it is looked up first
     * @throws ForeignObjectException if an object with that name exists and is not managed by AION
     */
    <T extends HasMetadata> T apply(T desired, boolean isKnownManaged) {
        requireLeader();
        boolean exists = isKnownManaged;
        if (!isKnownManaged) {
            T existing = client.resource(desired).inNamespace(namespace).get();
            if (existing != null && !isManaged(existing)) {
                throw new ForeignObjectException(existing);
            }
            exists = existing != null;
        }
        var resource = client.resource(desired).inNamespace(namespace).fieldManager(FIELD_MANAGER);
        // Overwrite manual changes to an existing object. For a new object, a conflict is an error.
        return (exists ? resource.forceConflicts() : resource).serverSideApply();
    }

    /** Creates a Job, or returns {@code null} if one with that name already exists. */
    @Nullable
    Job create(Job job) {
        requireLeader();
        try {
            return client.resource(job).inNamespace(namespace).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return null;
            }
            throw e;
        }
    }

    /**
     * Returns the existing Job with the same name.
     *
     * @throws ForeignObjectException if it is not managed by AION
     */
    Job fetchExisting(Job job) {
        Job existing = client.resource(job).inNamespace(namespace).get();
        if (existing == null) {
            throw new IllegalStateException(
                    "the Job " + job.getMetadata().getName() + " was deleted while AION read it");
        }
        if (!isManaged(existing)) {
            throw new ForeignObjectException(existing);
        }
        return existing;
    }

    /**
     * Deletes an object in the foreground: Kubernetes removes its pods first. Does nothing if the object does not
     * exist.
     */
    void delete(HasMetadata object) {
        requireLeader();
        client.resource(object)
                .inNamespace(namespace)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();
    }

    /**
     * Deletes a pod without waiting for its node to stop it. A pod that is left terminating would block each later
     * change of its Deployment.
     */
    void forceDelete(Pod pod) {
        requireLeader();
        client.resource(pod).inNamespace(namespace).withGracePeriod(0).delete();
    }

    /** Returns the current and earlier ReplicaSets of a Deployment. */
    List<ReplicaSet> replicaSets(Deployment deployment) {
        return client.apps()
                .replicaSets()
                .inNamespace(namespace)
                .withLabels(deployment.getSpec().getSelector().getMatchLabels())
                .list()
                .getItems();
    }

    /** Returns the Base64-encoded data of a Secret managed by AION, or an empty map if it does not exist. */
    Map<String, String> secretData(String name) {
        var secret = client.secrets().inNamespace(namespace).withName(name).get();
        if (secret == null || secret.getData() == null) {
            return Map.of();
        }
        if (!isManaged(secret)) {
            throw new ForeignObjectException(secret);
        }
        return secret.getData();
    }

    PodLog log(Pod pod, List<String> secrets, Duration timeout) {
        String name = pod.getMetadata().getName();
        return new PodLog(name, client.pods().inNamespace(namespace).withName(name), secrets, timeout);
    }

    private void requireLeader() {
        if (!isLeader.getAsBoolean()) {
            throw new IllegalStateException(
                    "this service broker is not the active one, so it may not change Kubernetes objects");
        }
    }

    static boolean isManaged(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels != null && Labels.AION.equals(labels.get(Labels.MANAGED_BY));
    }

    /** Thrown when a name is taken by an object that AION did not create. */
    static final class ForeignObjectException extends RuntimeException {
        ForeignObjectException(HasMetadata existing) {
            super("a " + existing.getKind() + " " + existing.getMetadata().getName()
                    + " already exists, and AION did not create it; rename or delete it");
        }
    }

    @Override
    public void close() {
        informers().forEach(SharedIndexInformer::stop);
    }
}
