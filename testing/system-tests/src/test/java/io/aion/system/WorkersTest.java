package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests with aionctl how a master device distributes one services.yml to two workers, each of which gets its own "part"
 * of the file. The master has no address for press-1, as if that worker were behind a router. aionctl exits with 3 for
 * an invalid file, and with 7 for a rolled-back change.
 */
@Tag("more")
@OnRabbitMq
class WorkersTest {

    /** An order goes to both presses, from each to pack on press-2, and from there to the master. */
    private static final String FILE = """
            deviceName: master
            devices:
              press-1: {values: {plc: 10.0.4.1}}
              press-2: {addr: 127.0.0.1, aionPort: %d, values: {plc: 10.0.4.2}}
            microservices:
              orders: {command: %s, always: yes, nextService: {default: [{name: press}, {name: check}]}}
              press: {command: %2$s, always: yes, targetNode: press-*, nextService: {default: [{name: pack}]}}
              pack: {command: %2$s, always: yes, targetNode: press-2, nextService: {default: [{name: sink}]}}
              sink: {command: %s, always: yes}
              check: {command: %s, always: yes, targetNode: press-1}
              gauge: {targetNode: press-*, env: {PLC: "${value:plc}", PASSWORD: "${secret:plc}"}}
            """;

    /** A long timeout, because three devices that have just started share two cores. */
    private static final String TIMEOUT_OPTION = "--timeout=60s";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void oneFileRunsOnThreeDevices() throws Exception {
        int portOfPress2 = FreePorts.next();
        String file =
                FILE.formatted(portOfPress2, Programs.part("Middle"), Programs.part("Sink"), Programs.part("Moody"));
        try (Device master = device("master", FreePorts.next());
                Device press1 = device("press-1", FreePorts.next());
                Device press2 = device("press-2", portOfPress2)) {
            // A device becomes a worker only once it allows management: press-1 when it joins, and press-2 afterwards.
            press1.aionctl()
                    .run("device", "join", joinCode(master), "--manage", TIMEOUT_OPTION)
                    .exits(0);
            press2.aionctl()
                    .run("device", "join", joinCode(master), TIMEOUT_OPTION)
                    .exits(0);
            awaitStates(master, "press-1 unused");
            press2.aionctl()
                    .run("device", "allow", "master", "--manage", TIMEOUT_OPTION)
                    .exits(0);
            awaitStates(master, "press-1 unused, press-2 unused");

            aMissingSecretChangesNoDevice(master, press1, press2, file);
            assertThat(apply(master, file).exits(0).out())
                    .contains("on this device:", "on press-1:", "on press-2:", "  + microservice pack");
            eachPressAnswersAnOrder(master);
            theMasterShowsAllDevices(master);
            aHarmfulChangeIsRolledBackOnOneWorker(master, press1, press2, file);
            String changed = file.replace("10.0.4.2", "10.0.4.9");
            aChangeReachesOnlyItsWorker(master, press1, press2, changed);
            aHeldWorkerKeepsItsPart(master, press2, changed);
            aManualChangeOnAWorkerIsUndone(master, press1);
            aReconnectedWorkerGetsItsPartOnlyIfItAllowsManagement(
                    master, press1, changed.replace("10.0.4.1", "10.0.4.8"));
        }
    }

    private void aMissingSecretChangesNoDevice(Device master, Device press1, Device press2, String file)
            throws IOException {
        writeSecret(press1);
        soon().untilAsserted(() -> assertThat(apply(master, file).exits(3).err())
                .contains("'press-2' has no secret 'plc'")
                .doesNotContain("'press-1' has no secret"));
        // Each device still has only its initial file.
        assertThat(List.of(master, press1, press2))
                .allMatch(device -> revisions(device).size() == 1);
        writeSecret(press2);
        soon().until(() -> apply(master, file, "--dry-run").exit() == 0);
    }

    /**
     * Sends one order, which must reach the sink once from each press. The sink marks a first delivery as "first". The
     * service "check" dead-letters its copy, because the order says "give-up".
     */
    private static void eachPressAnswersAnOrder(Device master) {
        awaitStates(master, "press-1 current, press-2 current");
        // Wait for the worker's first report, because dead kanban from before it do not count as new.
        soon().until(() -> master.get("/api/workers").at("/0/health/complete").asBoolean(false));
        soon().until(() -> master.aionctl()
                        .run("send", "orders", "-m", "{\"do\":\"give-up\"}")
                        .exit()
                == 0);
        Path handled = master.data().resolve("sink_1/handled");
        soon().until(() -> Files.exists(handled)
                && Files.readAllLines(handled).stream()
                                .filter(line -> line.contains(" first "))
                                .count()
                        >= 2);
    }

    /** The master shows the failure of "check" on press-1 in the health report, the trace and the logs. */
    private static void theMasterShowsAllDevices(Device master) {
        soon().untilAsserted(() -> {
            JsonNode health = master.get("/api/workers").at("/0/health");
            assertThat(health.path("headline").asString(""))
                    .as(health.toString())
                    .isEqualTo("check moves kanban to the dead-letter queue");
            assertThat(health.path("reason").asString()).contains("it is no good");
            assertThat(health.at("/services/0/errorLines").asLong()).isPositive();
            assertThat(health.path("services"))
                    .anyMatch(service -> service.path("handled").asLong() > 0
                            && service.path("workMicros").asLong() > 0);
        });
        String flow =
                master.get("/api/workers/press-1/api/dead").at("/0/trail/flow").asString();
        soon().untilAsserted(() -> {
            Aionctl.Result trace = master.aionctl().run("trace", flow, TIMEOUT_OPTION);
            assertThat(trace.out()).as(trace.err()).contains("Failed in check on press-1");
            // Reduces each line of the trace to its device and service.
            assertThat(trace.out().lines().map(line -> line.replaceFirst("^(\\S+) +(\\S+) .*", "$1 $2")))
                    .containsSubsequence("master orders", "press-1 press", "press-2 pack", "master sink")
                    .containsOnlyOnce("press-1 press", "press-2 press")
                    .doesNotContain("press-1 orders", "press-2 orders", "master pack");
        });
        soon().untilAsserted(() -> assertThat(
                        master.aionctl().run("logs", "check", TIMEOUT_OPTION).out())
                .contains("press-1 check-1 | ERROR this one is no good"));
    }

    private void aHarmfulChangeIsRolledBackOnOneWorker(Device master, Device press1, Device press2, String file)
            throws IOException {
        List<String> parts = List.of(press1.text("/api/file"), press2.text("/api/file"));
        int revisions = revisions(press1).size() + revisions(press2).size();
        assertThat(apply(
                                master,
                                file
                                        + "  broken: {command: [/bin/false], startup: yes, always: yes, targetNode: press-*}\n")
                        .exits(5)
                        .err())
                .contains("broken: can't start", "gets its configuration in a later step", "aionctl rollout status");
        soon().until(() -> !master.get("/api/rollout").path("state").asString().equals("running"));

        assertThat(master.aionctl()
                        .run("rollout", "status", TIMEOUT_OPTION)
                        .exits(7)
                        .out())
                .contains("rolled back: broken ");
        awaitStates(master, "press-1 current, press-2 current");
        assertThat(List.of(press1.text("/api/file"), press2.text("/api/file"))).isEqualTo(parts);
        // One worker got the change and its rollback.
        assertThat(revisions(press1).size() + revisions(press2).size()).isEqualTo(revisions + 2);
    }

    private void aChangeReachesOnlyItsWorker(Device master, Device press1, Device press2, String file)
            throws IOException {
        JsonNode before = revisions(press1);
        assertThat(apply(master, file).exits(0).out())
                .isEqualTo("on press-2:\n  ~ microservice gauge env.PLC: 10.0.4.2 -> 10.0.4.9\n");
        awaitStates(master, "press-1 current, press-2 current");
        assertThat(press2.text("/api/file")).contains("10.0.4.9", "${secret:plc}");
        assertThat(revisions(press1)).isEqualTo(before);
        assertThat(before.path(0).path("author").path("via").asString()).isEqualTo("master");
    }

    /** A held worker gets no changes until it is released. */
    private void aHeldWorkerKeepsItsPart(Device master, Device press2, String file) throws IOException {
        // No kanban ever reaches gauge, so the previous change waits until an operator promotes it.
        soon().until(() -> master.get("/api/rollout")
                .path("summary")
                .asString()
                .contains("waiting for enough kanban to evaluate gauge"));
        master.aionctl().run("rollout", "promote", TIMEOUT_OPTION).exits(0);
        master.aionctl().run("device", "hold", "press-2", TIMEOUT_OPTION).exits(0);
        assertThat(apply(master, file.replace("10.0.4.9", "10.0.4.7")).exits(0).err())
                .contains("press-2: held");
        assertThat(press2.text("/api/file")).contains("10.0.4.9");

        apply(master, file).exits(0);
        master.aionctl().run("device", "release", "press-2", TIMEOUT_OPTION).exits(0);
        awaitStates(master, "press-1 current, press-2 current");
        assertThat(master.get("/api/workers")
                        .valueStream()
                        .map(worker -> worker.path("revision").asString()))
                .containsOnly(revisions(master).path(0).path("id").asString());
    }

    private static void aManualChangeOnAWorkerIsUndone(Device master, Device press1) {
        String part = press1.text("/api/file");
        assertThat(press1.apply(part.replace("10.0.4.1", "10.9.9.9"))
                        .path("faults")
                        .toString())
                .contains("will overwrite this change");
        soon().until(() -> press1.text("/api/file").equals(part));
        assertThat(master.aionctl().run("get", "devices").exits(0).out()).contains("was changed by hand");
    }

    private void aReconnectedWorkerGetsItsPartOnlyIfItAllowsManagement(Device master, Device press1, String file)
            throws IOException {
        press1.aionctl()
                .run("device", "allow", "master", "--no-manage", TIMEOUT_OPTION)
                .exits(0);
        press1.allInOne().kill();
        awaitStates(master, "press-1 away, press-2 current");
        assertThat(apply(master, file).exits(0).err()).contains("press-1: away");
        assertThat(master.aionctl()
                        .run("get", "services", TIMEOUT_OPTION)
                        .exits(0)
                        .out())
                .containsPattern("press-1 +\\d+[sm] +check +unknown");

        press1.allInOne().start();
        press1.awaitReady();
        awaitStates(master, "press-1 refused, press-2 current");
        assertThat(press1.text("/api/file")).contains("10.0.4.1");

        press1.aionctl()
                .run("device", "allow", "master", "--manage", TIMEOUT_OPTION)
                .exits(0);
        awaitStates(master, "press-1 current, press-2 current");
        assertThat(press1.text("/api/file")).contains("10.0.4.8");
    }

    private Device device(String name, int port) throws IOException {
        Path config = Files.createDirectories(folder.resolve(name).resolve("home/config"));
        Files.writeString(config.resolve("services.yml"), "deviceName: " + name + "\nmicroservices: {}\n");
        return Device.onShared(
                folder.resolve(name),
                "--aion.send-anything.device.address=127.0.0.1",
                "--aion.send-anything.device.port=" + port,
                "--aion.send-anything.original.port=0",
                "--aion.service-broker.rollout-step=12s",
                "--aion.service-broker.new-queue-pause=0s");
    }

    private static String joinCode(Device master) {
        return master.aionctl()
                .run("device", "invite", TIMEOUT_OPTION)
                .exits(0)
                .out()
                .strip();
    }

    private Aionctl.Result apply(Device master, String text, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("all.yml"), text);
        List<String> arguments = new ArrayList<>(List.of("apply", TIMEOUT_OPTION, "-f", file.toString()));
        arguments.addAll(List.of(options));
        return master.aionctl().run(arguments.toArray(String[]::new));
    }

    private static void writeSecret(Device device) throws IOException {
        Files.writeString(
                Files.createDirectories(device.home().resolve("secrets")).resolve("plc"), "sesame");
    }

    private static JsonNode revisions(Device device) {
        return device.get("/api/file/revisions");
    }

    /**
     * Waits for each worker's name and state: "unused" (no microservices), "current" (has its latest part), "away"
     * (unreachable) or "refused" (does not allow management).
     */
    private static void awaitStates(Device master, String states) {
        soon().untilAsserted(() -> {
            JsonNode workers = master.get("/api/workers");
            assertThat(workers.valueStream()
                            .map(worker -> worker.path("name").asString() + " "
                                    + worker.path("state").asString())
                            .collect(Collectors.joining(", ")))
                    .as(workers.toString())
                    .isEqualTo(states);
        });
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(120)).pollInterval(Duration.ofMillis(200));
    }
}
