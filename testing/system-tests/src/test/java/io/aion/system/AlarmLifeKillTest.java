package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.client.MicroserviceClient;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills status-kanban ({@code device.gateway()}), the process that runs alarms and windows, with SIGKILL in the middle
 * of a shift: once during an escalation, and once while the alarm is shelved (suppressed). "warm" is raised above the
 * fridge's limit {@code most}, "unseen" escalates it after 10 s, and "shift" summarizes each eight-hour shift.
 */
@OnRabbitMq
@Tag("more")
class AlarmLifeKillTest {

    private static final String SERVICES = """
            timeZone: Asia/Tokyo
            microservices:
              fridge:
                readyMade: {compute: {by: fridge, keep: {most: null}, where: $exists(temp)}}
                nextService: {default: [{name: warm}, {name: shift}]}
              warm:
                readyMade: {alarm: {by: fridge, when: temp > most}}
                nextService: {default: [{name: sink}, {name: unseen}], shelved: [{name: sink}, {name: unseen}]}
              unseen:
                readyMade: {alarm: {by: fridge, when: alarm.state = 'raised', for: 10s}}
                nextService: {raised: [{name: sink}], cleared: []}
              shift:
                readyMade: {window: {cron: "0 6,14,22 * * *", time: at, fields: {temp: [list, timeMean]}}}
                nextService: {default: [{name: sink}]}
              sink: {always: yes, startup: yes}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    /** Each alarm output at the sink, as its rule and routing key. */
    private final List<String> alarms = new CopyOnWriteArrayList<>();

    private final List<Map<String, ?>> shifts = new CopyOnWriteArrayList<>();

    @Test
    void killsChangeNeitherTheShiftSummaryNorTheAlarmOutputs() throws IOException {
        try (Apart device = new Apart(folder, SERVICES);
                MicroserviceClient sink = device.client("sink")) {
            sink.receive(work -> {
                if (work.trail().service().equals("shift")) {
                    shifts.add(work.kanban().metadata());
                } else {
                    alarms.add(work.trail().service() + " " + work.kanban().connectionKey());
                }
            });
            send(device, "'most': 7");
            sendReading(device, "06:00", 9);
            awaitAlarms(1);
            killAndRestart(device);
            awaitAlarms(2);

            device.aionctl()
                    .run("alarm", "shelve", "warm", "f07", "--for", "1h", "--reason", "Repair")
                    .exits(0);
            sendReading(device, "08:00", 4);
            killAndRestart(device);
            sendReading(device, "10:00", 12);
            sendReading(device, "14:01", 12);
            await().atMost(Duration.ofMinutes(2)).until(() -> !shifts.isEmpty());
            awaitAlarms(4);
            assertThat(alarms).containsExactly("warm raised", "unseen raised", "warm shelved", "warm cleared");

            device.aionctl().run("alarm", "unshelve", "warm", "f07").exits(0);
            awaitAlarms(5);
            assertThat(alarms.get(4)).isEqualTo("warm raised");
            assertThat(shifts).hasSize(1);
            // The time-weighted mean from 06:00 to 14:00 is (2 h * 9 + 2 h * 4 + 4 h * 12) / 8 h.
            assertThat(shifts.getFirst().get("temp")).isEqualTo(Map.of("list", List.of(9L, 4L, 12L), "timeMean", 9.25));
        }
    }

    private void awaitAlarms(int count) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(alarms).hasSizeGreaterThanOrEqualTo(count));
    }

    private static void killAndRestart(Apart device) throws IOException {
        device.gateway().kill();
        device.gateway().start();
        device.awaitReady();
    }

    private static void sendReading(Apart device, String time, int temp) {
        send(device, "'at': '2026-03-02T%s:00+09:00', 'temp': %d".formatted(time, temp));
    }

    private static void send(Apart device, String fields) {
        device.aionctl()
                .run("send", "fridge", "-m", ("{'fridge': 'f07', " + fields + "}").replace('\'', '"'))
                .exits(0);
    }
}
