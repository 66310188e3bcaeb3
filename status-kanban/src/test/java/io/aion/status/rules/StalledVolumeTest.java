package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that an alarm rule keeps running while reading the stored revisions of services.yml blocks, as on a hung
 * volume. {@code host.follow} applies a services.yml, {@code put} queues a kanban (message) with a timestamp in ms, and
 * {@code take} waits for that many messages in a queue from {@code wires.tap}, which collects a rule's outputs by
 * routing key.
 */
@OnRabbitMq
class StalledVolumeTest extends HostedRules {

    private static final String RULES = """
              hot:
                readyMade: {alarm: {when: n > 80}}
                nextService: {default: [{name: tell}]}
              tell: {always: yes}
            """;

    @Test
    void alarmIsRaisedWhileTheRevisionsCannotBeRead() throws Exception {
        try (Wires wires = new Wires("hot", "tell");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("hot", "raised.1");
            host.follow(RULES);
            host.awaitAlarms("hot");
            // Reading a named pipe blocks until somebody writes to it.
            Path pipe = home.resolve("revisions/20250303T000000000Z-000000000000.yml");
            assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                    .isZero();
            try {
                await().atMost(SOON).until(host.file::isStalled);

                put(wires, "hot", 0, Map.of("n", 85));

                assertThat(take(wires, raised, 1).getFirst().kanban().metadata())
                        .containsEntry("n", 85L);
                assertThat(host.file.isStalled()).isTrue();
            } finally {
                // Opening the pipe for writing releases the blocked reader.
                try (var _ = new RandomAccessFile(pipe.toFile(), "rw")) {
                    Files.delete(pipe);
                }
            }
            await().atMost(SOON).until(() -> !host.file.isStalled());
        }
    }
}
