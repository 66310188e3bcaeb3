package io.aion.broker.kubernetes;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.ServiceBrokerProperties.Kubernetes;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.spring.leadership.ClockReading;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Tests PodMover, which deletes pods on a node that has stopped renewing its Lease, so that they restart elsewhere.
 * Only pods that are safe to move qualify: readers, which only read a machine, and notifiers, which send alerts.
 */
class PodMoverTest {

    private static final String PODS = "/api/v1/namespaces/prj/pods";

    private long seconds;
    private boolean isLeader;

    @Test
    void theLeaderMovesOnlyReadersAndNotifiersAndOnlyFromASilentNode() throws IOException {
        Kubernetes settings = new Binder(
                        new MapConfigurationPropertySource(Map.of("node", "own", "move-readers-after", "20s")))
                .bindOrCreate("", Kubernetes.class);
        try (FakeKubernetes kubernetes = new FakeKubernetes();
                KubernetesAccess access = kubernetes.access()) {
            // Each node gets a reader pod of the same name. The mover itself runs on the node "own".
            for (String node : List.of("own", "alive", "dead")) {
                putPod(kubernetes, node, node, "aion.io/only-reads");
                renew(kubernetes, node);
            }
            putPod(kubernetes, "mail", "dead", "aion.io/notifies");
            putPod(kubernetes, "writer", "dead", "aion.io/claim");
            try (ManagedCluster cluster = new ManagedCluster(access.client(), "prj", 500, () -> isLeader, () -> {});
                    PodMover mover = new PodMover(
                            access.client(),
                            cluster,
                            settings,
                            () -> isLeader,
                            () -> new ClockReading(TimeUnit.SECONDS.toNanos(seconds), Instant.EPOCH))) {
                await().until(cluster::hasSynced);
                mover.poll();

                seconds = 19;
                isLeader = true;
                renew(kubernetes, "alive");
                mover.poll();
                assertThat(pods(kubernetes)).contains("dead");

                seconds = 20;
                isLeader = false;
                mover.poll();
                assertThat(pods(kubernetes)).contains("dead");

                isLeader = true;
                mover.poll();
                assertThat(pods(kubernetes)).containsExactly("own", "alive", "writer");
            }
        }
    }

    /** Returns the names of the pods that still exist. */
    private static List<String> pods(FakeKubernetes kubernetes) {
        return Stream.of("own", "alive", "dead", "mail", "writer")
                .filter(name -> kubernetes.has(PODS + "/" + name))
                .toList();
    }

    private static void putPod(FakeKubernetes kubernetes, String name, String node, String label) {
        PodBuilder pod = new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("prj")
                .addToLabels(label, "yes")
                .endMetadata();
        kubernetes.put(PODS, pod.withNewSpec().withNodeName(node).endSpec().build(), true);
    }

    /** Renews the node's Lease, which shows that the node is alive. */
    private void renew(FakeKubernetes kubernetes, String node) {
        kubernetes.put(
                "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases",
                new LeaseBuilder()
                        .withNewMetadata()
                        .withName(node)
                        .withResourceVersion(Long.toString(seconds))
                        .endMetadata()
                        .build(),
                true);
    }
}
