package io.aion.broker.kubernetes.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Rolls a Deployment back to its previous ReplicaSet if the new pods do not become ready in time. The failed definition
 * is recorded in an annotation and is not retried automatically.
 */
public final class DeploymentRollback {

    private static final String TEMPLATE_HASH_LABEL = "pod-template-hash";
    private static final String REVISION_ANNOTATION = "deployment.kubernetes.io/revision";

    private DeploymentRollback() {}

    /** Returns whether the Deployment has exceeded its progress deadline and has not been rolled back yet. */
    public static boolean isDue(Deployment deployment) {
        return !deployment.isMarkedForDeletion()
                && !annotations(deployment).containsKey(Labels.ROLLED_BACK)
                && deployment.getStatus() != null
                && Objects.equals(
                        deployment.getStatus().getObservedGeneration(),
                        deployment.getMetadata().getGeneration())
                && deployment.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Progressing")
                                && condition.getStatus().equals("False")
                                && "ProgressDeadlineExceeded".equals(condition.getReason()));
    }

    /**
     * Returns the Deployment with its previous pod template, or empty if there is none. The template comes from the
     * newest ReplicaSet whose fingerprint (the hash of its definition) differs from the failed one.
     *
     * @param reason the reason why the new pods did not become ready
     */
    public static Optional<Deployment> toPrevious(
            Deployment deployment, Collection<ReplicaSet> replicaSets, String reason) {
        String failedFingerprint = annotations(deployment).getOrDefault(Labels.FINGERPRINT, "");
        return replicaSets.stream()
                .filter(replicaSet -> replicaSet.hasOwnerReferenceFor(deployment))
                .filter(replicaSet -> !annotations(replicaSet)
                        .getOrDefault(Labels.FINGERPRINT, failedFingerprint)
                        .equals(failedFingerprint))
                .max(Comparator.comparingLong(DeploymentRollback::revision))
                .map(previous -> withTemplateOf(deployment, previous, failedFingerprint, reason));
    }

    private static Deployment withTemplateOf(
            Deployment deployment, ReplicaSet previous, String failedFingerprint, String reason) {
        Map<String, String> annotations = new HashMap<>();
        annotations.put(Labels.FINGERPRINT, annotations(previous).getOrDefault(Labels.FINGERPRINT, ""));
        annotations.put(Labels.ROLLED_BACK, failedFingerprint);
        annotations.put(Labels.ROLLBACK_REASON, reason);
        Optional.ofNullable(annotations(previous).get(Labels.QUEUE))
                .ifPresent(queue -> annotations.put(Labels.QUEUE, queue));
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName(deployment.getMetadata().getName())
                .withNamespace(deployment.getMetadata().getNamespace())
                .withLabels(deployment.getMetadata().getLabels())
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpecLike(deployment.getSpec())
                .withTemplate(new PodTemplateSpecBuilder(previous.getSpec().getTemplate())
                        .editMetadata()
                        .removeFromLabels(TEMPLATE_HASH_LABEL)
                        .endMetadata()
                        .editSpec()
                        // The old host aliases may be outdated.
                        .withHostAliases(
                                deployment.getSpec().getTemplate().getSpec().getHostAliases())
                        .endSpec()
                        .build())
                .endSpec()
                .build();
    }

    /** Returns a note for the operator if the Deployment was rolled back, or else an empty string. */
    static String note(Map<String, String> annotations) {
        return annotations.containsKey(Labels.ROLLED_BACK)
                ? "runs with its previous definition. AION rolled back the change, because the new pod did not become ready in time: "
                        + annotations.getOrDefault(Labels.ROLLBACK_REASON, "")
                : "";
    }

    private static Map<String, String> annotations(HasMetadata object) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null ? Map.of() : annotations;
    }

    private static long revision(ReplicaSet replicaSet) {
        try {
            return Long.parseLong(annotations(replicaSet).getOrDefault(REVISION_ANNOTATION, "0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
