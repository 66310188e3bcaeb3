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

@Timeout(60)
class WrongClockTest {

    @Test
    void aClockThatJumpsAYearAheadRemovesNoLineAlsoAfterAnotherStart(@TempDir Path folder) throws Exception {
        Clock clock = Clock.systemUTC();
        Clock ahead = Clock.offset(clock, Duration.ofDays(365));
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inFolder(folder))) {
            assertThat(services(store, clock, "before")).containsExactly("before");
            assertThat(services(store, ahead, "jumped")).containsExactlyInAnyOrder("before", "jumped");
            assertThat(services(store, ahead, "restarted")).containsExactlyInAnyOrder("before", "jumped", "restarted");
            Clock stood = Clock.offset(ahead, Duration.ofHours(7));
            assertThat(services(store, stood, "stood")).contains("stood");
            assertThat(services(store, stood, "believed")).doesNotContain("before");
        }
    }

    /** Who has lines when a start has removed what is too old, and has stored a line of this service. */
    private static List<String> services(EmbeddedStore store, Clock clock, String service) throws Exception {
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
