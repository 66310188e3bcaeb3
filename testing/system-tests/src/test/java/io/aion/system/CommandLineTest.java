package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests aionctl and the validation of services.yml on a running device, while kanban flow. Invalid files are reported
 * with their lines and change nothing, valid files cause no false errors, and every command works as documented. Each
 * call starts a process, so only every sixth sample file goes through aionctl, unless {@code -Daion.long=true} is set.
 * Each sample file lists its expected errors and warnings ("faults"). aionctl exits with 1 for a difference, 2 for a
 * usage error, 3 for an invalid file, and 5 for a refused request.
 */
@OnRabbitMq
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("more")
class CommandLineTest {

    private static final boolean LONG = Boolean.getBoolean("aion.long");
    /** The number of kanban (messages) that must pass the pipeline to show that it is running. */
    private static final int FLOWING = 20;

    private Device device;
    private Aionctl aionctl;
    /** The pipeline source, middle, sink, which records every kanban that is sent and received. */
    private Chain chain;
    /** The processes, RabbitMQ topology and services.yml, which no test may change. */
    private Snapshot before;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        // Use small limits, because AION warns if they exceed the machine's disk.
        device = Device.onShared(
                folder, "--aion.service-broker.queue-limit=1MB", "--aion.service-broker.log-limit=100MB");
        aionctl = device.aionctl();
        device.apply(services());
        chain = new Chain(device);
        chain.awaitHandled(FLOWING);
        await("every instance runs")
                .atMost(Progress.LIMIT)
                .until(
                        () -> Snapshot.processes(device),
                        processes -> processes.size() == 6
                                && processes.values().stream().allMatch(one -> one.startsWith("running")));
        awaitConsumersInStatistics();
        before = Snapshot.of(device);
    }

    /**
     * RabbitMQ's statistics lag by seconds. While they show the backlog from before a receiver started, a file without
     * that receiver gets a warning about stranded kanban.
     */
    private void awaitConsumersInStatistics() {
        for (String service : List.of("middle", "sink")) {
            String path = "/queues/" + device.host().name() + "/" + Names.beforeQueue(service, 1);
            await("RabbitMQ reports the consumer of " + service)
                    .atMost(Progress.LIMIT)
                    .until(() -> device.host().api().get(path).path("consumers").asInt(0) > 0);
        }
        byte[] otherServices = "microservices: {sensor: {startup: yes}}".getBytes(StandardCharsets.UTF_8);
        await("the service broker has read those statistics")
                .atMost(Progress.LIMIT)
                .until(() -> device.change("PUT", "/api/file?dryRun=true", otherServices)
                        .path("faults")
                        .isEmpty());
    }

    /** Checks that the tests lost and duplicated no kanban. */
    @AfterAll
    void stop() throws Exception {
        if (device == null) {
            return; // the start failed, and has reported why
        }
        try {
            Record record = chain.end("sink");
            record.verify();
            assertThat(record.handled()).noneMatch(Record.Handled::repeated);
        } finally {
            device.close();
        }
    }

    @Test
    void invalidFileOnDiskIsReportedWithItsLinesAndChangesNothing() throws Exception {
        List<SampleFile> samples = SampleFile.in("wrong");
        assertThat(samples).hasSizeGreaterThanOrEqualTo(40);
        byte[] good = Files.readAllBytes(device.servicesFile());
        for (SampleFile sample : samples) {
            Files.write(device.servicesFile(), sample.content());
            await(sample.name())
                    .atMost(Progress.LIMIT)
                    .untilAsserted(() -> assertExpectedFaults(device.get("/api/file/faults"), sample));
            assertThat(Snapshot.processes(device)).as(sample.name()).isEqualTo(before.processes());
        }
        assertUnchanged();
        Files.write(device.servicesFile(), good);
        await("the good file is back")
                .atMost(Progress.LIMIT)
                .until(() -> device.get("/api/file/faults").isEmpty());
        assertUnchanged();
    }

    @Test
    void invalidFileAppliedWithAionctlIsReportedWithItsLinesAndChangesNothing() throws Exception {
        List<SampleFile> samples = SampleFile.in("wrong");
        for (int i = 0; i < samples.size(); i += LONG ? 1 : 6) {
            SampleFile sample = samples.get(i);
            String stderr = aionctl.run("apply", "-f", sample.path().toString())
                    .exits(3)
                    .err();
            sample.expected().forEach(expected -> assertReported(stderr, sample, expected));
        }
        assertUnchanged();
    }

    @Test
    void validFileCausesNoFalseErrors() throws Exception {
        List<SampleFile> samples = SampleFile.in("right");
        assertThat(samples).hasSizeGreaterThanOrEqualTo(30);
        for (int i = 0; i < samples.size(); i++) {
            SampleFile sample = samples.get(i);
            JsonNode answer = device.change("PUT", "/api/file?dryRun=true", sample.content());
            assertExpectedFaults(answer.path("faults"), sample);
            // Applying any sample would change or remove the running service "source".
            assertThat(answer.path("changes").toString()).as(sample.name()).contains("source");
            if (LONG || i % 6 == 0) {
                assertDryRunReportsOnlyExpectedFaults(sample);
            }
        }
        // diff finds a difference for a sample, and none for the file in effect.
        aionctl.run("diff", "-f", samples.getFirst().path().toString()).exits(1);
        aionctl.run("diff", "-f", device.servicesFile().toString()).exits(0);
        assertUnchanged();
    }

    private void assertDryRunReportsOnlyExpectedFaults(SampleFile sample) {
        Aionctl.Result result = aionctl.run(
                        "apply", "--dry-run", "-f", sample.path().toString())
                .exits(0);
        sample.expected().forEach(expected -> assertReported(result.err(), sample, expected));
        assertThat(result.err().lines().filter(line -> line.contains(": error: ") || line.contains(": warning: ")))
                .as(sample.name())
                .hasSameSizeAs(sample.expected());
        assertThat(result.out()).as(sample.name()).contains("source");
    }

    @Test
    void everyCommandWorksAsDocumented() throws Exception {
        JsonNode services =
                aionctl.run("get", "services", "-o", "json").exits(0).json();
        assertThat(services).hasSize(6);
        assertThat(aionctl.run("get", "services").exits(0).out()).contains("source", "middle", "sink", "running");
        assertThat(aionctl.run("get", "services", "-o", "yaml").exits(0).out()).contains("name: middle");
        // Reads two lines of a watch, and then closes the pipe.
        assertThat(aionctl.head(2, "get", "services", "-w", "--every", "500ms", "--for", "60s", "-o", "json")
                        .exits(0)
                        .out()
                        .lines())
                .hasSizeGreaterThanOrEqualTo(2);
        assertThat(aionctl.run("get", "devices").exits(0).out()).contains("other");
        assertThat(aionctl.run("get", "file").exits(0).out()).contains("microservices:");
        assertThat(aionctl.run("describe", "service", "middle").exits(0).out()).contains("middle", "sink");
        assertThat(aionctl.run("describe", "service", "middle", "-o", "json")
                        .exits(0)
                        .json()
                        .isEmpty())
                .isFalse();
        aionctl.run("describe", "service", "nobody").exits(5);
        assertThat(aionctl.run("logs", "quiet", "--lines", "5").exits(0).out()).contains("hello from quiet");
        assertThat(aionctl.run("completion").exits(0).out()).contains("aionctl");
        assertThat(aionctl.run("top", "--for", "1s")
                        .exits(0)
                        .json()
                        .path("lost")
                        .asInt(-1))
                .isZero();
        assertThat(aionctl.run("dead", "list").exits(0).out()).contains("none");
        aionctl.run("get", "nothing").exits(2);
    }

    @Test
    void aKanbanThatIsSentIsFoundInTheLogAndTraced() {
        String flow = aionctl.run("send", "relay", "--metadata", "{\"who\": \"me\"}", "-o", "json")
                .exits(0)
                .json()
                .path("flow")
                .asString();
        await("the log has it")
                .atMost(Progress.LIMIT)
                .until(() -> !aionctl.run("get", "kanban", "--meta", "who=me", "-o", "json")
                        .exits(0)
                        .json()
                        .path("kanban")
                        .isEmpty());
        // A trace has one hop for each sender, and "(by hand)" is aionctl. The two reach the log in either order.
        await("the trace has both hops").atMost(Progress.LIMIT).untilAsserted(() -> {
            JsonNode hops = device.get("/api/trace/" + flow).path("hops");
            assertThat(hops).anyMatch(hop -> hop.path("service").asString().equals("(by hand)"));
            assertThat(hops).anyMatch(hop -> hop.path("service").asString().equals("relay"));
        });
        JsonNode trace = aionctl.run("trace", flow, "-o", "json").exits(0).json();
        JsonNode first = trace.path("hops").path(0);
        assertThat(first.path("service").asString()).as("%s", trace).isEqualTo("(by hand)");
        assertThat(first.path("metadata").path("who").asString()).isEqualTo("me");
        assertThat(aionctl.run("trace", flow).exits(0).out()).contains("relay");
    }

    @Test
    void failedCommandReportsTheCause() throws Exception {
        assertThat(aionctl.run("trace", "no-such-flow").exits(5).err()).contains("no kanban of flow no-such-flow");
        assertThat(aionctl.run("get", "kanban", "--from", "yesterday").exits(5).err())
                .contains("from must be a time such as");
        Path empty = Files.createTempFile("empty", ".yml");
        for (String command : new String[] {"apply", "diff"}) {
            assertThat(aionctl.run(command, "-f", empty.toString()).exits(3).err())
                    .contains("empty")
                    .contains("error: the file is empty");
        }
        Files.delete(empty);
        assertThat(aionctl.run("get", "services", "nobody").exits(5).err()).contains("'nobody' was not found");
    }

    /** Asserts that nothing changes now or at the next resyncs (every 2 s), and that kanban keep flowing. */
    private void assertUnchanged() throws IOException {
        int flowed = chain.handled();
        await("nothing changes")
                .during(Duration.ofSeconds(5))
                .atMost(Progress.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> Snapshot.of(device), snapshot -> {
                    assertThat(snapshot).isEqualTo(before);
                    return true;
                });
        chain.awaitHandled(flowed + FLOWING);
    }

    private static void assertExpectedFaults(JsonNode faults, SampleFile sample) {
        assertThat(faults).as(sample.name() + faults).hasSameSizeAs(sample.expected());
        for (SampleFile.Expected expected : sample.expected()) {
            assertThat(faults)
                    .as(sample.name())
                    .anyMatch(fault -> fault.path("line").asInt() == expected.line()
                            && fault.path("column").asInt() == expected.column()
                            && fault.path("severity").asString().equalsIgnoreCase(expected.severity())
                            && (fault.path("message").asString() + " ("
                                            + fault.path("hint").asString() + ")")
                                    .contains(expected.text()));
        }
    }

    /**
     * Asserts that a line reports the fault with its position first, as compilers do. aionctl itself rejects text that
     * is not UTF-8, with its own message.
     */
    private static void assertReported(String stderr, SampleFile sample, SampleFile.Expected expected) {
        String place = sample.path() + ":" + expected.line() + ":";
        assertThat(stderr.lines())
                .as("%s: %s", sample.name(), stderr)
                .anyMatch(line -> line.contains(place)
                        && line.contains(": " + expected.severity() + ": ")
                        && (line.contains(expected.text()) || line.contains("UTF-8")));
    }

    private static String services() {
        // The chain sends 20 kanban per second, without padding. With these three, there are six services.
        return "devices: {other: {addr: 192.0.2.1}}\n" + Chain.services(20, 0)
                + """
                  relay:
                    startup: yes
                    always: yes
                    command: %s
                    nextService:
                      default: [{name: listener}]
                  listener:
                    startup: yes
                    always: yes
                    command: %s
                  quiet:
                    withoutKanban: yes
                    always: yes
                    command: [sh, -c, "echo hello from quiet; exec sleep 86400"]
                """.formatted(Programs.part("Middle"), Programs.part("Moody"));
    }
}
