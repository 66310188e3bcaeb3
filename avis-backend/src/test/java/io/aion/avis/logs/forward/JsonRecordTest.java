package io.aion.avis.logs.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how the timestamp of a JSON log record is parsed. A number may be in seconds, milliseconds, microseconds or
 * nanoseconds since the epoch.
 */
class JsonRecordTest {

    private static final long EVENT_TIME =
            Instant.parse("2026-01-31T10:00:00.250Z").toEpochMilli();
    /** An arbitrary arrival time that differs from every parsed time. */
    private static final long ARRIVAL = 7;

    /**
     * Returns the timestamp, in epoch milliseconds, of a record with these fields. Single quotes stand for double
     * quotes.
     */
    private static long timestampOf(String fields) {
        String json = "{'log': 'x', " + fields + "}";
        return new JsonRecord(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                .toReceivedRecord("", ARRIVAL)
                .timestamp();
    }

    @Test
    void timeMayBeANumberOrTextWithAnyZoneFormat() {
        for (String time : List.of(
                "'2026-01-31T19:00:00.25+09:00'",
                "'2026-01-31T19:00:00.250+0900'",
                "'2026-01-31T19:00:00.250000000+09'",
                "'2026-01-31 06:30:00,250 -0330'",
                "'2026-01-31 19:00:00.25 +0900 JST'",
                "'2026-01-31 10:00:00.250 UTC'",
                "'2026-01-31T10:00:00.250Z'",
                "1769853600.25",
                "'1769853600.25'",
                "1769853600250",
                "1769853600250000",
                "1769853600250000000")) {
            assertThat(timestampOf("'time': " + time)).as(time).isEqualTo(EVENT_TIME);
        }
        assertThat(timestampOf("'time': 1769853600")).isEqualTo(EVENT_TIME - 250);
    }

    @Test
    void invalidTimeFallsBackToTheNextFieldOrTheArrivalTime() {
        for (String time : List.of(
                "0.25", "-1", "1e400", "null", "{}", "'soon'", "'2026-13-45T10:00:00Z'", "'2026-01-31 10:00:00'")) {
            assertThat(timestampOf("'time': " + time)).as(time).isEqualTo(ARRIVAL);
            assertThat(timestampOf("'time': " + time + ", '@timestamp': 1769853600.25"))
                    .as(time)
                    .isEqualTo(EVENT_TIME);
        }
    }
}
