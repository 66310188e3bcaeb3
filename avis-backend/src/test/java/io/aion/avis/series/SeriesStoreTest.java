package io.aion.avis.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ShowItem.FieldPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the store saves the time series behind charts to disk. A "curve" is a series' history over a time span. */
class SeriesStoreTest {

    /** The recorded field: "bar" of the microservice "press". */
    private static final FieldPath BAR = new FieldPath("press", "bar");

    private static final long NOW = Duration.ofDays(20_000).toMillis();
    /** The span of a curve in milliseconds, as a request parameter. */
    private static final String HOUR = "3600000";

    @TempDir
    Path folder;

    @Test
    void saveAppendsOnlyNewPointsAndATornWriteLosesNoHistory() throws IOException {
        SeriesStore store = open();
        for (int second = 10; second < 3_000; second++) {
            store.add(BAR, NOW - second * 1_000L, second);
        }
        store.save();
        String before = Files.readString(file());

        store.add(BAR, NOW, 240);
        store.save();

        assertThat(Files.readString(file())).startsWith(before).hasSizeLessThan(before.length() + 200);
        // A torn write leaves an incomplete last line.
        Files.writeString(file(), "\nAAAAAQ\0\0", StandardOpenOption.APPEND);
        assertThat(open().curve(BAR, HOUR)).isEqualTo(store.curve(BAR, HOUR));
    }

    @Test
    void fileSizeStaysBounded() throws IOException {
        SeriesStore store = open();
        for (int save = 0; save < 30; save++) {
            for (int step = 0; step < 700; step++) {
                store.add(BAR, NOW - step * 5_000L, save);
            }
            store.save();
        }

        // The store compacts a file when it reaches 450,000 bytes.
        assertThat(Files.size(file())).isLessThan(500_000);
        assertThat(open().curve(BAR, HOUR)).isEqualTo(store.curve(BAR, HOUR));
    }

    private SeriesStore open() {
        SeriesStore store = new SeriesStore(folder, Clock.fixed(Instant.ofEpochMilli(NOW), ZoneOffset.UTC));
        store.recordOnly(Set.of(BAR), Stream::of);
        return store;
    }

    private Path file() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findFirst().orElseThrow();
        }
    }
}
