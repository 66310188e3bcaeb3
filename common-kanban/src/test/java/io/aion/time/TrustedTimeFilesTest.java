package io.aion.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/**
 * Tests the time by which a client judges the age of files when the wall clock may be wrong. It comes from two
 * timestamps: a file of AION's cleanup service (the sweeper), and a marker that the client's last cleanup left.
 *
 * <p>Each case gives hours before now: {@code aion} for the sweeper's file, {@code looked} for the marker, and
 * {@code date} for the expected result. {@code notes} says whether the marker must be renewed.
 */
class TrustedTimeFilesTest {

    private static final Instant NOW = Instant.parse("2026-06-01T08:00:00Z");

    @Test
    void trustedTimeMatchesTheConformanceCasesOfAllClients(@TempDir Path home) throws Exception {
        Map<String, List<Map<String, Object>>> table =
                new Yaml().load(Files.readString(Path.of("../clients/conformance/ages.json")));
        assertThat(table).containsKey("cases");
        for (Map<String, Object> row : table.getOrDefault("cases", List.of())) {
            String name = (String) row.get("case");
            Path data = home.resolve(name);
            Path folder = Files.createDirectories(data.resolve("camera_1/payload"));
            Path marker = folder.resolve(".looked");
            touchHoursAgo(TrustedTimeFiles.sweeperFile(data), row.get("aion"));
            touchHoursAgo(marker, row.get("looked"));
            Object date = row.get("date");
            assertThat(TrustedTimeFiles.trustedTime(data, folder, NOW))
                    .as(name)
                    .isEqualTo(date == null ? Instant.EPOCH : hoursAgo(date));
            assertThat(Files.getLastModifiedTime(marker).toInstant().equals(NOW))
                    .as(name)
                    .isEqualTo(row.get("notes"));
        }
    }

    private static Instant hoursAgo(Object hours) {
        return NOW.minusSeconds(
                (long) (((Number) hours).doubleValue() * Duration.ofHours(1).toSeconds()));
    }

    /** Creates a file of that age, or no file if the age is null. */
    private static void touchHoursAgo(Path file, @Nullable Object hours) throws IOException {
        if (hours != null) {
            Files.createDirectories(file.getParent());
            Files.setLastModifiedTime(Files.createFile(file), FileTime.from(hoursAgo(hours)));
        }
    }
}
