package io.aion.broker.kubernetes;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.ServiceBrokerProperties.Kubernetes;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.kubernetes.objects.Labels;
import io.aion.broker.kubernetes.objects.PodLaunch;
import io.aion.broker.kubernetes.objects.PodSettings;
import io.aion.broker.kubernetes.objects.Refusal;
import io.aion.broker.kubernetes.objects.Workloads;
import io.aion.broker.runtime.ResolvedLaunch;
import io.aion.kubernetes.KubernetesAccess;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Tests the runtime that runs microservices as Jobs and Deployments, against a fake API server whose lists and watches
 * do not report every object. The last argument of {@code kubernetes.put} says whether they report the object.
 */
class KubernetesRuntimeTest {

    private static final String JOBS = "/apis/batch/v1/namespaces/prj/jobs";
    private static final String PODS = "/api/v1/namespaces/prj/pods";
    private static final String SECRET = "/api/v1/namespaces/prj/secrets/aion-microservices";
    private static final InstanceId CAMERA = InstanceId.firstCopy("camera", 1);
    /** Instance 1 of {@code camera}, which is not always on and so runs as Jobs named {@code camera-001-<run>}. */
    private static final PodLaunch LAUNCH = new PodLaunch(
            "camera",
            1,
            false,
            new PodTemplateSpecBuilder().withNewSpec().endSpec().build(),
            Optional.empty(),
            Map.of("url", "amqp://rabbitmq"),
            List.of(),
            "before.camera.001",
            "f1");

    private final FakeKubernetes kubernetes = new FakeKubernetes();
    private final KubernetesAccess access = kubernetes.access();

    KubernetesRuntimeTest() throws IOException {}

    @AfterEach
    void close() {
        access.close();
        kubernetes.close();
    }

    @Test
    void newJobSkipsTheNamesOfUnlistedEarlierRuns() {
        for (int run = 1; run <= 2; run++) {
            kubernetes.put(
                    JOBS,
                    new JobBuilder(Workloads.job(LAUNCH, CAMERA, run, OptionalInt.empty(), "prj"))
                            .withNewStatus()
                            .addNewCondition()
                            .withType("Complete")
                            .withStatus("True")
                            .endCondition()
                            .endStatus()
                            .build(),
                    false);
        }
        try (KubernetesRuntime runtime = runtime()) {
            runtime.start(CAMERA, LAUNCH, OptionalInt.of(1));
            await().until(() -> kubernetes.has(JOBS + "/camera-001-3"));
        }
    }

    @Test
    void deletedSecretIsRecreated() {
        Pod waitingPod = new PodBuilder()
                .withNewMetadata()
                .withName("camera-001-1-x")
                .withLabels(Labels.of(CAMERA))
                .endMetadata()
                .withNewStatus()
                .addNewContainerStatus()
                .withNewState()
                .withNewWaiting()
                .withReason("CreateContainerConfigError")
                .withMessage("secret \"aion-microservices\" not found")
                .endWaiting()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build();
        // A pod that reports the Secret as missing makes the runtime write it again.
        kubernetes.put(PODS, waitingPod, true);
        try (KubernetesRuntime runtime = runtime()) {
            await().until(() -> reconcileAndCheckSecret(runtime));
            kubernetes.remove(SECRET);
            await().until(() -> reconcileAndCheckSecret(runtime));
        }
    }

    @Test
    void startIsRefusedIfAForeignDeploymentHasTheSameName() {
        kubernetes.put(
                "/apis/apps/v1/namespaces/prj/deployments",
                new DeploymentBuilder()
                        .withNewMetadata()
                        .withName("camera-001")
                        .endMetadata()
                        .build(),
                false);
        try (KubernetesRuntime runtime = runtime()) {
            // An always-on instance runs as the Deployment camera-001.
            PodLaunch always = new PodLaunch(
                    "camera",
                    1,
                    true,
                    LAUNCH.template(),
                    Optional.empty(),
                    Map.of(),
                    List.of(),
                    "before.camera.001",
                    "f1");
            runtime.start(CAMERA, always, OptionalInt.empty());
            Refusal refusal = await().until(() -> runtime.refusal(CAMERA), Optional::isPresent)
                    .orElseThrow();
            assertThat(refusal).isInstanceOf(Refusal.NameTaken.class).asString().contains("Deployment camera-001");
        }
    }

    @Test
    void aSecretStaysMaskedWhileAPodOutlivesIt() {
        kubernetes.put(
                PODS,
                new PodBuilder()
                        .withNewMetadata()
                        .withName("camera-001-1-x")
                        .withLabels(Labels.of(CAMERA))
                        .endMetadata()
                        .build(),
                true);
        try (KubernetesRuntime runtime = runtime()) {
            // The secret changes, and then the instance is removed. Its pod still exists, and may print either value.
            for (String secret : List.of("hunter-one", "hunter-two")) {
                PodLaunch launch = new PodLaunch(
                        "camera", 1, false, LAUNCH.template(), Optional.empty(), Map.of(), List.of(secret), "", secret);
                runtime.setDesired(Map.of(CAMERA.withoutCopy(), ResolvedLaunch.ready(launch)));
            }
            runtime.setDesired(Map.of());
            assertThat(runtime.maskSecrets(CAMERA, "hunter-one hunter-two")).isEqualTo("*** ***");
        }
    }

    private boolean reconcileAndCheckSecret(KubernetesRuntime runtime) {
        runtime.setDesired(Map.of(CAMERA.withoutCopy(), ResolvedLaunch.ready(LAUNCH)));
        return kubernetes.has(SECRET);
    }

    /** Starts a runtime for the namespace {@code prj}, and waits until it is ready. The pod settings are arbitrary. */
    private KubernetesRuntime runtime() {
        PodSettings pods = new PodSettings(
                "prj",
                "",
                "/var/lib/aion/prj",
                "",
                false,
                false,
                "latonaio",
                "",
                "",
                "nvidia.com/gpu",
                10,
                300,
                Map.of());
        Map<String, String> given = Map.of("first-pause", "50ms", "longest-pause", "1s", "workers", "2");
        Kubernetes settings = new Binder(new MapConfigurationPropertySource(given)).bindOrCreate("", Kubernetes.class);
        KubernetesRuntime runtime = new KubernetesRuntime(access, settings, pods, () -> true, Clock.systemUTC());
        await().until(() -> runtime.notReadyReason().isEmpty());
        return runtime;
    }
}
