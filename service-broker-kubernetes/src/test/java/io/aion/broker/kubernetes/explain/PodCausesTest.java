package io.aion.broker.kubernetes.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the diagnosis of why the pod of the instance {@code camera-001} is not running. The inputs are objects recorded
 * from a real Kubernetes cluster after a failure was injected.
 */
class PodCausesTest {

    /**
     * The columns, separated by "!": the recording, the expected cause code (empty for none), and part of its message.
     */
    private static final String RECORDINGS = """
            runs !  !
            runs-on-worker !  !
            image-missing ! image-missing ! no image localhost:5000/nothing:1: the registry has no image
            image-never ! image-missing ! no image nothing:2: it is not on the node
            registry-unreachable ! registry-unreachable ! registry of registry.example.com/nothing:1 can't be reached
            image-refused ! image-refused ! denies access to localhost:5001/secret:1: pulling from host localhost:5001 failed with status code [manifests 1]: 401 Unauthorized
            pull-secret-missing ! pull-secret-missing ! no Secret dockerhub
            image-name-invalid ! image-name-invalid ! image name latonaio/Camera:1 is invalid: Failed to apply default image tag
            crash-loop ! crash-loop ! exited with code 3, and was restarted 3 times; last lines: starting | no camera at /dev/video0
            crash-loop-early ! crash-loop ! with code 3, and was restarted 1 time;
            crash-loop-zero ! crash-loop ! with code 0
            command-not-found ! command-not-found ! its image has no program /app/camera
            command-not-executable ! command-not-executable ! /etc/passwd can't be run: permission denied
            no-node-cpu ! no-node-cpu ! it requests 1k of cpu, and node master does not have that much left (master has
            no-node-cpu-without-nodes ! no-node-cpu ! it requests 1k of cpu, and node master does not have that much left; AION can't read nodes for
            no-node-memory ! no-node-memory ! it requests 900Ti of memory, and node master does not have that much left (master has 16Gi in total)
            no-node-gpu ! no-node-gpu ! it requests 1 of nvidia.com/gpu, and node master does not have that much left (master has none in total)
            no-node-target ! no-node-target ! it must run on node edge-9, which does not exist; the nodes are called master, worker
            no-node-target-without-nodes ! no-node-fits ! it must run on edge-9
            no-node-taint ! no-node-taint ! node worker accepts only pods that tolerate its taint dedicated=films
            out-of-memory ! out-of-memory ! its limit of 32Mi allows, and was killed, and was restarted 3 times
            out-of-memory-early ! out-of-memory ! its limit of 32Mi
            out-of-memory-job ! out-of-memory ! its limit of 32Mi
            evicted ! evicted ! node master evicted its pod: Pod ephemeral local storage usage exceeds the total limit of containers 1Mi.
            quota ! quota ! exceeded quota: few, requested: pods=1, used: pods=0, limited: pods=0
            quota-job ! quota ! exceeded quota: few
            admission ! forbidden ! violates PodSecurity "restricted:latest"
            admission-job ! forbidden ! violates PodSecurity
            account-missing ! service-account-missing ! no service account camera
            account-missing-job ! service-account-missing ! no service account camera
            runtime-class-missing ! runtime-class-missing ! no runtime class nvidia
            volume-missing ! volume-missing ! /var/lib/aion/prj/Data is missing or has the wrong type on node master
            claim-missing ! volume-missing ! no PersistentVolumeClaim films
            secret-missing ! secret-missing ! no Secret aion-microservices
            secret-key-missing ! secret-missing ! Secret prj/other has no key camera-key
            secret-volume-missing ! secret-missing ! no Secret certificates
            config-map-missing ! config-map-missing ! no ConfigMap colours
            config-map-volume-missing ! config-map-missing ! no ConfigMap colours
            not-ready ! not-ready ! it runs, but is not ready: Readiness probe failed: 25 times
            not-live ! not-live ! Kubernetes stopped it because its liveness probe failed 5 times
            scaled-to-zero ! scaled-to-zero ! Deployment scaled-to-zero-001 to 0
            suspended ! suspended ! Job suspended-001-1
            failed-job !  !
            node-offline ! node-offline ! its node worker has not responded since 2026-11-22T23:58:03Z: Kubelet stopped posting node status.
            node-offline-without-nodes ! node-offline ! its node worker has not responded; AION can't read nodes for
            node-offline-ending ! node-offline ! its node worker has not responded since
            node-offline-new ! node-offline ! its node worker has not responded since
            """;

    /** Expects at most one cause, because the consequences of a cause must not be reported as further causes. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '!', quoteCharacter = '`', nullValues = "-", textBlock = RECORDINGS)
    void diagnosesEachRecordedFailure(String recorded, String code, String expectedText) throws IOException {
        List<Cause> causes = PodCauses.diagnose(Recorded.facts(recorded));
        assertThat(causes)
                .extracting(cause -> cause.code().apiName())
                .isEqualTo(code == null ? List.of() : List.of(code));
        for (Cause cause : causes) {
            assertThat(cause.problem()).startsWith("camera-001: ").contains(expectedText);
            assertThat(cause.advice()).isNotBlank().doesNotContain("null");
        }
    }

    @Test
    void adviceForAMissingConnectorImageSaysHowToBuildIt() throws IOException {
        PodFacts facts = Recorded.facts("image-missing");
        // The recorded image is a user's. aion-ready-made is the image of AION's built-in connectors.
        assertThat(PodCauses.diagnose(facts).getFirst().advice()).doesNotContain("READY_MADE");
        facts.pods().getFirst().getSpec().getContainers().getFirst().setImage("latonaio/aion-ready-made:latest");
        assertThat(PodCauses.diagnose(facts).getFirst().advice()).contains("Build it with `make images`");
    }

    @ParameterizedTest
    @CsvSource({"out-of-memory, OUT_OF_MEMORY", "crash-loop, CRASH_LOOP"})
    void livenessFailureOfAnEarlierContainerDoesNotHideTheCurrentCause(String recorded, CauseCode code)
            throws IOException {
        PodFacts all = Recorded.facts(recorded);
        Event earlier = new EventBuilder(all.events().getFirst())
                .withReason("Killing")
                .withMessage("Container camera-001 failed liveness probe, will be restarted")
                .withLastTimestamp(all.now().minusSeconds(45 * 60).toString())
                .build();
        PodFacts facts = new PodFacts(
                all.id(),
                all.deployment(),
                all.job(),
                all.pods(),
                List.of(earlier),
                all.nodes(),
                all.refusal(),
                all.now());
        assertThat(PodCauses.diagnose(facts)).extracting(Cause::code).containsExactly(code);
    }

    /** Kubernetes forgets events after an hour. */
    @Test
    void longOfflineNodeIsDetectedWithoutEvents() throws IOException {
        PodFacts all = Recorded.facts("node-offline-without-nodes");
        PodFacts facts = new PodFacts(
                all.id(), all.deployment(), all.job(), all.pods(), List.of(), all.nodes(), all.refusal(), all.now());
        assertThat(PodCauses.diagnose(facts)).extracting(Cause::code).containsExactly(CauseCode.NODE_OFFLINE);
    }

    @Test
    void missingPermissionToReadNodesIsMentionedOnlyWhereRelevant() throws IOException {
        assertThat(withoutNodes("no-node-target").problem()).contains("it must run on edge-9", "can't read nodes");
        // WITH=nodes is the build option that grants the permission.
        assertThat(withoutNodes("no-node-target").advice()).contains("WITH=nodes");
        assertThat(withoutNodes("image-missing").problem()).doesNotContain("nodes");
        assertThat(withoutNodes("claim-missing").problem()).doesNotContain("nodes");
    }

    /** Returns the first cause for the recording when AION may not read the cluster's nodes. */
    private static Cause withoutNodes(String recorded) throws IOException {
        PodFacts all = Recorded.facts(recorded);
        return PodCauses.diagnose(new PodFacts(
                        all.id(),
                        all.deployment(),
                        all.job(),
                        all.pods(),
                        all.events(),
                        Optional.empty(),
                        all.refusal(),
                        all.now()))
                .getFirst();
    }
}
