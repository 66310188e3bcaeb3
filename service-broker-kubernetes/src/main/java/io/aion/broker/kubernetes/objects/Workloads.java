package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Builds the Deployments, Jobs and Secret for a {@link PodLaunch}. */
public final class Workloads {

    private static final int MIN_READY_SECONDS = 5;

    private Workloads() {}

    /**
     * Builds the Deployment of an instance that is kept running. With the Recreate strategy, an update starts the new
     * pod only after the old pod is gone.
     */
    public static Deployment deployment(PodLaunch launch, InstanceId id, PodSettings settings) {
        Map<String, String> labels = Labels.of(id);
        return new DeploymentBuilder()
                .withMetadata(metadata(
                        ObjectNames.instance(id.service(), id.number()),
                        settings.namespace(),
                        launch,
                        id,
                        OptionalInt.empty()))
                .withNewSpec()
                .withReplicas(1)
                // One earlier revision is needed for a rollback.
                .withRevisionHistoryLimit(1)
                .withProgressDeadlineSeconds(settings.readyTimeoutSeconds())
                // A pod that exits right after its start must not count as ready.
                .withMinReadySeconds(MIN_READY_SECONDS)
                .withNewSelector()
                .withMatchLabels(labels)
                .endSelector()
                .withNewStrategy()
                .withType("Recreate")
                .endStrategy()
                .withTemplate(new PodTemplateSpecBuilder(withLabels(launch.template(), labels))
                        .editMetadata()
                        // Kubernetes replaces pods only if the template changes. The fingerprint is a hash that covers
                        // the secrets, so a changed secret replaces the pod too.
                        .addToAnnotations(Labels.FINGERPRINT, launch.fingerprint())
                        .endMetadata()
                        .build())
                .endSpec()
                .build();
    }

    /**
     * Builds the Job for one run. Kubernetes never retries the Job: the service broker decides on a retry, based on the
     * instance's queue.
     *
     * @param runNumber the run number, which is part of the name, so that two service brokers can't both create the same run
     * @param waitingAtStart the number of kanban in the instance's queue at the start, if known
     */
    public static Job job(
            PodLaunch launch, InstanceId id, int runNumber, OptionalInt waitingAtStart, String namespace) {
        return new JobBuilder()
                .withMetadata(metadata(
                        ObjectNames.job(id.service(), id.number(), runNumber), namespace, launch, id, waitingAtStart))
                .withNewSpec()
                .withBackoffLimit(0)
                .withTemplate(new PodTemplateSpecBuilder(withLabels(launch.template(), Labels.of(id)))
                        .editSpec()
                        .withRestartPolicy("Never")
                        .endSpec()
                        .build())
                .endSpec()
                .build();
    }

    /** Builds the Secret that all microservices share. */
    public static Secret secret(Map<String, String> data, String namespace) {
        // Don't use stringData: server-side apply never removes keys that were written through it.
        Map<String, String> encoded = new TreeMap<>();
        data.forEach((key, value) ->
                encoded.put(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        return new SecretBuilder()
                .withNewMetadata()
                .withName(ObjectNames.SECRET)
                .withNamespace(namespace)
                .withLabels(Map.of(Labels.MANAGED_BY, Labels.AION))
                .endMetadata()
                .withType("Opaque")
                .withData(encoded)
                .build();
    }

    private static PodTemplateSpec withLabels(PodTemplateSpec template, Map<String, String> labels) {
        return new PodTemplateSpecBuilder(template)
                .editMetadata()
                .addToLabels(labels)
                .endMetadata()
                .build();
    }

    private static ObjectMeta metadata(
            String name, String namespace, PodLaunch launch, InstanceId id, OptionalInt waitingAtStart) {
        Map<String, String> annotations = new LinkedHashMap<>();
        annotations.put(Labels.FINGERPRINT, launch.fingerprint());
        if (!launch.queue().isEmpty()) {
            annotations.put(Labels.QUEUE, launch.queue());
        }
        waitingAtStart.ifPresent(count -> annotations.put(Labels.WAITING_AT_START, Integer.toString(count)));
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(namespace)
                .withLabels(Labels.of(id))
                .withAnnotations(annotations)
                .build();
    }
}
