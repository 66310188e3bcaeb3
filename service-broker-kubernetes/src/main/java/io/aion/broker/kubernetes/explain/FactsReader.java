package io.aion.broker.kubernetes.explain;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.kubernetes.objects.Containers;
import io.aion.broker.kubernetes.objects.Labels;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the Kubernetes objects and events that are needed to diagnose an instance. */
record FactsReader(KubernetesClient client, String namespace, int pageSize, Clock clock) {

    /** The number of pods whose events are read: the current pod and its terminating predecessor. */
    private static final int MAX_PODS = 2;

    /**
     * Reads the facts about one instance.
     *
     * @param refusal the message with which Kubernetes rejected the last start request, or empty
     * @param permissionErrors receives the error message if reading events is forbidden
     */
    PodFacts read(InstanceId id, String refusal, List<String> permissionErrors) {
        Map<String, String> labels = Labels.of(id);
        List<Deployment> deployments = list(client.apps().deployments(), labels);
        List<Job> jobs = list(client.batch().v1().jobs(), labels);
        List<Pod> pods = list(client.pods(), labels);
        Optional<Deployment> deployment = deployments.stream().findFirst();
        Optional<Job> job = deployment.isPresent()
                ? Optional.empty()
                : jobs.stream().max(Comparator.comparing(Containers::creationTime));
        List<Pod> ownedPods = job.isEmpty()
                ? pods
                : pods.stream()
                        .filter(pod -> pod.hasOwnerReferenceFor(job.get()))
                        .toList();
        List<Event> events = new ArrayList<>();
        Stream.concat(
                        job.stream(),
                        ownedPods.stream()
                                .sorted(Comparator.comparing(Containers::creationTime)
                                        .reversed())
                                .limit(MAX_PODS))
                .forEach(object -> events.addAll(readEvents(object, permissionErrors)));
        return new PodFacts(id, deployment, job, ownedPods, events, readNodes(), refusal, clock.instant());
    }

    private <T extends HasMetadata> List<T> list(
            MixedOperation<T, ? extends KubernetesResourceList<T>, ?> resources, Map<String, String> labels) {
        return resources
                .inNamespace(namespace)
                .withLabels(labels)
                .list(listOptions())
                .getItems();
    }

    /**
     * Creates new list options. They can't be shared, because the client writes the selectors of each call into them.
     */
    private ListOptions listOptions() {
        return new ListOptionsBuilder().withLimit((long) pageSize).build();
    }

    private List<Event> readEvents(HasMetadata object, List<String> permissionErrors) {
        try {
            return client.v1()
                    .events()
                    .inNamespace(namespace)
                    .withField("involvedObject.uid", object.getMetadata().getUid())
                    .list(listOptions())
                    .getItems();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                permissionErrors.add(PodExplainer.messageOf(e));
                return List.of();
            }
            throw e;
        }
    }

    /**
     * Lists the nodes, or returns empty if that is forbidden. Nodes are cluster-scoped and need a separate permission.
     */
    private Optional<List<Node>> readNodes() {
        try {
            return Optional.of(client.nodes().list(listOptions()).getItems());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
