package io.aion.avis.picks;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LogRetention;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.avis.picks.state.StoredService;
import io.aion.avis.series.Curve;
import io.aion.avis.series.SeriesStore;
import io.aion.services.ShowItem.FieldPath;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the current code reads the log lines, picks (important log lines) and curves (time series) that a release
 * stored in {@code testing/system-tests/stored}. They come from a microservice named "gauge". They expire, so the tests
 * fix the clock at the time of that release.
 */
class ReleasedStateTest {

    @TempDir
    static Path unpacked;

    private static Curve curve;
    private static Clock releaseClock;

    @BeforeAll
    static void unpack() throws Exception {
        Process tar = new ProcessBuilder(
                        "tar", "-xzf", "../testing/system-tests/stored/a26fb969.tar.gz", "-C", unpacked.toString())
                .start();
        assertThat(tar.waitFor()).isZero();
        curve = JsonMapper.shared().readValue(unpacked.resolve("curve.json"), Curve.class);
        releaseClock = Clock.fixed(Instant.ofEpochMilli(curve.to()), ZoneOffset.UTC);
    }

    @Test
    void storedCurveIsUnchanged() {
        FieldPath bar = new FieldPath("gauge", "bar");
        SeriesStore series = new SeriesStore(unpacked.resolve("state/home/avis/pages/curves"), releaseClock);
        series.recordOnly(Set.of(bar), Stream::of);

        // The last hour, in milliseconds.
        assertThat(series.curve(bar, "3600000").points()).isNotEmpty().isEqualTo(curve.points());
    }

    @Test
    void storedLinesAndPicksAreLoaded() throws Exception {
        BlockIndex index = new BlockIndex();
        try (EmbeddedStore server = EmbeddedStore.open(StoreOptions.inFolder(unpacked.resolve("state/store")));
                LogStore logs = new LogStore(StoreDatabase.connect(server.url() + "/aion", Duration.ofSeconds(30)));
                LogWriter writer = new LogWriter(
                        logs, index, new LogRetention(Duration.ofDays(1).toMillis(), 1 << 20), releaseClock, _ -> {})) {
            writer.start();
            writer.indexLoaded().get(60, TimeUnit.SECONDS);
            List<String> texts = new ArrayList<>();
            index.find(_ -> true)
                    .forEach(block ->
                            logs.read(block, line -> texts.add(line.line().text())));

            assertThat(texts).contains("ERROR the gauge sticks");
            assertThat(index.readPositions()).containsKey("gauge-001");
            assertThat(new PickStore(logs).load())
                    .extracting(StoredService::name)
                    .contains("gauge");
        }
    }
}
