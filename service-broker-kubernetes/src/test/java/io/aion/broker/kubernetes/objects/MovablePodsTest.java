package io.aion.broker.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which pods may move from a silent node without waiting for fencing, the confirmation that the node is off.
 * These are readers, which only read a machine, and notifiers, which only send alerts. A notifier gets a guard that
 * stops it when its pod is deleted.
 *
 * <p>The strings are fragments of services.yml, in which {@code readyMade} selects a built-in connector. "The
 * component" is the optional cluster setup that enables moving, {@code movesReaders}.
 */
class MovablePodsTest {

    private static final String READER = "readyMade: {modbus: {host: plc, read: {bar: 40001 INT}}}";
    private static final String MAIL =
            "readyMade: {mail: {host: smtp, from: a@example.com, to: [b@example.com], subject: Hot}}";
    private static final String HOOK = "  out: {readyMade: {webhook: {url: 'http://pager/'}}}\n";
    private static final String ALARM = "  hot: {readyMade: {alarm: {when: bar > 1}}, nextService: {raised: [{name: ";
    private static final String COMPUTE =
            "  text: {readyMade: {compute: {set: {n: 1}}}, nextService: {default: [{name: out}]}}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                // The second only reads a value that happens to be called "write".
                READER,
                "readyMade: {modbus: {host: plc, read: {write: 40001 INT}, units: [{unit: 1}, {unit: 2}]}}",
                "readyMade: {opcua: {url: 'opc.tcp://plc:4840', read: {state: i=2259}}}"
            })
    void readerIsScheduledOnTheNodeOfTheActiveServiceBroker(String keys) {
        PodTemplateSpec pod = pod(keys, true);
        assertThat(isMovable(pod)).isTrue();
        // This label marks the pod of the active service broker, AION's orchestrator.
        assertThat(affinityLabels(pod)).isEqualTo(Map.of("aion.io/acts", "yes"));
        // Pods with this label must share a node, so a moved reader would pull them off a node that is not fenced.
        assertThat(pod.getMetadata().getLabels()).doesNotContainKey("aion.io/claim");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // Each may write to a machine, runs a user's program, or needs something on its node.
                "readyMade: {modbus: {host: plc, read: {bar: 40001 INT}, write: {speed: 40005 INT}}}",
                "readyMade: {modbus: {host: plc, read: {bar: 40001 INT}, units: [{unit: 1}, {unit: 2, write: {speed: 40005 INT}}]}}",
                "readyMade: {modbus: {serial: /dev/ttyUSB0, read: {bar: 40001 INT}}}",
                "readyMade: {webhook: {url: 'http://plc/set'}}",
                READER + ", command: [./own]",
                READER + ", privileged: yes",
                READER + ", volumeMountPathList: ['/mnt:/mnt']",
                "always: yes"
            })
    void otherMicroservicesWaitForFencing(String keys) {
        PodTemplateSpec pod = pod(keys, true);
        assertThat(isMovable(pod)).isFalse();
        assertThat(affinityLabels(pod)).isEqualTo(Map.of("aion.io/claim", "aion"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // Mail, or a webhook that gets only health alerts ("trouble") or alarms, even through a step.
                "  out: {" + MAIL + "}",
                HOOK + "trouble: {to: out}",
                HOOK + ALARM + "out}]}}",
                HOOK + ALARM + "text}]}}\n" + COMPUTE
            })
    void notifierIsMovableAndHasAPodGuard(String services) {
        PodTemplateSpec pod = firstPod(services);
        assertThat(isMovable(pod)).isTrue();
        assertThat(affinityLabels(pod)).isEqualTo(Map.of("aion.io/acts", "yes"));
        assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("aion-notifier");
        assertThat(pod.getSpec().getContainers().getFirst().getEnv())
                .filteredOn(variable -> variable.getName().equals("AION_MOVABLE_POD"))
                .extracting(variable -> variable.getValueFrom().getFieldRef().getFieldPath())
                .containsExactly("metadata.name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // A webhook that gets other data or listens, and mail with its own image, account or mount.
                HOOK + COMPUTE,
                HOOK + ALARM + "out}]}}\n  press: {" + READER + ", nextService: {default: [{name: out}]}}",
                "  out: {readyMade: {webhook: {listen: 8080}}}\ntrouble: {to: out}",
                "  out: {" + MAIL + ", tag: '1.0'}",
                "  out: {" + MAIL + ", serviceAccount: own}",
                "  out: {" + MAIL + ", volumeMountPathList: ['/mnt:/mnt']}"
            })
    void otherSendersWaitForFencingWithoutAGuard(String services) {
        PodTemplateSpec pod = firstPod(services);
        assertThat(isMovable(pod)).isFalse();
        assertThat(pod.toString()).doesNotContain("AION_MOVABLE_POD", "aion-notifier");
    }

    @Test
    void mailHasNoGuardWithoutTheComponent() {
        assertThat(pod(MAIL, false).toString()).doesNotContain("AION_MOVABLE_POD", "aion-notifier", "aion.io/notifies");
    }

    @Test
    void nothingMovesFromItsTargetNodeOrWithoutTheComponent() {
        assertThat(isMovable(pod(READER + ", targetNode: edge-2", true))).isFalse();
        assertThat(isMovable(pod(READER, false))).isFalse();
    }

    @Test
    void podsMountTheOptionalCaCertificateOnlyWithTheComponent() {
        assertThat(pod("always: yes", true).getSpec().getVolumes())
                .filteredOn(volume -> volume.getName().equals("aion-ca"))
                .singleElement()
                .matches(volume -> volume.getSecret().getOptional());
        assertThat(pod(READER, true).getSpec().getContainers().getFirst().getVolumeMounts())
                .anyMatch(mount -> mount.getMountPath().equals("/etc/aion-ca"));
        assertThat(pod(READER, false).toString()).doesNotContain("aion-ca");
    }

    private static PodTemplateSpec pod(String keys, boolean movesReaders) {
        return pod(Compiled.file("press", keys), movesReaders);
    }

    /** Returns the pod of the first microservice, {@code out}. */
    private static PodTemplateSpec firstPod(String services) {
        byte[] yaml = ("microservices:\n" + services).getBytes(StandardCharsets.UTF_8);
        return pod(ServicesParser.parse(yaml, "services.yml").file().orElseThrow(), true);
    }

    private static PodTemplateSpec pod(ServicesFile file, boolean movesReaders) {
        PodSettings settings = new PodSettings(
                "prj", "edge-1", "", "aion", movesReaders, false, "plant", "", "", "", 10, 300, Map.of());
        return Compiled.launch(file, 1, settings).template();
    }

    private static boolean isMovable(PodTemplateSpec pod) {
        return MovablePods.includes(
                new PodBuilder().withMetadata(pod.getMetadata()).build());
    }

    /** Returns the labels of the pods with which this pod must share a node. */
    private static Map<String, String> affinityLabels(PodTemplateSpec pod) {
        return pod.getSpec()
                .getAffinity()
                .getPodAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution()
                .getFirst()
                .getLabelSelector()
                .getMatchLabels();
    }
}
