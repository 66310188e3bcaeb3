package io.aion.broker.kubernetes.objects;

import static io.aion.broker.kubernetes.objects.Told.CAMERA;
import static io.aion.broker.kubernetes.objects.Told.MADE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.Run;
import io.aion.spring.leadership.ClockReading;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how requests to Kubernetes are merged into the observed state before their effect is visible.
 *
 * <p>A run is one execution of a microservice instance: a Job, or one life of a Deployment's container, with an ID such
 * as "p/0" (pod UID and restart count). Strings such as "scale: 1" (a Job) and "always: yes" (a Deployment) are keys of
 * services.yml. {@code Told} builds objects as the API server returns them, with the UID first.
 */
class PendingRequestOverlayTest {

    private static final ClockReading NOW = new ClockReading(0, Instant.parse("2026-01-01T12:00:00Z"));
    /** How long an accepted request may stay invisible. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void pendingStartCountsAsARunBeforeItIsObserved() {
        PendingRequest request = start("scale: 1", "");
        Run run = singleRun(overlay(List.of(), request));
        assertThat(run.isAlive()).isTrue();
        assertThat(run.isUp()).isFalse();
        assertThat(run.waitingAtStart()).isEqualTo(OptionalInt.of(2));
        assertThat(singleRun(overlay(List.of(), request.withError("Kubernetes can't be reached", Optional.empty())))
                        .startingReason())
                .contains("Kubernetes can't be reached");
    }

    @Test
    void acceptedStartCompletesWhenItsRunIsObserved() {
        PendingRequest accepted = start("scale: 1", "").asAccepted("j1", NOW);
        List<ObservedRun> seen = RunObservation.of(List.of(), List.of(Told.job("j1", 1, "scale: 1")), List.of());
        PendingRequestOverlay overlay = overlay(seen, accepted);
        assertThat(overlay.completedRequests()).containsExactly(accepted);
        assertThat(singleRun(overlay).runId()).isEqualTo("j1");
        List<ObservedRun> before =
                RunObservation.of(List.of(), List.of(Told.ended(Told.job("j0", 0, "scale: 1"), "Complete")), List.of());
        assertThat(singleRun(overlay(before, accepted)).isAlive())
                .as("an earlier, finished Job is not mistaken for the new run")
                .isTrue();
    }

    @Test
    void acceptedStartThatIsNeverObservedExpires() {
        PendingRequest accepted = start("scale: 1", "").asAccepted("j1", NOW);
        assertThat(PendingRequestOverlay.of(List.of(), List.of(accepted), later(30), TIMEOUT)
                        .completedRequests())
                .isEmpty();
        PendingRequestOverlay late = PendingRequestOverlay.of(List.of(), List.of(accepted), later(31), TIMEOUT);
        assertThat(late.completedRequests()).containsExactly(accepted);
        assertThat(late.runs()).isEmpty();
        assertThat(PendingRequestOverlay.of(List.of(), List.of(start("scale: 1", "")), later(999), TIMEOUT)
                        .completedRequests())
                .as("a request that Kubernetes has not accepted never expires")
                .isEmpty();
    }

    @Test
    void restartOfACrashedAlwaysOnPodIsLeftToKubernetes() {
        // The arguments of crashLoop: restart count, exit code, output. running takes the restart count.
        ObservedRun crashed = seen("always: yes", Told.crashLoop(0, 1, "no camera"));
        PendingRequest again = start("always: yes", crashed.run().runId()).asAccepted("d", NOW);
        PendingRequestOverlay overlay = overlay(List.of(crashed), again);
        assertThat(singleRun(overlay).isAlive()).isTrue();
        assertThat(singleRun(overlay).startingReason().orElseThrow())
                .contains("is restarting it", "exited 1", "no camera");
        assertThat(overlay.completedRequests()).isEmpty();
        assertThat(PendingRequestOverlay.of(List.of(crashed), List.of(again), later(200), TIMEOUT)
                        .completedRequests())
                .as("no expiry, because the restart backoff can take minutes")
                .isEmpty();
        PendingRequestOverlay next = overlay(List.of(seen("always: yes", Told.running(1))), again);
        assertThat(next.completedRequests()).containsExactly(again);
        assertThat(singleRun(next).isUp()).isTrue();
        PendingRequestOverlay crashedAgain =
                overlay(List.of(seen("always: yes", Told.crashLoop(1, 1, "no camera"))), again);
        assertThat(singleRun(crashedAgain).isAlive())
                .as("the restarted container has crashed too")
                .isFalse();
    }

    @Test
    void changeCompletesWhenItsFingerprintIsObserved() {
        PendingRequest change = PendingRequest.of(
                PendingRequest.RequestKind.CHANGE,
                CAMERA,
                1,
                "p/0",
                Compiled.launch("always: yes, tag: '2'"),
                OptionalInt.empty(),
                NOW);
        ObservedRun old = seen("always: yes", Told.running(0));
        assertThat(singleRun(overlay(List.of(old), change)).fingerprint())
                .as("the new fingerprint shows at once, so that the change is not requested twice")
                .isEqualTo(Compiled.launch("always: yes, tag: '2'").fingerprint());
        assertThat(overlay(List.of(old), change).completedRequests()).isEmpty();
        PendingRequest accepted = change.asAccepted("d", NOW);
        assertThat(overlay(List.of(seen("always: yes, tag: '2'", Told.running(0))), accepted)
                        .completedRequests())
                .containsExactly(accepted);
    }

    @Test
    void stopCompletesWhenTheObjectIsTerminatingOrGone() {
        ObservedRun seen = seen("always: yes", Told.running(0));
        // The arguments: instance, request number, run ID, UID of the object to delete, time.
        PendingRequest stop = PendingRequest.stop(CAMERA, 1, "p/0", "d", NOW);
        assertThat(singleRun(overlay(List.of(seen), stop)).isStopping()).isTrue();
        Deployment terminating = new DeploymentBuilder(Told.deployment("d", "always: yes"))
                .editMetadata()
                .withDeletionTimestamp(MADE)
                .endMetadata()
                .build();
        assertThat(overlay(RunObservation.of(List.of(terminating), List.of(), List.of()), stop)
                        .completedRequests())
                .containsExactly(stop);
        assertThat(overlay(List.of(), stop).completedRequests()).containsExactly(stop);
        assertThat(overlay(
                                RunObservation.of(
                                        List.of(Told.deployment("another", "always: yes")), List.of(), List.of()),
                                stop)
                        .completedRequests())
                .as("a Deployment with the same name but another UID has replaced it")
                .containsExactly(stop);
    }

    @Test
    void runStoppedBeforeItIsObservedCountsAsStopping() {
        PendingRequest stop = start("scale: 1", "").asAccepted("j1", NOW).toStop(2, NOW);
        assertThat(singleRun(overlay(List.of(), stop)).isStopping()).isTrue();
        List<ObservedRun> seen = RunObservation.of(List.of(), List.of(Told.job("j1", 1, "scale: 1")), List.of());
        assertThat(singleRun(overlay(seen, stop)).runId()).isEqualTo("j1");
        assertThat(singleRun(overlay(seen, stop)).isStopping()).isTrue();
        assertThat(PendingRequestOverlay.of(List.of(), List.of(stop), later(31), TIMEOUT)
                        .completedRequests())
                .containsExactly(stop);
    }

    @Test
    void finishedRunWithAPendingDeletionCountsAsStopping() {
        List<ObservedRun> seen =
                RunObservation.of(List.of(), List.of(Told.ended(Told.job("j1", 1, "scale: 1"), "Complete")), List.of());
        Run run = singleRun(overlay(seen, PendingRequest.stop(CAMERA, 1, "j1", "j1", NOW)));
        assertThat(run.isAlive()).isTrue();
        assertThat(run.isStopping()).isTrue();
    }

    @Test
    void changedServicesAreAppliedAndUnusedOnesAreDeleted() {
        Service wanted =
                Compiled.launch("ports: [{port: 80}]").kubernetesService().orElseThrow();
        Service other =
                Compiled.launch("ports: [{port: 81}]").kubernetesService().orElseThrow();
        // The arguments: the desired Kubernetes Services, the existing ones, and the running instances.
        assertThat(KubernetesServicePlan.plan(List.of(wanted), List.of(), Set.of())
                        .toApply())
                .containsExactly(wanted);
        assertThat(KubernetesServicePlan.plan(List.of(wanted), List.of(wanted), Set.of())
                        .isEmpty())
                .isTrue();
        assertThat(KubernetesServicePlan.plan(List.of(wanted), List.of(other), Set.of())
                        .toApply())
                .containsExactly(wanted);
        assertThat(KubernetesServicePlan.plan(List.of(), List.of(wanted), Set.of())
                        .toDelete())
                .containsExactly(wanted);
        assertThat(KubernetesServicePlan.plan(List.of(), List.of(wanted), Set.of(CAMERA.withoutCopy()))
                        .isEmpty())
                .as("kept while its instance is still running")
                .isTrue();
    }

    /** Returns a later reading. The wall clock has been set back by an hour in the meantime. */
    private static ClockReading later(int seconds) {
        return new ClockReading(
                Duration.ofSeconds(seconds).toNanos(), NOW.wallTime().minusSeconds(3600 - seconds));
    }

    /** Returns a request to start a run after the one with the ID {@code ended}, while 2 messages are waiting. */
    private static PendingRequest start(String keys, String ended) {
        return PendingRequest.of(
                PendingRequest.RequestKind.START, CAMERA, 1, ended, Compiled.launch(keys), OptionalInt.of(2), NOW);
    }

    /** Returns the observed run of the Deployment "d", whose pod "p" has this container. */
    private static ObservedRun seen(String keys, io.fabric8.kubernetes.api.model.ContainerStatus container) {
        return RunObservation.of(
                        List.of(Told.deployment("d", keys)),
                        List.of(),
                        List.of(Told.pod("p", "ReplicaSet", "rs", MADE, container)))
                .getFirst();
    }

    private static PendingRequestOverlay overlay(List<ObservedRun> seen, PendingRequest request) {
        return PendingRequestOverlay.of(seen, List.of(request), NOW, TIMEOUT);
    }

    private static Run singleRun(PendingRequestOverlay overlay) {
        assertThat(overlay.runs()).hasSize(1);
        return overlay.runs().getFirst();
    }
}
