package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.routes.InstanceRoutes;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.RoutesFile;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests that a rule (a built-in processing step) adopts a new services.yml only when the service broker has recorded
 * the rule's new routes in RabbitMQ. Until then it keeps running on the old file. {@code host.follow} applies a file,
 * {@code put} queues a kanban (message) with a timestamp in ms, and {@code awaitAlarms("hot")} waits until that rule
 * runs without an alarm. {@code host.host.revision()} identifies the file that the rules run on, and
 * {@code host.file.revision()} the newest file.
 */
@OnRabbitMq
class RoutesBeforeWorkTest extends HostedRules {

    private static final String OLD = "  hot: {readyMade: {alarm: {when: n > 90}}}\n";
    /** Lowers the limit and adds a receiver. A reading between 80 and 90 shows which file is in effect. */
    private static final String LOWERED = """
              hot:
                readyMade: {alarm: {when: n > 80}}
                nextService: {default: [{name: tell}]}
              tell: {always: yes}
            """;

    @Test
    void loweredLimitAppliesOnlyOnceItsNewRouteIsRecordedEvenAfterARestart() throws Exception {
        try (Wires wires = new Wires("hot", "tell")) {
            // A receipt shows that the rule has handled a kanban without an output.
            String receipts = wires.tap("hot", Names.receiptKey(1));
            try (Running host = new Running(wires, TestRedis.get())) {
                host.follow(OLD);
                recordRoutes(OLD);
                host.awaitAlarms("hot");
                host.follow(LOWERED);
                recordRoutes(OLD);
                put(wires, "hot", 0, Map.of("n", 85));
                take(wires, receipts, 1);
                host.awaitAlarms("hot");
                assertThat(host.host.revision()).isNotEqualTo(host.file.revision());
            }
            // After a restart, the new routes are still missing, so the rule starts on the previous file.
            try (Running host = new Running(wires, TestRedis.get())) {
                host.file.reload();
                put(wires, "hot", 1_000, Map.of("n", 86));
                take(wires, receipts, 1);
                host.awaitAlarms("hot");

                String raised = wires.tap("hot", "raised.1");
                recordRoutes(LOWERED);
                await().atMost(SOON).until(() -> host.host.revision().equals(host.file.revision()));
                put(wires, "hot", 2_000, Map.of("n", 87));
                assertThat(take(wires, raised, 1).getFirst().kanban().metadata())
                        .containsEntry("n", 87L);
            }
        }
    }

    @Test
    void kanbanThatArrivesDuringThePauseIsCheckedAgainstTheNewLimit() throws Exception {
        try (Wires wires = new Wires("hot", "tell");
                Running host = new Running(wires, TestRedis.get())) {
            wires.tap("hot", Names.receiptKey(1));
            String raised = wires.tap("hot", "raised.1");
            pauseForEdit(host);
            put(wires, "hot", 0, Map.of("n", 85));

            recordRoutes(LOWERED);
            assertThat(take(wires, raised, 1).getFirst().kanban().metadata()).containsEntry("n", 85L);
        }
    }

    @Test
    void alarmsContinueIfTheServiceBrokerNeverEndsThePause() throws Exception {
        try (Wires wires = new Wires("hot", "tell");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("hot", "raised.1");
            pauseForEdit(host);
            // The pause times out, and the rule resumes on the old file, whose limit 95 exceeds too.
            put(wires, "hot", 0, Map.of("n", 95));

            take(wires, raised, 1);
            assertThat(host.host.readyFor()).isEmpty();
            assertThat(host.host.revision()).isNotEqualTo(host.file.revision());
        }
    }

    @Test
    void aRuleThatChangesTogetherWithItsReceiverWaitsForTheServiceBroker() throws Exception {
        // Changes the limit and the receiver's environment, but no route.
        String edited = LOWERED.replace("80", "70").replace("always: yes", "always: yes, env: {UNIT: bar}");
        try (Wires wires = new Wires("hot", "tell");
                Running host = new Running(wires, TestRedis.get())) {
            String receipts = wires.tap("hot", Names.receiptKey(1));
            host.follow(LOWERED);
            recordRoutes(LOWERED);
            host.awaitAlarms("hot");
            host.follow(edited);
            put(wires, "hot", 0, Map.of("n", 75));
            take(wires, receipts, 1);
            host.awaitAlarms("hot");
            assertThat(host.host.revision()).isNotEqualTo(host.file.revision());

            recordRoutes(edited);
            await().atMost(SOON).until(() -> host.host.revision().equals(host.file.revision()));
        }
    }

    @Test
    void routesFileWithoutAPauseIdIsReadable() throws Exception {
        Files.writeString(home.resolve(".routes.json"), "{\"revision\":\"\",\"fingerprints\":{},\"overdue\":{}}");
        assertThat(new RoutesFile(home.resolve("revisions")).read())
                .contains(new RoutesFile.State("", Map.of(), Map.of(), "", Map.of(), true));
    }

    /**
     * Lowers the limit, and asks the rule to pause, as the service broker does before it changes the routes.
     * {@code readyFor()} returns the new revision once the rule has paused.
     */
    private void pauseForEdit(Running host) throws Exception {
        host.follow(OLD);
        recordRoutes(OLD);
        host.awaitAlarms("hot");
        host.follow(LOWERED);
        assertThat(host.host.readyFor()).isNotEqualTo(host.file.revision());
        // Any new pause ID requests a pause.
        recordRoutes(OLD, "first");
        await().atMost(SOON).until(() -> host.host.readyFor().equals(host.file.revision()));
    }

    @Test
    void aProgramThatBecomesARuleWaitsWithItsBacklog() throws Exception {
        String program = "  hot: {always: yes}\n";
        try (Wires wires = new Wires("hot", "tell");
                Running host = new Running(wires, TestRedis.get())) {
            wires.tap("hot", "#");
            host.follow(program);
            recordRoutes(program);
            put(wires, "hot", 0, Map.of("n", 85));
            host.follow(LOWERED);
            // A health alert says that the new rule waits for its routes.
            await().atMost(SOON)
                    .until(() -> host.host.troubles(List.of()).all().toString().contains("its routes"));

            String raised = wires.tap("hot", "raised.1");
            recordRoutes(LOWERED);
            assertThat(take(wires, raised, 1).getFirst().kanban().metadata()).containsEntry("n", 85L);
        }
    }

    @Test
    void staleRoutesRecordFromAnOlderReleaseBlocksNoRule() throws Exception {
        keepRevision(OLD);
        recordRoutes(OLD);
        // Stores a newer file without updating the routes record, as an older release of AION does after a downgrade.
        keepRevision(LOWERED);
        try (Wires wires = new Wires("hot", "tell");
                Running host = new Running(wires, TestRedis.get())) {
            host.file.reload();
            await().atMost(SOON).until(() -> host.host.revision().equals(host.file.revision()));
        }
    }

    @Test
    void otherRulesRunWhileANewRuleReadsItsLimitsAndLacksItsRoutes() throws Exception {
        // Reading a named pipe lasts until its writer closes it.
        Path pipe = home.resolve("limits.csv");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        try (Wires wires = new Wires("hot", "beyond");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("hot", "raised.1");
            host.follow(OLD);
            recordRoutes(OLD);
            host.awaitAlarms("hot");
            host.follow(OLD + "  beyond: {readyMade: {alarm: {limits: limits.csv}}}\n");
            try (Writer writer = Files.newBufferedWriter(pipe)) {
                // The last look at the routes becomes older than the 1.5 s that a held rule accepts.
                await().pollDelay(Duration.ofSeconds(2)).until(() -> true);
                Files.delete(pipe);
                Files.writeString(pipe, "tag,high\nheat,80");
                writer.write("tag,high\nheat,80");
                put(wires, "hot", 0, Map.of("n", 95));
                assertThat(take(wires, raised, 1).getFirst().kanban().metadata())
                        .containsEntry("n", 95L);
            }
        }
    }

    @Test
    void windowWaitsForThePlanOfAnEditAndThenForItsDetour() throws Exception {
        String sum = "  sum: {readyMade: {window: {every: 100ms, wait: 100ms, fields: {n: [sum]}}}}\n";
        try (Wires wires = new Wires("sum");
                Running host = new Running(wires, TestRedis.get());
                Connection connection = wires.host().connect()) {
            String rows = wires.tap("sum", "default.1");
            String detour = Names.beforeQueue("sum", 1) + Names.UNPACKED_SUFFIX;
            Channel channel = connection.createChannel();
            channel.queueDeclare(detour, true, false, false, Map.of());
            channel.basicPublish("", detour, null, new byte[0]);
            keepRevision(sum);
            recordRoutes(sum, "", Map.of(), true);
            host.file.reload();
            put(wires, "sum", 0, Map.of("n", 1));

            // Each wait is longer than the 1.2 s after which the window would normally close.
            await().during(Duration.ofSeconds(3)).until(() -> wires.host().countMessages(rows) == 0);
            recordRoutes(sum, "", Map.of(detour, "sum"), false);
            await().during(Duration.ofSeconds(3)).until(() -> wires.host().countMessages(rows) == 0);
            put(wires, "sum", 1, Map.of("n", 4));
            wires.delete(detour);

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata()).containsEntry("n", Map.of("sum", 5L));
        }
    }

    @Test
    void windowWaitsForThePlanAfterAnUpgradeDuringARename() throws Exception {
        String sum = "  sum: {readyMade: {window: {every: 100ms, wait: 100ms, fields: {n: [sum]}}}}\n";
        String renamed = sum.replace("sum: {", "total: {renamedFrom: sum, ");
        try (Wires wires = new Wires("sum", "total");
                Running host = new Running(wires, TestRedis.get())) {
            String rows = wires.tap("total", "default.1");
            put(wires, "total", 0, Map.of("n", 1));
            put(wires, "sum", 1, Map.of("n", 4));
            keepRevision(sum);
            keepRevision(renamed);
            recordRoutes(renamed);
            // The service broker of an earlier release does not record its detours.
            Path routes = home.resolve(".routes.json");
            ObjectNode record = (ObjectNode) JsonMapper.shared().readTree(routes);
            Files.writeString(
                    routes, record.remove(List.of("detours", "awaitsPlan")).toString());
            host.file.reload();

            // The wait is longer than the 1.2 s after which the window would normally close.
            await().during(Duration.ofSeconds(4)).until(() -> wires.host().countMessages(rows) == 0);
            // Simulates the new service broker, which moves the reading from the old queue and deletes that queue.
            recordRoutes(renamed, "", Map.of(Names.beforeQueue("sum", 1), "total"), false);
            put(wires, "total", 1, Map.of("n", 4));
            wires.delete(Names.beforeQueue("sum", 1));

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata()).containsEntry("n", Map.of("sum", 5L));
        }
    }

    /** Records the routes of these microservices, as the service broker does. */
    private void recordRoutes(String microservices) throws IOException {
        recordRoutes(microservices, "");
    }

    private void recordRoutes(String microservices, String pauseId) throws IOException {
        recordRoutes(microservices, pauseId, Map.of(), false);
    }

    private void recordRoutes(String microservices, String pauseId, Map<String, String> detours, boolean awaitsPlan)
            throws IOException {
        ServicesFile file = ServicesParser.parse(
                        ("microservices:\n" + microservices).getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        Map<String, String> fingerprints = new HashMap<>();
        file.microservices()
                .forEach((name, service) ->
                        fingerprints.put(name, InstanceRoutes.of(file).fingerprint(service)));
        new RoutesFile(home.resolve("revisions")).write(fingerprints, Map.of(), pauseId, detours, awaitsPlan);
    }
}
