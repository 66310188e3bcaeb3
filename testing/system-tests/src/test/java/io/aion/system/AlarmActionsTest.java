package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.messaging.SenderSettings;
import io.aion.testing.OnRabbitMq;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the operator actions on alarms with aionctl: acknowledge ("seen"), shelve (suppress for a time) and forget.
 * Their effects must survive a SIGKILL of {@code device.gateway()}, the process that runs the alarms. The rule "limit"
 * remembers each fridge's maximum temperature, {@code most}.
 */
@OnRabbitMq
@Tag("more")
class AlarmActionsTest {

    private static final String SERVICES = """
            microservices:
              limit:
                readyMade: {compute: {by: fridge, keep: {most: 7.5, label: null}, where: $exists(temp)}}
                nextService: {default: [{name: warm}]}
              warm:
                readyMade: {alarm: {by: fridge, when: temp > most, text: "{fridge} is above {most}"}}
                nextService: {default: [{name: sink}], seen: [{name: sink}]}
              beyond:
                readyMade: {alarm: {limits: limits.csv}}
                nextService: {default: [{name: sink}], seen: [{name: sink}]}
              sink: {always: yes, startup: yes}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    /** Each output at the sink, as its routing key and its fridge number or tag, such as "raised 1". */
    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void storedLimitsAcknowledgementsAndShelvingSurviveAKill() throws Exception {
        Path config = Files.createDirectories(folder.resolve("home/config"));
        Files.writeString(config.resolve("limits.csv"), "tag,high\nheat,80\nbar,5\n");
        try (Apart device = new Apart(folder, SERVICES);
                MicroserviceClient sink = MicroserviceClient.connect(
                        InstanceEnvironment.of(Map.of(
                                "SERVICE_NAME",
                                "sink",
                                "AION_AMQP_URL",
                                device.amqp(),
                                "AION_HOME",
                                folder.toString())),
                        SenderSettings.DEFAULT,
                        Clock.systemUTC())) {
            sink.receive(work -> received.add(work.kanban().connectionKey() + " "
                    + work.kanban()
                            .metadata()
                            .getOrDefault("fridge", work.kanban().metadata().get("tag"))));
            Aionctl ctl = device.aionctl();
            // Fridge 1 gets a limit of 4, and fridge 2 keeps the default of 7.5.
            send(ctl, 1, "most", 4);
            send(ctl, 1, "temp", 5);
            send(ctl, 2, "temp", 9);
            awaitReceived("raised 1", "raised 2");

            // Refused: no fridge named although two have alarms, an unknown fridge, and too long a time.
            assertThat(ctl.run("alarm", "seen", "warm").err()).contains("specify the value");
            assertThat(ctl.run("alarm", "seen", "warm", "3").err()).contains("no such alarm");
            assertThat(ctl.run("alarm", "shelve", "warm", "1", "--for", "31d", "--reason", "Repair")
                            .err())
                    .contains("up to 30d");
            ctl.run("alarm", "seen", "warm", "2").exits(0);
            ctl.run("alarm", "shelve", "warm", "1", "--for", "2h", "--reason", "Repair")
                    .exits(0);
            device.gateway().kill();
            device.gateway().start();
            device.awaitReady();
            send(ctl, 1, "temp", 3);
            send(ctl, 1, "temp", 6);
            // Shelving also acknowledges. The shelved alarm of fridge 1 clears at 3, and is not raised again at 6.
            awaitReceived("seen 2", "seen 1", "cleared 1");

            assertThat(ctl.run("get", "alarms").exits(0).out())
                    .containsSubsequence("raised", "2 is above 7.5", "shelved", "1 is above 4", "Repair");
            assertThat(ctl.run("get", "alarms", "-o", "json")
                            .json()
                            .at("/0/seen/at")
                            .isString())
                    .isTrue();
            assertThat(ctl.run("describe", "limit").exits(0).out()).contains("1  {\"most\":4,\"label\":null}");
            // Fridge 1 is still too warm, so unshelving raises its alarm again. Forgetting fridge 2 clears its alarm.
            ctl.run("alarm", "unshelve", "warm", "1").exits(0);
            awaitReceived("raised 1");
            ctl.run("forget", "warm", "2").exits(0);
            awaitReceived("cleared 2");
            checkActionsOnTags(ctl);
        }
    }

    /** An action names one tag of machine p ("p, bar"), or all its tags ("p"). */
    private void checkActionsOnTags(Aionctl ctl) {
        ctl.run("send", "beyond", "-m", "{\"machine\": {\"name\": \"p\"}, \"heat\": 90, \"bar\": 6}")
                .exits(0);
        awaitReceived("raised heat", "raised bar");
        ctl.run("alarm", "seen", "beyond", "p, bar").exits(0);
        awaitReceived("seen bar");
        ctl.run("alarm", "seen", "beyond", "p").exits(0);
        awaitReceived("seen heat");
        await().untilAsserted(() -> assertThat(ctl.run("get", "alarms").out()).contains("2 of 2 limits are checked"));
        ctl.run("forget", "beyond", "p, heat").exits(0);
        awaitReceived("cleared heat");
        ctl.run("forget", "beyond", "p").exits(0);
        awaitReceived("cleared bar");
    }

    private static void send(Aionctl ctl, int fridge, String field, int value) {
        ctl.run("send", "limit", "-m", "{\"fridge\": %d, \"%s\": %d}".formatted(fridge, field, value))
                .exits(0);
    }

    private void awaitReceived(String... expected) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(received).containsExactly(expected));
        received.subList(0, expected.length).clear();
    }
}
