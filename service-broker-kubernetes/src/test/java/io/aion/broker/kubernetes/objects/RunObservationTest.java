package io.aion.broker.kubernetes.objects;

import static io.aion.broker.kubernetes.objects.Told.CAMERA;
import static io.aion.broker.kubernetes.objects.Told.MADE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Run;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests how Deployments, Jobs and pods are translated into runs. A run is one execution of a microservice instance: a
 * Job, or one life of a Deployment's container. It is alive until it exits, and up while its container runs.
 *
 * <p>{@code Told} builds objects as the API server returns them: {@code job(uid, runNumber, servicesYmlKeys)},
 * {@code pod(uid, ownerKind, ownerUid, createdAt, containers)}, {@code running(restarts)}, and {@code terminated} or
 * {@code crashLoop(restarts, exitCode, output)}. Each container starts at 10:00:05, and exits at 10:00:09 if it does.
 */
class RunObservationTest {

    private static final Deployment ALWAYS_ON = Told.deployment("d", "always: yes");

    @Test
    void deploymentCountsAsARunBeforeItHasAPod() {
        Run run = alwaysOnRun();
        assertThat(run.id()).isEqualTo(CAMERA);
        assertThat(run.isAlive()).isTrue();
        assertThat(run.isUp()).isFalse();
        assertThat(run.startingReason()).contains("its pod is being created");
        // KEPT_POD is the kind of a Deployment's run, and POD that of a Job.
        assertThat(run.kind()).isEqualTo(Run.Kind.KEPT_POD);
        assertThat(run.queue()).isEqualTo("before.camera.001");
        assertThat(run.fingerprint()).isEqualTo(Compiled.launch("always: yes").fingerprint());
    }

    @Test
    void runIsUpWhenItsContainerIsRunning() {
        Run run = alwaysOnRun(Told.running(0));
        assertThat(run.isUp()).isTrue();
        assertThat(run.startedAt()).isEqualTo(Instant.parse("2026-01-01T10:00:05Z"));
        assertThat(alwaysOnRun(Told.waiting("ContainerCreating", "")).startingReason())
                .contains("its container is being created");
        assertThat(alwaysOnRun(Told.waiting("ErrImagePull", "no such image")).startingReason())
                .contains("its container is waiting: ErrImagePull, no such image");
    }

    @Test
    void eachContainerRestartIsANewRun() {
        Run first = alwaysOnRun(Told.running(0));
        Run crashed = alwaysOnRun(Told.crashLoop(0, 3, "one\ntwo\nthree\nfour\n"));
        assertThat(crashed.isAlive()).isFalse();
        assertThat(crashed.runId()).isEqualTo(first.runId());
        assertThat(crashed.startedAt()).as("the crashed container's start").isEqualTo(first.startedAt());
        Exit exit = crashed.exit().orElseThrow();
        assertThat(exit.code()).isEqualTo(OptionalInt.of(3));
        // Only the last three lines are kept.
        assertThat(exit.lastLines()).isEqualTo("two | three | four");
        assertThat(exit.endedAt()).isEqualTo(Instant.parse("2026-01-01T10:00:09Z"));
        assertThat(alwaysOnRun(Told.running(1)).runId()).isNotEqualTo(first.runId());
    }

    @Test
    void thePreviousRunIsTheNewestContainerThatHasEnded() {
        Pod done = Told.pod("a", "Job", "j", MADE, Told.terminated(0, 1, ""));
        Pod runs = Told.pod("b", "Job", "k", "2026-01-01T11:00:00Z", Told.running(0));
        Pod crashes = Told.pod("c", "ReplicaSet", "rs", "2026-01-01T12:00:00Z", Told.crashLoop(1, 3, ""));
        assertThat(EndedRun.newest(List.of(runs), CAMERA)).isEmpty();
        // The boolean says whether the pod restarts the container.
        assertThat(EndedRun.newest(List.of(done, runs), CAMERA)).hasValue(new EndedRun(done, false));
        assertThat(EndedRun.newest(List.of(done, crashes), CAMERA)).hasValue(new EndedRun(crashes, true));
    }

    @Test
    void outOfMemoryKillIsReportedInTheExit() {
        // Told gives exit code 137 the reason OOMKilled.
        assertThat(alwaysOnRun(Told.terminated(0, 137, "")).exit().orElseThrow().lastLines())
                .contains("more memory than its limit");
    }

    @Test
    void terminatingPodNoLongerRepresentsTheRun() {
        Pod terminating = new PodBuilder(Told.pod("old", "ReplicaSet", "rs", MADE, Told.running(0)))
                .editMetadata()
                .withDeletionTimestamp("2026-01-01T10:10:00Z")
                .endMetadata()
                .build();
        assertThat(singleRun(List.of(ALWAYS_ON), List.of(), List.of(terminating))
                        .startingReason())
                .contains("its pod is being created");
        // A run's ID is the pod's UID and the restart count.
        Pod next = Told.pod("new", "ReplicaSet", "rs", "2026-01-01T10:09:00Z", Told.running(0));
        assertThat(singleRun(List.of(ALWAYS_ON), List.of(), List.of(next, terminating))
                        .runId())
                .isEqualTo("new/0");
    }

    @Test
    void deletedDeploymentIsStoppingUntilItIsGone() {
        Deployment terminating = new DeploymentBuilder(ALWAYS_ON)
                .editMetadata()
                .withDeletionTimestamp("2026-01-01T10:10:00Z")
                .endMetadata()
                .build();
        Run run = singleRun(
                List.of(terminating),
                List.of(),
                List.of(Told.pod("p", "ReplicaSet", "rs", MADE, Told.terminated(0, 143, ""))));
        assertThat(run.isStopping()).isTrue();
        assertThat(run.isAlive()).isTrue();
    }

    @Test
    void reportsWhyAPodIsNotCreatedOrScheduled() {
        Deployment refused = new DeploymentBuilder(ALWAYS_ON)
                .withNewStatus()
                .addNewCondition()
                .withType("ReplicaFailure")
                .withStatus("True")
                .withMessage("exceeded quota")
                .endCondition()
                .endStatus()
                .build();
        assertThat(singleRun(List.of(refused), List.of(), List.of()).startingReason())
                .contains("Kubernetes creates no pod for it: exceeded quota");
        Pod unscheduled = new PodBuilder(Told.pod("p", "ReplicaSet", "rs", MADE))
                .editStatus()
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withMessage("0/2 nodes are available")
                .endCondition()
                .endStatus()
                .build();
        assertThat(singleRun(List.of(ALWAYS_ON), List.of(), List.of(unscheduled))
                        .startingReason())
                .contains("no node accepts it: 0/2 nodes are available");
    }

    @Test
    void aJobIsOneRun() {
        Job job = Told.job("j1", 1, "scale: 1");
        Run run = singleRun(List.of(), List.of(job), List.of(Told.pod("p", "Job", "j1", MADE, Told.running(0))));
        assertThat(run.runId()).isEqualTo("j1");
        assertThat(run.isUp()).isTrue();
        // Told.job records 3 messages as waiting when the Job was created.
        assertThat(run.waitingAtStart()).isEqualTo(OptionalInt.of(3));
        assertThat(run.kind()).isEqualTo(Run.Kind.POD);
        Run ended = singleRun(
                List.of(), List.of(job), List.of(Told.pod("p", "Job", "j1", MADE, Told.terminated(0, 0, ""))));
        assertThat(ended.exit().orElseThrow().isSuccess())
                .as("the pod's exit counts before the Job's status shows it")
                .isTrue();
    }

    @Test
    void aJobWithoutItsPodHasEndedWhenKubernetesSaysSo() {
        Job job = Told.job("j1", 1, "scale: 1");
        assertThat(singleRun(List.of(), List.of(job), List.of()).isAlive()).isTrue();
        Exit exit = singleRun(List.of(), List.of(Told.ended(job, "Failed")), List.of())
                .exit()
                .orElseThrow();
        assertThat(exit.code()).isEmpty();
        assertThat(exit.lastLines()).contains("DeadlineExceeded", "its pod is gone");
    }

    @Test
    void activeRunIsPreferredAndOtherwiseTheLatest() {
        Job first = Told.ended(Told.job("j1", 1, "scale: 1"), "Complete");
        Job second = Told.ended(Told.job("j2", 2, "scale: 1"), "Failed");
        assertThat(singleRun(List.of(), List.of(second, first), List.of()).runId())
                .isEqualTo("j2");
        assertThat(singleRun(List.of(), List.of(Told.job("j0", 0, "scale: 1"), second, first), List.of())
                        .runId())
                .isEqualTo("j0");
        // A Deployment is preferred to an active Job.
        assertThat(singleRun(List.of(ALWAYS_ON), List.of(Told.job("j3", 3, "scale: 1")), List.of())
                        .kind())
                .isEqualTo(Run.Kind.KEPT_POD);
    }

    @Test
    void runNumbersIncreaseAndOldJobsAreSelectedForDeletion() {
        InstanceNumber key = CAMERA.withoutCopy();
        assertThat(Jobs.nextRunNumber(List.of(), key)).isEqualTo(1);
        Job one = Told.ended(Told.job("j1", 1, "scale: 1"), "Complete");
        Job two = Told.ended(Told.job("j2", 2, "scale: 1"), "Complete");
        Job three = Told.ended(Told.job("j3", 3, "scale: 1"), "Complete");
        Job active = Told.job("j4", 4, "scale: 1");
        List<Job> all = List.of(two, active, one, three);
        assertThat(Jobs.nextRunNumber(all, key)).isEqualTo(5);
        assertThat(Jobs.finishedExceptNewest(all, key, 2)).containsExactly(one);
        assertThat(Jobs.finishedExceptNewest(all, key, 0)).containsExactly(three, two, one);
        assertThat(Jobs.finished(all, CAMERA)).containsExactlyInAnyOrder(one, two, three);
        Job last = new JobBuilder(active)
                .editMetadata()
                .withName("camera-001-" + ObjectNames.MAX_RUN_NUMBER)
                .endMetadata()
                .build();
        assertThat(Jobs.nextRunNumber(List.of(last), key))
                .as("the numbers wrap around")
                .isEqualTo(1);
        assertThat(Jobs.nextRunNumber(all, new InstanceNumber("camera", 2))).isEqualTo(1);
    }

    @Test
    void settingTheClockBackDoesNotReorderRuns() {
        Job before = Told.ended(Told.job("j7", 7, "scale: 1"), "Complete");
        Job after = new JobBuilder(Told.ended(Told.job("j8", 8, "scale: 1"), "Complete"))
                .editMetadata()
                .withCreationTimestamp("2025-01-01T00:00:00Z")
                .endMetadata()
                .build();
        List<Job> all = List.of(after, before);
        assertThat(Jobs.nextRunNumber(all, CAMERA.withoutCopy())).isEqualTo(9);
        assertThat(Jobs.finishedExceptNewest(all, CAMERA.withoutCopy(), 1)).containsExactly(before);
        assertThat(singleRun(List.of(), all, List.of()).runId()).isEqualTo("j8");
        assertThat(Jobs.compareRunNumbers(ObjectNames.MAX_RUN_NUMBER, 1))
                .as("1 follows the highest number")
                .isNegative();
    }

    @Test
    void secretsAreMaskedInTheLastLines() {
        Run run = alwaysOnRun(Told.crashLoop(0, 1, "no way in with hidden-password at amqp://me:pw@host"));
        assertThat(run.exit().orElseThrow().lastLines()).isEqualTo("no way in with *** at amqp://***@host");
        // The output is longer than the 500 characters that are kept, so the secret must be masked first.
        Run shortened = alwaysOnRun(Told.crashLoop(0, 1, "hidden-password" + "!".repeat(490)));
        assertThat(shortened.exit().orElseThrow().lastLines()).startsWith("***!");
    }

    private static Run alwaysOnRun(ContainerStatus... containers) {
        List<Pod> pods = containers.length == 0
                ? List.of()
                : List.of(Told.pod("p", "ReplicaSet", "rs", MADE, Arrays.copyOf(containers, containers.length)));
        return singleRun(List.of(ALWAYS_ON), List.of(), pods);
    }

    private static Run singleRun(List<Deployment> deployments, List<Job> jobs, List<Pod> pods) {
        List<ObservedRun> seen = RunObservation.of(deployments, jobs, pods);
        assertThat(seen).hasSize(1);
        return RunMasker.mask(seen.getFirst().run(), List.of("hidden-password"));
    }
}
