package io.aion.avis.userpages.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the alarm acknowledgements ("seen") in a file of an earlier release still apply. */
class SeenAlarmsTest {

    @Test
    void alarmAcknowledgedBeforeTheUpgradeStaysAcknowledgedUntilRaisedAgain(@TempDir Path folder) throws IOException {
        AtomicFile file = new AtomicFile(folder.resolve("seen-alarms.json"));
        // The key is the alarm's rule, the time it was raised, and its subject. "at" is in epoch milliseconds.
        file.write("{\"warm 2026-03-01T06:00:00Z f07\":{\"at\":1000,\"user\":\"night\"}}");
        SeenAlarms earlier = new SeenAlarms(file);
        assertThat(earlier.withLegacyAck(raisedAt("2026-03-01T06:00:00Z")).seen())
                .isEqualTo(new PlantAlarm.Acknowledgement("night", Instant.ofEpochSecond(1)));
        assertThat(earlier.withLegacyAck(raisedAt("2026-03-02T06:00:00Z")).seen())
                .isNull();
    }

    /** Returns an unacknowledged alarm of the rule "warm" (instance 1) about the fridge f07. */
    private static PlantAlarm raisedAt(String since) {
        return new PlantAlarm(
                "warm",
                1,
                "raised",
                "normal",
                "Too warm",
                since,
                JsonMapper.shared().createObjectNode().put("fridge", "f07"),
                null,
                null,
                null,
                null,
                null);
    }
}
