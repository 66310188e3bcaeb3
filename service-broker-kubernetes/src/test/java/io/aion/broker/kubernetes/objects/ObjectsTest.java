package io.aion.broker.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.InstanceId;
import io.aion.testing.Generated;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares complete Kubernetes objects with golden files. {@code -Daion.update=true} regenerates the files.
 *
 * <p>{@code Compiled} generates the objects from the services.yml keys of the microservice {@code camera}.
 */
class ObjectsTest {

    private static final String MANY_KEYS = "tag: '1.2', env: {LEVEL: debug, DB_PASSWORD: hidden}, network: NodePort,"
            + " ports: [{name: http, port: 8080, nodePort: 30080}], volumeMountPathList: ['/dev:/dev'],"
            + " privileged: yes, resources: {limits: {memory: 1Gi}}, runtimeClass: nvidia, gpu: 1";

    @Test
    void alwaysOnMicroserviceBecomesADeployment() throws IOException {
        assertMatchesGoldenFile("deployment", Compiled.deployment(Compiled.launch("always: yes, " + MANY_KEYS)));
    }

    /** Otherwise, Kubernetes would not replace the pods. */
    @Test
    void changedSecretChangesThePodTemplate() {
        assertThat(Compiled.deployment(Compiled.launch("always: yes, env: {DB_PASSWORD: other}"))
                        .getSpec()
                        .getTemplate())
                .isNotEqualTo(Compiled.deployment(Compiled.launch("always: yes, env: {DB_PASSWORD: hidden}"))
                        .getSpec()
                        .getTemplate());
    }

    /**
     * A program that names a queue ({@code QUEUE_ORIGIN}) may use an old AMQP client, so it gets a preload script that
     * raises {@code frameMax}. The script is an annotation, mounted as a file.
     */
    @Test
    void aPodWithThePreloadHasTheScriptThatNodeJsLoads() {
        var pod = Compiled.deployment(
                        Compiled.launch("always: yes, env: {QUEUE_ORIGIN: in, NODE_OPTIONS: --title=own}"))
                .getSpec()
                .getTemplate();
        var container = pod.getSpec().getContainers().getFirst();
        var file =
                pod.getSpec().getVolumes().getLast().getDownwardAPI().getItems().getFirst();
        String path = container.getVolumeMounts().getLast().getMountPath() + "/" + file.getPath();
        assertThat(container.getEnv()).contains(new EnvVar("NODE_OPTIONS", "--title=own --require " + path, null));
        // The field path has the form metadata.annotations['KEY'].
        assertThat(pod.getMetadata()
                        .getAnnotations()
                        .get(file.getFieldRef().getFieldPath().split("'", 3)[1]))
                .contains("frameMax");
    }

    @Test
    void oneOffMicroserviceBecomesAJob() throws IOException {
        // 42 is the run number in the Job's name.
        assertMatchesGoldenFile("job", Compiled.job(Compiled.launch("command: [watch, --once]"), 42));
    }

    @Test
    void portsAreBehindAService() throws IOException {
        assertMatchesGoldenFile(
                "service", Compiled.launch(MANY_KEYS).kubernetesService().orElseThrow());
    }

    @Test
    void secretsAreInOneSecret() throws IOException {
        assertMatchesGoldenFile(
                "secret", Workloads.secret(Compiled.launch(MANY_KEYS).secretData(), "prj"));
    }

    @Test
    void labelsIdentifyTheInstanceOfAnObject() {
        assertThat(Labels.instanceIdOf(Compiled.job(Compiled.launch("scale: 1"), 1)
                        .getMetadata()
                        .getLabels()))
                .contains(InstanceId.firstCopy("camera", 1));
        assertThat(Labels.instanceIdOf(Map.of("aion.io/service", "camera", "aion.io/number", "1")))
                .as("not made by AION")
                .isEmpty();
        // An instance number must be a positive integer.
        assertThat(Labels.instanceIdOf(
                        Map.of(Labels.MANAGED_BY, Labels.AION, "aion.io/service", "camera", "aion.io/number", "one")))
                .isEmpty();
        assertThat(Labels.instanceIdOf(
                        Map.of(Labels.MANAGED_BY, Labels.AION, "aion.io/service", "camera", "aion.io/number", "0")))
                .isEmpty();
    }

    @Test
    void sameSettingsProduceIdenticalObjects() {
        assertThat(Serialization.asYaml(Compiled.deployment(Compiled.launch("always: yes, " + MANY_KEYS))))
                .isEqualTo(Serialization.asYaml(Compiled.deployment(Compiled.launch("always: yes, " + MANY_KEYS))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Camera       | always: yes                             | lower-case letters
            face_finder  | always: yes                             | lower-case letters
            a.b          | always: yes                             | lower-case letters
            2camera      | always: yes, ports: [{port: 80}]        | begins with a digit
            camera       | always: yes, ports: [{name: Web, port: 80}] | port name 'Web'
            camera       | always: yes, ports: [{name: a-name-of-sixteen, port: 80}] | at most 15
            eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee       | scale: 1 | has 54 characters, but Kubernetes allows 53
            eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee       | always: yes, multiple: yes | allows 53
            eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee     | always: yes, ports: [{port: 80}] | allows 55
            """)
    void namesThatKubernetesWouldRejectAreReportedInAdvance(String name, String keys, String why) {
        assertThat(PodCompiler.findError(
                        Compiled.file(name, keys).microservice(name).orElseThrow()))
                .hasValueSatisfying(fault -> assertThat(fault).contains(why));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2camera | always: yes
            eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee | always: yes
            eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee       | scale: 999
            camera  | ports: [{name: http, port: 80}]
            """)
    void namesJustWithinTheLimitsAreAccepted(String name, String keys) {
        assertThat(PodCompiler.findError(
                        Compiled.file(name, keys).microservice(name).orElseThrow()))
                .isEmpty();
        // A Job's name may have 63 characters. An always-on microservice has no Jobs, so it gets the general 253.
        assertThat(ObjectNames.job(name, 999, ObjectNames.MAX_RUN_NUMBER).length())
                .isLessThanOrEqualTo(keys.contains("always") ? 253 : 63);
    }

    private static void assertMatchesGoldenFile(String name, HasMetadata object) throws IOException {
        Generated.whole(Path.of("src/test/resources/kubernetes", name + ".yml"), Serialization.asYaml(object));
    }
}
