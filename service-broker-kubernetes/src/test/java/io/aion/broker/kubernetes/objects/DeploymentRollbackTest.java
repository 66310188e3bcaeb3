package io.aion.broker.kubernetes.objects;

import static io.aion.broker.kubernetes.objects.Told.MADE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.Run;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the rollback of a Deployment whose changed pods do not become ready.
 *
 * <p>Strings such as {@code "always: yes, tag: '1'"} are a microservice's keys in services.yml. {@code Compiled} turns
 * them into a pod definition, whose fingerprint is its hash. {@code Told} builds objects as the API server returns
 * them, with the UID first, and MADE is a creation time.
 */
class DeploymentRollbackTest {

    private static final String BEFORE = "always: yes, tag: '1'";
    private static final String CHANGED = "always: yes, tag: '2'";
    private static final List<Pod> PODS =
            List.of(Told.pod("p", "ReplicaSet", "rs", MADE, Told.waiting("ErrImagePull", "no such image")));

    @Test
    void rollbackIsDueWhenTheCurrentGenerationExceedsItsProgressDeadline() {
        assertThat(DeploymentRollback.isDue(Told.deployment("d", CHANGED))).isFalse();
        assertThat(DeploymentRollback.isDue(stuck(7, "True"))).isFalse();
        assertThat(DeploymentRollback.isDue(stuck(6, "False")))
                .as("the status describes an earlier generation")
                .isFalse();
        assertThat(DeploymentRollback.isDue(stuck(7, "False"))).isTrue();
    }

    @Test
    void rollbackRestoresThePreviousPodsAndDoesNotRetryTheChange() {
        Deployment stuck = stuck(7, "False");
        // Revision 2, with tag 1, is the newest earlier revision of the Deployment "d".
        Deployment rolledBack = DeploymentRollback.toPrevious(
                        stuck,
                        List.of(
                                replicaSet("d", 1, "always: yes, tag: '0'"),
                                replicaSet("d", 2, BEFORE),
                                replicaSet("other", 9, "always: yes, tag: '9'"),
                                replicaSet("d", 3, CHANGED)),
                        RunObservation.describeFailure(stuck, PODS, id -> List.of()))
                .orElseThrow();
        assertThat(rolledBack
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getImage())
                .isEqualTo("latonaio/camera:1");
        assertThat(rolledBack.getSpec().getTemplate().getMetadata().getLabels()).doesNotContainKey("pod-template-hash");
        Run run = RunObservation.of(List.of(asObserved(rolledBack)), List.of(), List.of())
                .getFirst()
                .run();
        assertThat(run.fingerprint())
                .as("keeps the changed fingerprint, so that the change is not applied again")
                .isEqualTo(Compiled.launch(CHANGED).fingerprint());
        assertThat(run.note()).contains("runs with its previous definition", "ErrImagePull, no such image");
        assertThat(DeploymentRollback.isDue(asObserved(rolledBack))).isFalse();
    }

    @Test
    void rollbackMasksSecretsInItsReasonAndKeepsTheCurrentHostAliases() {
        Deployment stuck = new DeploymentBuilder(stuck(7, "False"))
                .editSpec()
                .editTemplate()
                .editSpec()
                .withHostAliases(new HostAlias(List.of("rabbitmq"), "10.96.0.99"))
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
        List<Pod> pods =
                List.of(Told.pod("p", "ReplicaSet", "rs", MADE, Told.crashLoop(0, 1, "no way in with tiger-42")));
        Deployment rolledBack = DeploymentRollback.toPrevious(
                        stuck,
                        List.of(replicaSet("d", 1, BEFORE)),
                        RunObservation.describeFailure(stuck, pods, id -> List.of("tiger-42")))
                .orElseThrow();
        assertThat(rolledBack.getMetadata().getAnnotations().get(Labels.ROLLBACK_REASON))
                .contains("no way in with ***");
        assertThat(rolledBack.getSpec().getTemplate().getSpec().getHostAliases())
                .containsExactly(new HostAlias(List.of("rabbitmq"), "10.96.0.99"));
    }

    @Test
    void noRollbackWithoutAPreviousRevision() {
        assertThat(DeploymentRollback.toPrevious(stuck(7, "False"), List.of(replicaSet("d", 1, CHANGED)), ""))
                .isEmpty();
    }

    /** Returns the changed Deployment at generation 7, with this observed generation and Progressing status. */
    private static Deployment stuck(long observed, String progressing) {
        return new DeploymentBuilder(Told.deployment("d", CHANGED))
                .editMetadata()
                .withGeneration(7L)
                .endMetadata()
                .withNewStatus()
                .withObservedGeneration(observed)
                .addNewCondition()
                .withType("Progressing")
                .withStatus(progressing)
                .withReason("ProgressDeadlineExceeded")
                .endCondition()
                .endStatus()
                .build();
    }

    /** Adds the metadata and status that the API server would report after the rollback. */
    private static Deployment asObserved(Deployment applied) {
        return new DeploymentBuilder(applied)
                .editMetadata()
                .withUid("d")
                .withCreationTimestamp(MADE)
                .withGeneration(7L)
                .endMetadata()
                .withStatus(stuck(7, "False").getStatus())
                .build();
    }

    private static ReplicaSet replicaSet(String owner, int revision, String keys) {
        Deployment deployment = Told.deployment(owner, keys);
        return new ReplicaSetBuilder()
                .withNewMetadata()
                .withAnnotations(deployment.getMetadata().getAnnotations())
                .addToAnnotations("deployment.kubernetes.io/revision", Integer.toString(revision))
                .addNewOwnerReference()
                .withUid(owner)
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withNewTemplateLike(deployment.getSpec().getTemplate())
                .editMetadata()
                .addToLabels("pod-template-hash", "h" + revision)
                .endMetadata()
                .endTemplate()
                .endSpec()
                .build();
    }
}
