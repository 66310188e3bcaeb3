package io.aion.broker.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MovableReadersTest {

    private static final String READER = "readyMade: {modbus: {host: plc, read: {bar: 40001 INT}}}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                READER,
                "readyMade: {modbus: {host: plc, read: {write: 40001 INT}, units: [{unit: 1}, {unit: 2}]}}",
                "readyMade: {opcua: {url: 'opc.tcp://plc:4840', read: {state: i=2259}}}"
            })
    void aReaderStartsBesideTheActiveServiceBroker(String keys) {
        PodTemplateSpec pod = pod(keys, true);
        assertThat(isMovable(pod)).isTrue();
        assertThat(neighbors(pod)).isEqualTo(Map.of("aion.io/acts", "yes"));
        // With this label, it would hold the other pods on its node, or draw them away from a node that is not fenced.
        assertThat(pod.getMetadata().getLabels()).doesNotContainKey("aion.io/claim");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "readyMade: {modbus: {host: plc, read: {bar: 40001 INT}, write: {speed: 40005 INT}}}",
                "readyMade: {modbus: {host: plc, read: {bar: 40001 INT}, units: [{unit: 1}, {unit: 2, write: {speed: 40005 INT}}]}}",
                "readyMade: {modbus: {serial: /dev/ttyUSB0, read: {bar: 40001 INT}}}",
                "readyMade: {webhook: {url: 'http://plc/set'}}",
                READER + ", command: [./own]",
                READER + ", privileged: yes",
                READER + ", volumeMountPathList: ['/mnt:/mnt']",
                "always: yes"
            })
    void anythingElseWaitsForFencing(String keys) {
        PodTemplateSpec pod = pod(keys, true);
        assertThat(isMovable(pod)).isFalse();
        assertThat(neighbors(pod)).isEqualTo(Map.of("aion.io/claim", "aion"));
    }

    @Test
    void nothingMovesFromItsTargetNodeOrWithoutTheComponent() {
        assertThat(isMovable(pod(READER + ", targetNode: edge-2", true))).isFalse();
        assertThat(isMovable(pod(READER, false))).isFalse();
    }

    @Test
    void onlyPodsOfTheComponentMountTheOptionalCa() {
        assertThat(pod("always: yes", true).getSpec().getVolumes())
                .filteredOn(volume -> volume.getName().equals("aion-ca"))
                .singleElement()
                .matches(volume -> volume.getSecret().getOptional());
        assertThat(pod(READER, true).getSpec().getContainers().getFirst().getVolumeMounts())
                .anyMatch(mount -> mount.getMountPath().equals("/etc/aion-ca"));
        assertThat(pod(READER, false).toString()).doesNotContain("aion-ca");
    }

    private static PodTemplateSpec pod(String keys, boolean movesReaders) {
        PodSettings settings = new PodSettings(
                "prj", "edge-1", "", "aion", movesReaders, false, "plant", "", "", "", 10, 300, Map.of());
        return Compiled.launch(Compiled.file("press", keys), 1, settings).template();
    }

    private static boolean isMovable(PodTemplateSpec pod) {
        return MovableReaders.includes(
                new PodBuilder().withMetadata(pod.getMetadata()).build());
    }

    private static Map<String, String> neighbors(PodTemplateSpec pod) {
        return pod.getSpec()
                .getAffinity()
                .getPodAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution()
                .getFirst()
                .getLabelSelector()
                .getMatchLabels();
    }
}
