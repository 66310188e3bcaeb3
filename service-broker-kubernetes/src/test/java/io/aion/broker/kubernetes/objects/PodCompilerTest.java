package io.aion.broker.kubernetes.objects;

import static io.aion.broker.kubernetes.objects.Compiled.container;
import static io.aion.broker.kubernetes.objects.Compiled.launch;
import static io.aion.broker.kubernetes.objects.Compiled.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HostPathVolumeSource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how each key of services.yml affects a pod, in the order of the reference table.
 *
 * <p>{@code launch}, {@code pod} and {@code container} compile the given keys for instance 1 of the microservice
 * {@code camera}, on the node edge-1. A ready-made is a built-in connector. The fingerprint is a hash of the pod's
 * definition, and a change replaces the pod.
 */
class PodCompilerTest {

    @Test
    void commandIsPassedToTheContainer() {
        assertThat(container("always: yes").getCommand())
                .as("the image's default")
                .isEmpty();
        assertThat(container("command: [python3, '$(AION_HOME)/main.py']").getCommand())
                .as("Kubernetes expands the variable")
                .containsExactly("python3", "$(AION_HOME)/main.py");
    }

    @Test
    void stopTimeoutIsThePodsGracePeriodAndReachesItsClient() {
        assertThat(pod("stopTimeout: 2m").getTerminationGracePeriodSeconds()).isEqualTo(120);
        assertThat(container("stopTimeout: 2m").getEnv())
                .anyMatch(variable -> variable.getName().equals("AION_STOP_SECONDS")
                        && variable.getValue().equals("120"));
    }

    @Test
    void aPodJoinsItsSupplementalGroups() {
        assertThat(pod("supplementalGroups: [20]").getSecurityContext().getSupplementalGroups())
                .containsExactly(20L);
        // 44 is the group "video".
        assertThat(pod("gpu: 1, supplementalGroups: [104, 44]")
                        .getSecurityContext()
                        .getSupplementalGroups())
                .containsExactly(44L, 104L);
    }

    @Test
    void onlyAPodWithAGpuJoinsTheGroupVideo() {
        // 44 is the ID of that group.
        for (String keys : new String[] {"gpu: 1", "runtimeClass: nvidia"}) {
            assertThat(launch(keys).template().getSpec().getSecurityContext().getSupplementalGroups())
                    .containsExactly(44L);
        }
        assertThat(launch("always: yes").template().getSpec().getSecurityContext())
                .isNull();
    }

    @Test
    void aReadyMadeRunsInTheSharedImageWithItsSettingsInTheSecret() {
        String keys = "readyMade: {folder: {path: inbox}}";
        assertThat(container(keys).getImage()).endsWith("/aion-ready-made:latest");
        assertThat(container(keys).getCommand()).containsExactly("/aion/microservices/run", "folder");
        assertThat(launch(keys).alwaysOn()).isTrue();
        assertThat(secretKeyOf(launch(keys), "AION_READY_MADE")).isEqualTo("camera-001.AION_READY_MADE");
        assertThat(container(keys + ", command: [./camera/run]").getImage()).endsWith("/camera:latest");
    }

    @Test
    void connectorRequestsCpuUnlessTheFileSetsACpuValue() {
        String keys = "readyMade: {folder: {path: inbox}}";
        assertThat(container(keys).getResources().getRequests()).containsEntry("cpu", new Quantity("20m"));
        assertThat(container(keys + ", resources: {requests: {cpu: 0}}")
                        .getResources()
                        .getRequests())
                .containsEntry("cpu", new Quantity("0"));
        assertThat(container(keys + ", resources: {limits: {cpu: 10m}}")
                        .getResources()
                        .getRequests())
                .isEmpty();
    }

    @Test
    void startupAloneDoesNotMakeThePodAlwaysOn() {
        assertThat(launch("startup: yes").alwaysOn()).isFalse();
        assertThat(launch("startup: yes, always: yes").alwaysOn()).isTrue();
    }

    @Test
    void alwaysMakesThePodAlwaysOn() {
        assertThat(launch("always: yes").alwaysOn()).isTrue();
        assertThat(launch("scale: 1").alwaysOn()).isFalse();
    }

    @Test
    void scaleCreatesNumberedInstances() {
        ServicesFile file = Compiled.file("camera", "always: yes, scale: 2");
        PodLaunch second = launch(file, 2, Compiled.SETTINGS);
        assertThat(second.template().getSpec().getHostname()).isEqualTo("camera-002");
        assertThat(Compiled.deployment(second).getMetadata().getName()).isEqualTo("camera-002");
        assertThat(envValue(second, "MS_NUMBER")).isEqualTo("2");
        assertThat(second.fingerprint())
                .as("scaling up does not replace the existing pods")
                .isEqualTo(launch(Compiled.file("camera", "always: yes, scale: 3"), 2, Compiled.SETTINGS)
                        .fingerprint());
    }

    @Test
    void copiesOfMultipleAreJobsWithRunNumbers() {
        // "multiple" allows several copies of an instance at once. A name without a run number yields 0.
        PodLaunch launch = launch("multiple: yes");
        assertThat(Compiled.job(launch, 7).getMetadata().getName()).isEqualTo("camera-001-7");
        assertThat(ObjectNames.runNumber("camera-001-7", "camera", 1)).isEqualTo(7);
        assertThat(ObjectNames.runNumber("camera-001-x", "camera", 1)).isZero();
    }

    @Test
    void intervalDoesNotMakeThePodAlwaysOn() {
        assertThat(launch("interval: 1000").alwaysOn()).isFalse();
    }

    @Test
    void envIsInThePodAndSecretsAreInTheSecret() {
        PodLaunch launch = launch("env: {LEVEL: debug, PRICE: '5 $ $$(AION_HOME)', DB_PASSWORD: hidden,"
                + " QUEUES: '$(RABBITMQ_URL)', KEY: '${secret:camera-key}'}");
        assertThat(envValue(launch, "LEVEL")).isEqualTo("debug");
        assertThat(envValue(launch, "PRICE"))
                .as("$ is escaped as $$, so that Kubernetes expands nothing")
                .isEqualTo("5 $$ $$(AION_HOME)");
        // A value is secret because of its variable's name, a ${secret:...} reference, or RabbitMQ's URL in it.
        assertThat(secretKeyOf(launch, "DB_PASSWORD")).isEqualTo("camera-001.DB_PASSWORD");
        assertThat(secretKeyOf(launch, "KEY")).isEqualTo("camera-001.KEY");
        assertThat(secretKeyOf(launch, "AION_AMQP_URL")).isEqualTo("url");
        assertThat(secretKeyOf(launch, "RABBITMQ_URL")).isEqualTo("url");
        assertThat(launch.secretData())
                .containsEntry("camera-001.DB_PASSWORD", "hidden")
                // The content of the test resource kubernetes/secrets/camera-key.
                .containsEntry("camera-001.KEY", "of the camera")
                .containsEntry("camera-001.QUEUES", "amqp://ms:pw@rabbitmq:5672/prj")
                .containsEntry("url", "amqp://ms:pw@rabbitmq:5672/prj")
                .hasSize(4);
        assertThat(launch.template().toString()).doesNotContain("hidden", "of the camera", "pw@");
        assertThat(launch.toString()).doesNotContain("hidden");
        assertThat(launch.fingerprint())
                .as("a changed secret replaces the pod")
                .isNotEqualTo(launch("env: {LEVEL: debug, PRICE: '5 $ $$(AION_HOME)', DB_PASSWORD: other,"
                                + " QUEUES: '$(RABBITMQ_URL)', KEY: '${secret:camera-key}'}")
                        .fingerprint());
    }

    @Test
    void nextServiceDoesNotChangeThePod() {
        assertThat(launch("always: yes, nextService: {alert: []}").fingerprint())
                .isEqualTo(launch("always: yes").fingerprint());
    }

    @Test
    void portsAreExposedThroughAService() {
        assertThat(launch("always: yes").kubernetesService()).isEmpty();
        PodLaunch launch = launch("ports: [{name: http, port: 8080}, {port: 53, protocol: UDP}]");
        assertThat(launch.template().getSpec().getContainers().getFirst().getPorts())
                .extracting("name", "containerPort", "protocol")
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("http", 8080, "TCP"),
                        org.assertj.core.groups.Tuple.tuple(null, 53, "UDP"));
        assertThat(launch.kubernetesService().orElseThrow().getMetadata().getName())
                .isEqualTo("camera-001-srv");
        assertThat(launch.kubernetesService().orElseThrow().getSpec().getPorts())
                .extracting(ServicePort::getName)
                .containsExactly("http", "udp-53");
    }

    @Test
    void networkSetsTheServiceType() {
        ServiceSpec inside = serviceSpec("ports: [{port: 3000, nodePort: 30040}]");
        assertThat(inside.getType()).isEqualTo("ClusterIP");
        assertThat(inside.getPorts().getFirst().getNodePort()).isNull();
        ServiceSpec outside = serviceSpec("network: NodePort, ports: [{port: 3000, nodePort: 30040}]");
        assertThat(outside.getType()).isEqualTo("NodePort");
        assertThat(outside.getPorts().getFirst().getNodePort()).isEqualTo(30040);
        assertThat(launch("network: NodePort, ports: [{port: 3000}]").fingerprint())
                .as("the Service changes, the pod does not")
                .isEqualTo(launch("ports: [{port: 3000}]").fingerprint());
    }

    @Test
    void tagAndPrefixMakeTheImage() {
        assertThat(container("always: yes").getImage()).isEqualTo("latonaio/camera:latest");
        assertThat(container("tag: '1.2'").getImage()).isEqualTo("latonaio/camera:1.2");
        assertThat(container("tag: '1.2'").getImagePullPolicy()).isEqualTo("IfNotPresent");
        assertThat(pod("always: yes").getImagePullSecrets())
                .singleElement()
                .hasFieldOrPropertyWithValue("name", "dockerhub");
    }

    @Test
    void positionDoesNotAffectPods() {
        assertThat(launch("position: UI").fingerprint())
                .isEqualTo(launch("position: Runtime").fingerprint());
    }

    @Test
    void directoryPathDoesNotAffectPods() {
        assertThat(launch("directoryPath: vision/face").fingerprint())
                .isEqualTo(launch("scale: 1").fingerprint());
    }

    @Test
    void volumesAreFoldersOfTheNode() {
        // An entry is container path:node path[:propagation]. Every pod also mounts AION's data folder.
        List<Volume> volumes = pod("volumeMountPathList: ['/dev:/dev', '/in/usb:/mnt/usb:Bidirectional']")
                .getVolumes();
        assertThat(volumes)
                .extracting(Volume::getHostPath)
                .extracting(HostPathVolumeSource::getPath)
                .containsExactly("/var/lib/aion/prj/Data", "/dev", "/mnt/usb");
        List<VolumeMount> mounts = container("volumeMountPathList: ['/dev:/dev', '/in/usb:/mnt/usb:Bidirectional']")
                .getVolumeMounts();
        assertThat(mounts)
                .extracting(VolumeMount::getMountPath)
                .containsExactly("/var/lib/aion/Data", "/dev", "/in/usb");
        assertThat(mounts).extracting(VolumeMount::getMountPropagation).containsExactly(null, null, "Bidirectional");
    }

    @Test
    void privilegedSetsTheSecurityContext() {
        assertThat(container("always: yes").getSecurityContext()).isNull();
        assertThat(container("privileged: yes").getSecurityContext().getPrivileged())
                .isTrue();
    }

    @Test
    void serviceAccountIsSetOnThePod() {
        assertThat(pod("always: yes").getServiceAccountName()).isEqualTo("default");
        assertThat(pod("serviceAccount: controller").getServiceAccountName()).isEqualTo("controller");
    }

    @Test
    void withoutKanbanHasNoQueue() {
        PodLaunch launch = launch("withoutKanban: yes, always: yes");
        assertThat(launch.queue()).isEmpty();
        assertThat(variables(launch)).doesNotContainKeys("AION_QUEUE", "QUEUE_TO");
        assertThat(Compiled.deployment(launch).getMetadata().getAnnotations()).doesNotContainKey(Labels.QUEUE);
        assertThat(envValue(launch("always: yes"), "AION_QUEUE")).isEqualTo("before.camera.001");
    }

    @Test
    void targetNodeIsANodeSelector() {
        assertThat(pod("always: yes").getNodeSelector()).isEqualTo(Map.of("kubernetes.io/hostname", "edge-1"));
        assertThat(pod("targetNode: edge-2").getNodeSelector()).isEqualTo(Map.of("kubernetes.io/hostname", "edge-2"));
    }

    @Test
    void resourcesSetRequestsAndLimits() {
        assertThat(container("resources: {requests: {memory: 64Mi, cpu: 100m}, limits: {memory: 128Mi}}")
                        .getResources())
                .hasFieldOrPropertyWithValue(
                        "requests", Map.of("memory", new Quantity("64Mi"), "cpu", new Quantity("100m")))
                .hasFieldOrPropertyWithValue("limits", Map.of("memory", new Quantity("128Mi")));
    }

    @Test
    void runtimeClassIsSetOnThePod() {
        assertThat(pod("always: yes").getRuntimeClassName()).isNull();
        assertThat(pod("runtimeClass: nvidia").getRuntimeClassName()).isEqualTo("nvidia");
    }

    @Test
    void gpuBecomesAResourceLimit() {
        assertThat(container("gpu: 2, resources: {limits: {memory: 1Gi}}")
                        .getResources()
                        .getLimits())
                .containsEntry("nvidia.com/gpu", new Quantity("2"))
                .containsEntry("memory", new Quantity("1Gi"));
    }

    @Test
    void additionalHostAliasDoesNotReplacePods() {
        PodSettings more = Compiled.settings(Map.of("10.96.0.7", List.of("rabbitmq"), "10.96.0.8", List.of("mysql")));
        PodLaunch later = launch(Compiled.file("camera", "always: yes"), 1, more);
        assertThat(later.template().getSpec().getHostAliases()).hasSize(2);
        assertThat(later.fingerprint()).isEqualTo(launch("always: yes").fingerprint());
    }

    private static ServiceSpec serviceSpec(String keys) {
        return launch(keys).kubernetesService().orElseThrow().getSpec();
    }

    private static List<EnvVar> variables(PodLaunch launch, String name) {
        return launch.template().getSpec().getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getName().equals(name))
                .toList();
    }

    private static Map<String, List<EnvVar>> variables(PodLaunch launch) {
        return launch.template().getSpec().getContainers().getFirst().getEnv().stream()
                .collect(java.util.stream.Collectors.groupingBy(EnvVar::getName));
    }

    private static String envValue(PodLaunch launch, String name) {
        return variables(launch, name).getFirst().getValue();
    }

    /** Asserts that the variable refers to AION's Secret, and returns its key there. */
    private static String secretKeyOf(PodLaunch launch, String name) {
        EnvVar variable = variables(launch, name).getFirst();
        assertThat(variable.getValue()).isNull();
        assertThat(variable.getValueFrom().getSecretKeyRef().getName()).isEqualTo("aion-microservices");
        return variable.getValueFrom().getSecretKeyRef().getKey();
    }
}
