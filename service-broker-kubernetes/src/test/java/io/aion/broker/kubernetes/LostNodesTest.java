package io.aion.broker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.DeviceTrouble;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the health alert for an unreachable Kubernetes node that has pods of AION. The alert names the services that
 * are down: those whose pods have the label {@code aion.io/claim}. A standby pod lacks that label.
 */
class LostNodesTest {

    private static final Pod STANDBY = pod(Map.of(
            "app.kubernetes.io/part-of", "aion",
            "app.kubernetes.io/name", "aion-statuskanban"));

    @Test
    void alertNamesTheNodeAndEachAffectedServiceOnce() {
        Pod valve = pod(Map.of("aion.io/service", "valve", "aion.io/claim", "aion"));
        Pod sendAnything = pod(Map.of(
                "app.kubernetes.io/part-of", "aion",
                "app.kubernetes.io/name", "aion-sendanything",
                "aion.io/claim", "aion"));

        DeviceTrouble alert = LostNodes.alert("edge-2", List.of(STANDBY, sendAnything, valve, valve))
                .orElseThrow();

        assertThat(alert.code()).isEqualTo("down");
        assertThat(alert.subject()).isEqualTo("node edge-2");
        assertThat(alert.reason()).endsWith(": valve, aion-sendanything");
        assertThat(alert.figures()).containsEntry("affected", 2.0);
        assertThat(alert.cure()).contains("kubectl taint node edge-2 ");
    }

    @Test
    void reportsTheNodeOfAStandby() {
        assertThat(LostNodes.alert("edge-2", List.of(STANDBY)).orElseThrow().figures())
                .isEmpty();
    }

    @Test
    void ignoresANodeWithoutPodsOfAion() {
        assertThat(LostNodes.alert("edge-2", List.of(pod(Map.of("app.kubernetes.io/name", "shop")))))
                .isEmpty();
    }

    private static Pod pod(Map<String, String> labels) {
        return new PodBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .build();
    }
}
