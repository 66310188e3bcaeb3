package io.aion.broker.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import io.aion.services.UserPage;
import io.aion.services.parser.ServicesParser;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests how a services.yml that was written for local processes is translated for a cluster.
 *
 * <p>Each string holds the services.yml keys of the microservice {@code camera}, which {@code Compiled} turns into
 * Kubernetes objects. {@code readyMade} selects a built-in connector. The services folder is the folder of
 * services.yml.
 */
class FolderInPodTest {

    private static final String PLC = "readyMade: {modbus: {host: plc, read: tags.csv}}";

    @Test
    void servicesFolderIsMountedOnlyWhereNeeded() {
        // Not needed: these files are in the image or in the instance's data folder.
        assertThat(mountedReadOnly("command: [./camera/run]")).isEmpty();
        assertThat(mountedReadOnly("env: {AION_SERVICES_DIR: /app}, command: [$(AION_SERVICES_DIR)/run]"))
                .isEmpty();
        assertThat(mountedReadOnly("readyMade: {sql: {url: 'sqlite:a.db', table: t}}"))
                .isEmpty();
        // Needed: writable for a database, and read-only for PLC's tags.csv.
        assertThat(mountedReadOnly("readyMade: {sql: {url: 'sqlite:$(AION_SERVICES_DIR)/a.db', table: t}}"))
                .contains(false);
        assertThat(mountedReadOnly(PLC)).contains(true);
    }

    @Test
    void aProgramKeepsItsImageUnlessItRunsFromItsFolder() {
        assertThat(Compiled.container("command: [./camera/run]").getImage()).isEqualTo("latonaio/camera:latest");
        Container container = Compiled.container("command: [./camera/run, -v], fromFolder: yes");
        assertThat(container.getImage()).isEqualTo("latonaio/aion-ready-made:latest");
        assertThat(container.getCommand()).endsWith("/var/lib/aion/config/./camera/run", "-v");
        assertThat(container.getLivenessProbe()).isNull();
    }

    @Test
    void devicePluginResourceBecomesALimit() {
        var resources = Compiled.container(
                        "resources: {requests: {squat.ai/serial: 1, cpu: 1}, limits: {a.b/video_0: 2}}")
                .getResources();
        assertThat(resources.getRequests()).containsOnlyKeys("cpu");
        assertThat(resources.getLimits())
                .isEqualTo(Map.of("squat.ai/serial", new Quantity("1"), "a.b/video_0", new Quantity("2")));
    }

    @Test
    void warnsAboutSettingsThatCannotWorkInAPod() {
        assertThat(warnings(PLC)).isEmpty();
        assertThat(warnings(PLC.replace("plc", "127.0.0.1"))).contains("localhost in 'host'");
        assertThat(warnings("env: {DB: 'mysql://me:hush@localhost:3306/a'}"))
                .contains("localhost in 'DB'")
                .doesNotContain("hush");
        assertThat(warnings("env: {PEER: $(AION_HOST_CAMERA)}")).contains("has no Kubernetes Service");
        assertThat(warnings("readyMade: {webhook: {listen: 8101}}")).contains("address: 0.0.0.0");
        assertThat(warnings("readyMade: {folder: {path: /srv/in}}")).contains("volumeMountPathList");
        assertThat(warnings("readyMade: {folder: {path: /srv/in}}, volumeMountPathList: ['/srv:/srv']"))
                .isEmpty();
        assertThat(warnings("readyMade: {lines: {serial: /dev/ttyUSB0}}")).contains("device plugin");
    }

    @Test
    void onlyAWorkerInTheClusterIsWarned() {
        // A worker runs in the cluster if it reaches its master by this Kubernetes Service name.
        assertThat(warningsOfWorker("aion-sendanything.prj"))
                .singleElement()
                .asString()
                .contains("localhost in 'DB'");
        assertThat(warningsOfWorker("master.example.com")).isEmpty();
    }

    @Test
    void webPageIsExposedOnTheNodesOnlyWithANodePort() {
        List<UserPage> pages =
                PageResources.pagesWithService(ServicesParser.parse("""
                microservices: {}
                pages: {own: {port: 8100}, inside: {port: 8101, listen: 0.0.0.0}, hall: {port: 8102, nodePort: 30810}}
                """.getBytes(StandardCharsets.UTF_8), "")
                        .file()
                        .orElseThrow());
        // "own" listens only on localhost, so it gets no Service.
        assertThat(pages)
                .map(page -> PageResources.buildService(page).getSpec().getType())
                .containsExactly("ClusterIP", "NodePort");
        assertThat(PageResources.buildPolicy(pages).getSpec().getIngress())
                // The ClusterIP page admits one source. The rule of the NodePort page has none, so it admits all.
                .map(rule -> rule.getFrom().size())
                .containsExactly(1, 0);
        assertThat(new EndpointDescriber("prj", "fd00::7").describe(pages.getLast()))
                .isEqualTo("page hall: http://[fd00::7]:30810");
        // A connector's listening port stays inside the cluster, even with "network: NodePort".
        assertThat(Compiled.launch(
                                "network: NodePort, readyMade: {webhook: {listen: 8101, address: 0.0.0.0, token: 0123456789abcdefgh}}")
                        .kubernetesService())
                .map(front -> front.getSpec().getType())
                .contains("ClusterIP");
    }

    @Test
    void podWithAVolumeClaimHasTheSameSpecOnEveryNode() {
        PodLaunch launch = onClaim("one");
        assertThat(launch.fingerprint()).isEqualTo(onClaim("two").fingerprint());
        var pod = Compiled.deployment(launch).getSpec().getTemplate();
        assertThat(pod.getSpec().getVolumes()).singleElement().matches(volume -> volume.getHostPath() == null);
        // The affinity selects the pod's own labels, so all pods that use the claim share a node.
        var affinityTerms =
                pod.getSpec().getAffinity().getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution();
        assertThat(pod.getMetadata().getLabels())
                .containsAllEntriesOf(
                        affinityTerms.getFirst().getLabelSelector().getMatchLabels());
    }

    @Test
    void onlyAionsOwnProgramsAreRestrictedByDefault() {
        assertThat(Compiled.container(PLC).getSecurityContext().getRunAsNonRoot())
                .isTrue();
        // A user's image, a connector with its own tag, and a user's program. 10010 is AION's user ID.
        for (String keys : List.of("tag: '1'", PLC + ", tag: mine", "command: [./run], fromFolder: yes")) {
            assertThat(Compiled.container(keys).getSecurityContext()).isNull();
            assertThat(restricted(keys).getRunAsUser()).isEqualTo(10010);
        }
        assertThat(restricted(PLC + ", privileged: yes"))
                .matches(context -> context.getPrivileged() && context.getAllowPrivilegeEscalation() == null);
    }

    @Test
    void warnsThatAPodHasNoRealTimePriority() {
        // "cycle" is the deadline for each message. For 1 ms, the advice is to use AION's package outside Kubernetes.
        assertThat(warnings("cycle: 1ms")).contains("real-time CPU priority", "package");
        assertThat(warnings("cycle: 10ms")).isEmpty();
        assertThat(warnings("command: [chrt, --rr, '10', /run]")).contains("'chrt'");
    }

    /** {@code built} is the image built with this AION. The map gives the expected image and pull policy by keys. */
    @Test
    void builtImageReplacesOnlyTheDefaultConnectorImage() {
        String built = "latonaio/aion-ready-made:1-a";
        PodSettings settings =
                new PodSettings("prj", "", "", "aion", false, false, "latonaio", built, "", "", 10, 300, Map.of());
        Map.of(
                        PLC,
                        built + " Never",
                        "command: [./run], fromFolder: yes",
                        built + " Never",
                        "command: [./run], fromFolder: yes, tag: gpu",
                        "latonaio/aion-ready-made:gpu Never",
                        "always: yes",
                        "latonaio/camera:latest IfNotPresent")
                .forEach((keys, expected) -> assertThat(Compiled.launch(Compiled.file("camera", keys), 1, settings)
                                .template()
                                .getSpec()
                                .getContainers())
                        .extracting(one -> one.getImage() + " " + one.getImagePullPolicy())
                        .containsExactly(expected));
    }

    /** The image prefix is "plant" instead of the default "latonaio". */
    @Test
    void changedImagePrefixAlsoAppliesToConnectors() {
        String built = "latonaio/aion-ready-made:1-a";
        PodSettings settings =
                new PodSettings("prj", "", "", "aion", false, false, "plant", built, "", "", 10, 300, Map.of());
        assertThat(Compiled.launch(Compiled.file("camera", PLC), 1, settings)
                        .template()
                        .getSpec()
                        .getContainers())
                .extracting(one -> one.getImage() + " " + one.getImagePullPolicy())
                .containsExactly("plant/aion-ready-made:latest IfNotPresent");
    }

    /** Returns the container's security context when the installation restricts users' programs too. */
    private static SecurityContext restricted(String keys) {
        PodSettings settings =
                new PodSettings("prj", "", "", "aion", false, true, "latonaio", "", "", "", 10, 300, Map.of());
        return Compiled.launch(Compiled.file("camera", keys), 1, settings)
                .template()
                .getSpec()
                .getContainers()
                .getFirst()
                .getSecurityContext();
    }

    /** Compiles the connector for an AION that runs on this node, with its folder on the volume claim "aion". */
    private static PodLaunch onClaim(String node) {
        return Compiled.launch(
                Compiled.file("camera", PLC),
                1,
                new PodSettings(
                        "prj",
                        node,
                        "/var/lib/aion/prj",
                        "aion",
                        false,
                        false,
                        "latonaio",
                        "",
                        "",
                        "",
                        10,
                        300,
                        Map.of()));
    }

    /** Returns whether the services folder is mounted read-only, or empty if it is not mounted. */
    private static Optional<Boolean> mountedReadOnly(String keys) {
        return Compiled.container(keys).getVolumeMounts().stream()
                .filter(mount -> mount.getMountPath().equals(PodSettings.SERVICES_DIR))
                .map(mount -> mount.getReadOnly())
                .findFirst();
    }

    /** Returns the warnings for a worker, a device that gets its services.yml from the master at this address. */
    private static List<Fault> warningsOfWorker(String master) {
        String part = "{devices: {master: {addr: " + master + "}}, microservices: {camera: {env: {DB: localhost}}}}";
        return PodWarnings.ofWorker(
                ServicesParser.parse(part.getBytes(StandardCharsets.UTF_8), "")
                        .file()
                        .orElseThrow(),
                Compiled.SETTINGS);
    }

    private static String warnings(String keys) {
        ServicesFile file = Compiled.file("camera", keys);
        return PodWarnings.of(file, file.microservice("camera").orElseThrow(), Compiled.SETTINGS).stream()
                .map(Fault::toString)
                .collect(Collectors.joining("\n"));
    }
}
