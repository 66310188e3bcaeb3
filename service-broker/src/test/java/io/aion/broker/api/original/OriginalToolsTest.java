package io.aion.broker.api.original;

import static io.aion.broker.api.original.OriginalClient.bytes;
import static io.aion.broker.api.original.OriginalClient.entry;
import static io.aion.broker.api.original.OriginalClient.map;
import static io.aion.broker.api.original.OriginalClient.message;
import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.aion.broker.api.original.OriginalClient.Joined;
import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.fleet.master.FleetStore;
import io.aion.fleet.master.OriginalWorkers;
import io.aion.fleet.master.ProgramApplier;
import io.aion.fleet.master.Workers;
import io.aion.services.Fault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the gRPC port through which the command-line tool and the worker devices of the original AION (aion-core) use
 * this AION as their master. {@code message(...)} builds a protobuf message from pairs of field number and value, and
 * {@code entry} builds a map entry. {@code client.answer} returns the response's code (1 for OK, 2 for failed) and its
 * text.
 */
class OriginalToolsTest {

    /** A microservice with every field but interval and withoutKanban, in field order. A flag is set with 1. */
    private static final ByteString CAMERA = message(
            1, // command
            "python3",
            1,
            "main.py",
            2, // nextService: the receivers by key, each with name (1), pattern (2) and device (3)
            entry("default", message(1, message(1, "store", 2, "0"))),
            3, // scale
            2,
            4, // env
            entry("EMPTY", ""),
            4,
            entry("MODE", "010"),
            4,
            entry("TEXT", "a: b\n# ü"),
            5, // position
            "UI",
            6, // always
            1,
            7, // multiple
            1,
            8, // startup
            1,
            10, // ports: name, protocol, port, nodePort
            message(1, "web", 2, "UDP", 3, 8080, 4, 30_080),
            11, // directoryPath
            "eye",
            12, // serviceAccount
            "reader",
            13, // network
            "NodePort",
            14, // tag
            "1.10",
            15, // volumeMountPathList
            "/a:/b:Bidirectional",
            16, // privileged
            1,
            18, // targetNode
            "edge",
            19, // resources: requests (1) and limits (2), each with memory (1) and cpu (2)
            message(1, message(1, "64Mi"), 2, message(1, "1Gi", 2, "2")));

    /** A whole services.yml: microservices (1), devices (2), deviceName (3) and debug (4). */
    private static final ByteString SETTING = message(
            1, entry("store", message(18, "edge")),
            1, entry("camera", CAMERA),
            1, entry("clock", message(9, 60_000, 17, 1)), // interval, withoutKanban
            // addr, sshPort, username, password, aionHome
            2, entry("edge", message(1, "10.0.0.2", 2, 2222, 3, "aion", 4, "hunter2", 5, "/aion")),
            3, "office",
            4, "yes");

    @TempDir
    private Path folder;

    private final AtomicBoolean isLeader = new AtomicBoolean(true);
    private DesiredFile file;
    private OriginalWorkers workers;
    private OriginalServer server;
    private OriginalClient client;

    @BeforeEach
    void begin() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("config")).resolve("services.yml"), "microservices: {}");
        open();
    }

    private void open() throws IOException {
        DesiredSettings settings = new DesiredSettings(folder.resolve("config"), 1 << 20, 5, Duration.ofHours(1));
        FleetStore store = new FleetStore(settings.folder());
        file = DesiredFile.open(
                settings.createFolderSource(), settings, store, _ -> List.of(), () -> true, Clock.systemUTC());
        workers = new OriginalWorkers(file, store);
        server = new OriginalServer(
                new InetSocketAddress("127.0.0.1", 0),
                file,
                new ProgramApplier(
                        file,
                        settings,
                        store,
                        new Workers(
                                file,
                                store,
                                (_, _, _, _) -> new CompletableFuture<>(),
                                Duration.ZERO,
                                Clock.systemUTC(),
                                () -> 0)),
                workers,
                List::of,
                isLeader::get);
        client = new OriginalClient(server.port());
    }

    /**
     * Closes the server first. Otherwise, a disconnecting worker makes it write into a folder that is being deleted.
     */
    @AfterEach
    void close() {
        server.close();
        client.close();
        file.close();
    }

    @Test
    void applyCreatesARevisionWithoutDevicePasswords() throws IOException {
        assertThat(client.answer("Apply", SETTING)).startsWith("1 Success");

        assertThat(currentServicesYml()).startsWith("""
                deviceName: office
                debug: true
                devices:
                  edge:
                    addr: 10.0.0.2
                    sshPort: 2222
                    username: aion
                    aionHome: /aion
                microservices:
                  camera:
                """).endsWith("""
                  clock:
                    interval: 60000
                    withoutKanban: true
                  store:
                    targetNode: edge
                """);
        assertThat(file.revisions().getFirst().author().via()).isEqualTo("original");
    }

    @Test
    void invalidSettingChangesNothingAndReportsTheKeyPathOfEachError() {
        client.answer("Apply", SETTING);
        String before = currentServicesYml();

        // Two errors: scale (3) is too large, and network (13) has an unknown value.
        assertThat(client.answer("Apply", message(1, entry("a", message(3, 1000)), 1, entry("b", message(13, "Host")))))
                .startsWith("2 Failed")
                .contains("\nmicroservices.a.scale: error: ", "\nmicroservices.b.network: error: ");
        assertThat(client.answer("Apply", ByteString.EMPTY))
                .startsWith("2 Failed")
                .contains("is it a services.yml?");
        // A truncated message: field 1 announces 127 bytes.
        assertThatThrownBy(() -> client.call("Apply", ByteString.copyFromUtf8("\n\u007fcut")))
                .hasMessageContaining("INVALID_ARGUMENT");
        assertThat(currentServicesYml()).isEqualTo(before);
        // A valid setting that removes all existing microservices is applied, with a warning.
        assertThat(client.answer("Apply", message(1, entry("other", message()))))
                .contains("1 Success", "ENDS EVERY MICROSERVICE");
    }

    @Test
    void deleteRemovesOnlyTheNamedMicroservices() throws ApplyException {
        apply("""
                microservices:
                  a: {nextService: {default: [{name: b}]}}
                  b: {}
                  c: {order: strict, env: {MODE: 010}}
                """);

        assertThat(client.answer("Delete", message(1, entry("unknown", message()))))
                .isEqualTo("1 Success");
        // "b" can't be deleted alone, because "a" sends to it.
        assertThat(client.answer("Delete", message(1, entry("b", message()))))
                .startsWith("2 Failed")
                .contains("microservices.a.nextService.default: error: ");
        assertThat(client.answer("Delete", message(1, entry("a", message()), 1, entry("b", message()))))
                .startsWith("1 ");
        assertThat(currentServicesYml())
                .isEqualTo("microservices:\n  c:\n    order: strict\n    env:\n      MODE: '010'\n");
    }

    @Test
    void aWorkerGetsItsMicroservicesAsTheyWereAppliedAndOnlyWhenTheyChange() throws Exception {
        client.answer("Apply", SETTING);
        Joined edge = client.join("edge", "10.0.0.2");

        ByteString workerSetting = edge.next();
        assertThat(map(workerSetting, 1)).containsOnlyKeys("camera", "store").containsEntry("camera", CAMERA);
        assertThat(bytes(workerSetting, 3).toStringUtf8()).isEqualTo("edge");
        // If the worker found its own name among the devices, it would send its kanban to itself.
        assertThat(map(workerSetting, 2)).doesNotContainKey("edge");
        // "current" means that the worker has its latest setting.
        assertThat(workerStates()).containsExactly("edge current");

        // The worker reports its name, its address, and whether each microservice is running.
        edge.reports.onNext(message(1, "edge", 2, "10.0.0.2", 3, entry("camera", 1), 3, entry("store", 0)));
        await().until(() -> client.status()
                .equals(Map.of(
                        "office/127.0.0.1",
                        "{\"clock\":false}",
                        "edge/10.0.0.2",
                        "{\"camera\":true,\"store\":false}")));

        // Neither change affects the worker: "clock" runs on the master, and the original has no "gpu". So the next
        // setting that it gets is the one with "report".
        apply(currentServicesYml()
                .replace("60000", "70000")
                .replace("directoryPath: eye", "directoryPath: eye\n    gpu: 1"));
        workers.deliverParts();
        apply("microservices: {report: {targetNode: edge}}");
        assertThat(map(edge.next(), 1)).containsOnlyKeys("report");
    }

    @Test
    void workerIsRememberedAcrossARestartUntilTheFileNoLongerNamesIt() throws Exception {
        client.join("edge", "10.0.0.2").next();
        apply("microservices: {a: {targetNode: edge}}");
        close();
        open();

        // "a" is still assigned to the worker, not to the master. "away" means disconnected.
        assertThat(file.current().microservices()).isEmpty();
        assertThat(workerStates()).containsExactly("edge away");
        apply("microservices: {a: {}}");
        await().until(() -> workerStates().isEmpty());
    }

    @Test
    void featuresThatTheOriginalAionLacksAreReported() throws Exception {
        client.join("edge", "10.0.0.2").next();

        assertThat(apply("""
                        microservices:
                          a: {targetNode: edge, gpu: 1}
                          b: {targetNode: edge, env: {KEY: "${secret:key}"}}
                          c: {targetNode: edge, nextService: {default: [{name: d}]}}
                          d: {nextService: {alert: [{name: a}]}}
                          e: {targetNode: "*"}
                        """).faults())
                .extracting(fault -> fault.line() + " " + fault.severity() + " " + fault.message())
                .contains(
                        "2 WARNING 'edge' runs the original AION (aion-core), which ignores 'gpu'",
                        "3 ERROR 'edge' runs the original AION (aion-core), which does not support secrets",
                        "4 ERROR 'edge' runs the original AION (aion-core), which needs the receiver's address",
                        "5 WARNING 'edge' runs the original AION (aion-core) and has no address, so kanban for it stay queued",
                        "6 WARNING no worker matches '*' yet");
    }

    @Test
    void aWorkerLearnsTheAddressOfItsReceiver() throws Exception {
        Joined edge = client.join("edge", "10.0.0.2");
        edge.next();

        assertThat(apply("""
                        deviceName: master
                        devices: {master: {addr: 10.0.0.1}}
                        microservices:
                          a: {targetNode: edge, nextService: {default: [{name: b}]}}
                          b: {}
                        """).faults()).extracting(Fault::message).isEmpty();
        ByteString workerSetting = edge.next();
        // The devices (2) have the master's address, and the nextService (2) of "a" names that device.
        assertThat(map(workerSetting, 2)).containsExactly(Map.entry("master", message(1, "10.0.0.1")));
        assertThat(map(map(workerSetting, 1).values().iterator().next(), 2))
                .containsEntry("default", message(1, message(1, "b", 2, "n", 3, "master")));
    }

    @Test
    void workerNameMustBeValidAndUniqueButAWorkerMayReconnect() throws Exception {
        Joined first = client.join("edge", "10.0.0.2");
        first.next();

        assertThat(client.join("edge", "10.0.0.3").whyEnded()).contains("connected from another address");
        assertThat(client.join("../edge", "10.0.0.3").whyEnded()).contains("NODE_NAME");
        assertThat(client.join("master", "10.0.0.3").whyEnded()).contains("is the master");
        // Simulates a restart of the worker that the master has not noticed.
        client.join("edge", "10.0.0.2").next();
        assertThat(first.whyEnded()).contains("has opened a new connection");
        // "unused" means that no microservice is assigned to the worker.
        assertThat(workerStates()).containsExactly("edge unused");
    }

    @Test
    void standbyBrokerRejectsCalls() throws Exception {
        Joined edge = client.join("edge", "10.0.0.2");
        edge.next();
        isLeader.set(false);

        assertThat(edge.whyEnded()).contains("on standby");
        assertThatThrownBy(() -> client.call("Apply", SETTING)).hasMessageContaining("UNAVAILABLE");
    }

    private ApplyResult apply(String text) throws ApplyException {
        return file.apply(text.getBytes(StandardCharsets.UTF_8));
    }

    private String currentServicesYml() {
        return new String(file.validText(), StandardCharsets.UTF_8);
    }

    private List<String> workerStates() {
        return workers.status().stream()
                .map(worker -> worker.name() + " " + worker.state())
                .toList();
    }
}
