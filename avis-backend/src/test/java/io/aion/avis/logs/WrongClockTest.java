package io.aion.avis.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the retention of log lines, here one day, does not trust a sudden jump of the system clock. Each start
 * logs under a new service name, so the names show whose lines remain.
 */
@Timeout(60)
class WrongClockTest {

    @Test
    void clockJumpOfAYearDeletesNoLinesUntilTheNewTimeHasLastedForHours(@TempDir Path folder) throws Exception {
        Clock clock = Clock.systemUTC();
        Clock ahead = Clock.offset(clock, Duration.ofDays(365));
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inFolder(folder))) {
            assertThat(servicesAfterStart(store, clock, "before")).containsExactly("before");
            assertThat(servicesAfterStart(store, ahead, "jumped")).containsExactlyInAnyOrder("before", "jumped");
            assertThat(servicesAfterStart(store, ahead, "restarted"))
                    .containsExactlyInAnyOrder("before", "jumped", "restarted");
            // The new time is trusted once it has lasted for hours. By the following start, the old line has expired.
            Clock hoursLater = Clock.offset(ahead, Duration.ofHours(7));
            assertThat(servicesAfterStart(store, hoursLater, "stood")).contains("stood");
            assertThat(servicesAfterStart(store, hoursLater, "believed")).doesNotContain("before");
        }
    }

    /** Starts the logs, which applies the retention, and stores a line. Returns the services that still have lines. */
    private static List<String> servicesAfterStart(EmbeddedStore store, Clock clock, String service) throws Exception {
        try (Logs logs = new Logs(store, "clock", clock)) {
            logs.writer
                    .write(List.of(new LogLine(service, 0, StandardStream.ANY, LineLevel.NONE, 0, "a line")))
                    .get(30, TimeUnit.SECONDS);
            return logs.index.find(block -> true).stream()
                    .map(block -> block.service())
                    .toList();
        }
    }
}
