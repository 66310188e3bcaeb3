package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests an alarm rule, named "beyond", that reads its limits from a CSV file while the file is edited.
 * {@code host.follow} applies a services.yml, and {@code put} queues a reading with a timestamp in ms after 08:00.
 * {@code awaitAlarms} and {@code awaitTrouble} wait for exactly the given alarms and health alerts.
 */
@OnRabbitMq
class LimitFilesTest extends HostedRules {

    private static final String FILE = "  beyond: {readyMade: {alarm: {limits: limits.csv}}}\n";
    // The text and start time of the alarms of machine p.
    private static final String HEAT = "p, heat is above 80 2025-03-02T08:00:00.000Z";
    private static final String BAR = "p, bar is above 5 2025-03-02T08:00:01.000Z";

    @Test
    void savedFileTakesEffectAndAnInvalidOneClearsNoAlarmEvenAfterARestart() throws Exception {
        try (Wires wires = new Wires("beyond")) {
            saveLimits("heat,80\nbar,5");
            try (Running host = new Running(wires, TestRedis.get())) {
                host.follow(FILE);
                put(wires, "beyond", 0, Map.of("machine", Map.of("name", "p"), "heat", 90));
                host.awaitAlarms("beyond", HEAT);

                saveLimits("heat,eighty");
                host.awaitTrouble("beyond FAILED");
                put(wires, "beyond", 1_000, Map.of("machine", Map.of("name", "p"), "bar", 6));
                host.awaitAlarms("beyond", HEAT, BAR);
            }
            try (Running host = new Running(wires, TestRedis.get())) {
                host.follow(FILE);
                host.awaitAlarms("beyond", HEAT, BAR);
                host.awaitTrouble("beyond FAILED");
                assertThat(host.host.troubles(List.of()).all().toString()).contains("limits.csv:2: error");

                saveLimits("bar,5");
                host.awaitTrouble();
                // The alarm of a removed row lasts 30 s longer. Readings with later times advance the rule's clock.
                AtomicLong time = new AtomicLong(System.currentTimeMillis()
                        - Instant.parse("2025-03-02T08:00:00Z").toEpochMilli());
                await().untilAsserted(() -> {
                    put(wires, "beyond", time.addAndGet(40_000), Map.of("machine", Map.of("name", "p"), "bar", 6));
                    assertThat(host.host.readState(new Instance("beyond", 1), HostedRules::alarms))
                            .hasValueSatisfying(alarms -> assertThat(alarms).hasSize(1));
                });
                assertThat(host.host
                                .readState(new Instance("beyond", 1), HostedRules::alarms)
                                .toString())
                        .contains("{machine.name=p, tag=bar}");
            }
        }
    }

    @Test
    void editedColumnMappingTakesEffectWithoutAnEditOfTheCsvFile() throws Exception {
        try (Wires wires = new Wires("beyond");
                Running host = new Running(wires, TestRedis.get())) {
            saveLimits("heat,80");
            // The file has no column Top. The next mapping reads its column "high" as the low limit.
            host.follow(FILE.replace("limits.csv", "limits.csv, columns: {high: Top}"));
            host.awaitTrouble("beyond FAILED");

            host.follow(FILE.replace("limits.csv", "limits.csv, columns: {low: high}"));
            host.awaitTrouble();
            put(wires, "beyond", 0, Map.of("machine", Map.of("name", "p"), "heat", 70));
            host.awaitAlarms("beyond", HEAT.replace("above", "below"));
        }
    }

    @Test
    void aRowThatWasInvalidBeforeDoesNotHoldBackOtherRows() throws Exception {
        try (Wires wires = new Wires("beyond");
                Running host = new Running(wires, TestRedis.get())) {
            saveLimits("heat,80\nbar,9\nrpm,fast");
            host.follow(FILE);
            host.awaitTrouble("beyond FAILED");

            saveLimits("heat,eighty\nbar,7\nrpm,fast");
            await().untilAsserted(
                            () -> assertThat(host.host.troubles(List.of()).all().toString())
                                    .contains("'eighty'", "The previous limits stay in effect"));
            saveLimits("heat,eighty\nbar,5\nrpm,fast");

            await().untilAsserted(() -> assertThat(host.host.limits("beyond").limitsOf("p"))
                    .extracting(limit -> limit.tag() + " " + limit.triggerText())
                    .containsExactlyInAnyOrder("heat high 80", "bar high 5"));
        }
    }

    @Test
    void otherRulesRunWhileALimitsFileIsStillBeingRead() throws Exception {
        // Reading a named pipe lasts until its writer closes it.
        Path pipe = home.resolve("limits.csv");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        try (Wires wires = new Wires("beyond", "stop");
                Running host = new Running(wires, TestRedis.get())) {
            host.follow(FILE + "  stop: {readyMade: {alarm: {when: pressed > 0, text: pressed}}}\n");
            put(wires, "beyond", 0, Map.of("machine", Map.of("name", "p"), "heat", 90));
            try (Writer writer = Files.newBufferedWriter(pipe)) {
                put(wires, "stop", 0, Map.of("pressed", 1));
                host.awaitAlarms("stop", "pressed 2025-03-02T08:00:00.000Z");

                Files.delete(pipe);
                saveLimits("heat,80");
                writer.write("tag,high\nheat,80");
            }
            host.awaitAlarms("beyond", HEAT);
        }
    }

    private void saveLimits(String rows) throws IOException {
        Files.writeString(home.resolve("limits.csv"), "tag,high\n" + rows);
    }
}
