package io.aion.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleOutput;
import io.aion.rules.RuleRunner;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.Seeds;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills status-kanban ({@code device.gateway()}) with SIGKILL while its rules (built-in processing steps) process
 * pressure readings. The windows' rows and the alarms must equal those of the same rules run in memory, each once and
 * in order. {@code -Daion.kills} sets the number of kills. A row is the output of a time window.
 */
@OnRabbitMq
@Tag("more")
class RuleKillTest {

    private static final int KILLS = Integer.getInteger("aion.kills", 2);
    private static final int READINGS_FOR_A_KILL = 400;
    private static final Duration LIMIT = Duration.ofSeconds(120);
    /** The readings' own times are a minute apart, so that no pause of a busy machine closes a window. */
    private static final long STEP = 60_000;

    private static final String SERVICES = """
            microservices:
              press: {always: yes, nextService: {default: [{name: to-bar}]}}
              to-bar:
                readyMade: {compute: {set: {bar: raw * 0.1}}}
                nextService: {default: [{name: rows}, {name: alarms}]}
              rows:
                readyMade: {window: {every: 5m, wait: 3m, fields: {bar: [min, mean, max, count]}}}
                nextService: {default: [{name: sink}]}
              alarms:
                readyMade: {alarm: {when: bar > 100, for: 3m}}
                nextService: {default: [{name: sink}]}
              sink: {always: yes, startup: yes}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final List<Map<String, ?>> rows = new CopyOnWriteArrayList<>();
    private final List<Map<String, ?>> alarms = new CopyOnWriteArrayList<>();
    private final List<Map<String, ?>> expectedRows = new ArrayList<>();
    private final List<Map<String, ?>> expectedAlarms = new ArrayList<>();

    private long time = System.currentTimeMillis();
    private final RuleRunner toBar = inMemory("to-bar");
    private final RuleRunner window = inMemory("rows");
    private final RuleRunner alarm = inMemory("alarms");

    @Test
    void killsChangeNoRowAndNoAlarm() {
        Seeds.once(random -> {
            try (Apart device = new Apart(folder, SERVICES);
                    MicroserviceClient sink = device.client("sink");
                    KanbanSender press = KanbanSender.open(
                            new BrokerAddress(device.amqp()),
                            SenderSettings.DEFAULT.withWaitForExchange(true),
                            Clock.systemUTC())) {
                sink.receive(work -> (work.trail().service().equals("rows") ? rows : alarms)
                        .add(work.kanban().metadata()));
                for (int kill = 0; kill < KILLS; kill++) {
                    int before = expectedRows.size();
                    device.gateway().kill();
                    send(press, random);
                    device.gateway().start();
                    // The next kill comes in the middle of this backlog.
                    int killAt = before + 1 + random.nextInt((expectedRows.size() - before) / 2);
                    await().atMost(LIMIT).pollInterval(Duration.ofMillis(1)).until(() -> rows.size() >= killAt);
                }
                device.gateway().kill();
                device.gateway().start();

                await().atMost(LIMIT)
                        .until(() -> rows.size() >= expectedRows.size() && alarms.size() >= expectedAlarms.size());
                assertThat(List.copyOf(rows)).isEqualTo(expectedRows);
                assertThat(List.copyOf(alarms)).isNotEmpty().isEqualTo(expectedAlarms);
            }
        });
    }

    /** Sends one round of readings, and computes their expected rows and alarms in memory. */
    private void send(KanbanSender press, Random random) throws InterruptedException {
        for (int i = 0; i < READINGS_FOR_A_KILL; i++) {
            time += STEP;
            // 0 to 400 bar, so three in four readings are above the alarm's limit.
            Kanban reading = Kanban.of(Map.of("raw", random.nextInt(4_000)));
            String id = KanbanId.newFlowId(Clock.fixed(Instant.ofEpochMilli(time), ZoneOffset.UTC));
            var unused = press.send(
                    PublishTarget.onAfterExchange("press", "default", 1), reading, Trail.first(id, "press", 1, 0));
            Kanban computed = toBar.receive(new RuleInput(reading, "", time, time), time)
                    .getFirst()
                    .kanban();
            RuleInput bar = new RuleInput(computed, "", time, time);
            window.receive(bar, time).stream().map(RuleOutput::metadata).forEach(expectedRows::add);
            alarm.receive(bar, time).stream().map(RuleOutput::metadata).forEach(expectedAlarms::add);
        }
    }

    private RuleRunner inMemory(String name) {
        ServicesFile file = ServicesParser.parse(SERVICES.getBytes(UTF_8), "services.yml")
                .file()
                .orElseThrow();
        return new RuleRunner(file.createRule(file.microservice(name).orElseThrow()), Map.of(), time);
    }
}
