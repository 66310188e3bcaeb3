package io.aion.system;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.OnServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code aionctl test}, which checks a services.yml against the cases in its services.test.yml, as a process. The
 * command starts its own RabbitMQ in a temporary "aion-sandbox" folder, and exits with 1 if a case fails. A case sends
 * the messages in {@code given}, and lists each service's inputs in {@code expect}.
 */
@OnServers
@Tag("more")
class TestFilesTest {

    @Test
    void everyExampleHasTestsAndPassesThem(@TempDir Path folder) throws IOException {
        try (Stream<Path> examples = Files.list(Programs.root().resolve("examples"))) {
            for (Path example : examples.toList()) {
                List<Path> tests = filesMatching(example, ".*\\.test\\.yml");
                assertThat(tests).as("tests of %s", example).isNotEmpty();
                for (Path test : tests) {
                    new Aionctl(folder, Map.of())
                            .run("test", test.toString().replace(".test.yml", ".yml"))
                            .exits(0);
                }
            }
        }
    }

    @Test
    void programThatNeverReadsOrKeepsExitingFailsItsTestWithAClearMessage(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("services.yml"), """
                microservices:
                  deaf: {command: [sh, -c, 'echo "trial: $AION_TRIAL"; exec sleep 600'], nextService: {default: [{name: end}]}}
                  broken: {command: [sh, -c, 'exit 4'], nextService: {default: [{name: end}]}}
                  end: {always: yes}
                """);
        Files.writeString(folder.resolve("services.test.yml"), """
                deaf: {given: [{to: deaf}], expect: {end: [{}]}}
                broken: {given: [{to: broken}], expect: {end: [{}]}}
                """);

        Aionctl.Result result = new Aionctl(folder, Map.of("TMPDIR", folder.toString()))
                .run("test", folder.toString(), "--wait", "5s")
                .exits(1);

        // The report includes the program's output, which shows that AION_TRIAL is set.
        assertThat(result.out())
                .contains(
                        "deaf-001 did not read its queue within 5s",
                        "trial: true",
                        "broken-001 exited repeatedly, most recently with exit code 4");
        assertThat(filesMatching(folder, "aion-sandbox.*")).isEmpty();
    }

    @Test
    void programHasFreshStateInEachTestAndItsTimersFollowSimulatedTime(@TempDir Path folder) throws IOException {
        // The program counts its inputs. After 10 minutes without one, it sends the count, or fails if that exceeds 3.
        Files.writeString(folder.resolve("Sum.java"), """
                void main() throws Exception {
                    var client = io.aion.client.MicroserviceClient.connect();
                    client.receive(work -> {
                        long count = work.state().get("count") instanceof Long before ? before : 0;
                        if (work.timer().isEmpty()) {
                            work.state().set("count", count + 1);
                            work.setTimer("silence", work.time().plusSeconds(600));
                        } else if (count > 3) {
                            throw new io.aion.messaging.GiveUp("too many");
                        } else {
                            work.finish(io.aion.kanban.Kanban.of(Map.of("count", count, "at", work.time().toString())));
                        }
                    });
                    client.await();
                }
                """);
        Files.writeString(folder.resolve("services.yml"), """
                microservices:
                  sum: {command: [java, -cp, '%s', $(AION_SERVICES_DIR)/Sum.java], nextService: {default: [{name: end}]}}
                  end: {always: yes}
                """.formatted(System.getProperty("java.class.path")));
        // Simulated time starts at 2026-01-01T00:00Z. Each case's name says when the timer fires, or that it fails.
        Files.writeString(folder.resolve("services.test.yml"), """
                called by a later kanban, and not yet again:
                  given: [{to: sum}, {wait: 11m}, {to: sum}, {wait: 9m}]
                  expect: {end: [{metadata: {count: 1, at: '2026-01-01T00:10:00Z'}}]}
                called by the end of a wait:
                  given: [{to: sum}, {to: sum}, {wait: 10m}]
                  expect: {end: [{metadata: {count: 2}}]}
                given up:
                  given: [{to: sum, every: 1s, for: 4s}, {wait: 1h}]
                  expect: {end: []}
                  dead: {sum: [{}]}
                """);

        new Aionctl(folder, Map.of("TMPDIR", folder.toString()))
                .run("test", folder.toString())
                .exits(0);
    }

    @Test
    void everyReceiverOfEveryRepetitionReadsThePayloadOfAStep(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("plate.txt"), "T1");
        Files.writeString(folder.resolve("Read.java"), """
                void main() throws Exception {
                    var client = io.aion.client.MicroserviceClient.connect();
                    client.receive(work ->
                            work.finish(io.aion.kanban.Kanban.of(Map.of("plate", new String(work.payload("photo"))))));
                    client.await();
                }
                """);
        Files.writeString(folder.resolve("services.yml"), """
                microservices:
                  camera: {nextService: {default: [{name: front}, {name: rear}]}}
                  front: &reader
                    command: [java, -cp, '%s', $(AION_SERVICES_DIR)/Read.java]
                    nextService: {default: [{name: end}]}
                  rear: *reader
                  end: {always: yes}
                """.formatted(System.getProperty("java.class.path")));
        Files.writeString(folder.resolve("services.test.yml"), """
                two photos for two readers:
                  given: [{from: camera, payloads: {photo: plate.txt}, every: 1s, for: 2s}]
                  expect: {end: [&read {metadata: {plate: T1}}, *read, *read, *read]}
                """);

        new Aionctl(folder, Map.of("TMPDIR", folder.toString()))
                .run("test", folder.toString())
                .exits(0);
        assertThat(folder.resolve("plate.txt")).hasContent("T1");
    }

    @Test
    void aKilledCommandLeavesNoProcessAndNoFile(@TempDir Path folder) throws Exception {
        // The program writes its PID to a file. AION turns $$$$ into the shell's $$.
        Files.writeString(folder.resolve("services.yml"), """
                microservices:
                  deaf: {command: [sh, -c, 'echo $$$$ > $(AION_SERVICES_DIR)/pid; exec sleep 600'], nextService: {default: [{name: end}]}}
                  end: {always: yes}
                """);
        Files.writeString(folder.resolve("services.test.yml"), "deaf: {given: [{to: deaf}], expect: {end: [{}]}}");
        ProcessBuilder builder =
                new ProcessBuilder(Programs.root().resolve("scripts/aionctl").toString(), "test", folder.toString());
        builder.environment().putAll(Map.of("TMPDIR", folder.toString(), "XDG_CACHE_HOME", folder.toString()));
        Process command = builder.start();
        try {
            await().atMost(Progress.LIMIT)
                    .until(() -> folder.resolve("pid").toFile().length() > 0);
        } finally {
            command.destroyForcibly();
        }
        Path program = Path.of("/proc", Files.readString(folder.resolve("pid")).strip(), "cwd");

        await().atMost(Progress.LIMIT)
                .until(() -> !Files.exists(program)
                        && filesMatching(folder, "aion-sandbox.*").isEmpty());
    }

    private static List<Path> filesMatching(Path folder, String pattern) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(path -> path.getFileName().toString().matches(pattern))
                    .toList();
        }
    }
}
