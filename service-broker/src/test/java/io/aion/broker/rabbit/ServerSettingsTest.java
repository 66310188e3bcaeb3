package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.rabbit.ServerSettings.ActualSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code ServerSettings} compares a running RabbitMQ with the configuration that AION ships.
 * {@code ActualSettings} has the version, the plugins, the free disk limit and the memory limit. The limits are in
 * bytes, and 0 means unknown.
 */
class ServerSettingsTest {

    private static final Set<String> PLUGINS = Set.of("rabbitmq_management", "rabbitmq_stream", "rabbitmq_prometheus");
    private static final Path SHIPPED = Path.of("..", "config", "rabbitmq");

    @Test
    void defaultSettingsAreNotReported() {
        assertThat(ServerSettings.differences(new ActualSettings("4.3.6", PLUGINS, 1_000_000_000, 400_000_000)))
                .isEmpty();
        assertThat(ServerSettings.differences(new ActualSettings("3.10.8", PLUGINS, 1L << 30, 400L << 20)))
                .isEmpty();
        assertThat(ServerSettings.differences(new ActualSettings("4.3.6", Set.of(), 0, 0)))
                .as("in its first seconds")
                .isEmpty();
        assertThat(ServerSettings.differences(new ActualSettings("unknown", PLUGINS, 0, 0)))
                .as("what is not told is no difference")
                .isEmpty();
    }

    @Test
    void eachDifferenceIsReportedWithTheRecommendedSetting() {
        List<String> differences = ServerSettings.differences(
                new ActualSettings("3.9.1", Set.of("rabbitmq_management"), 50_000_000, 15_000_000_000L));
        assertThat(differences)
                .hasSize(4)
                .anyMatch(text -> text.contains("3.9.1 is older than 3.10"))
                .anyMatch(text -> text.contains("rabbitmq-plugins enable rabbitmq_stream"))
                .anyMatch(text -> text.contains("50000000 bytes") && text.contains("disk_free_limit.absolute = 1GB"))
                .anyMatch(text -> text.contains("15000000000 bytes")
                        && text.contains("vm_memory_high_watermark.absolute = 400MB"));
    }

    /** Ties the values above to the shipped file. Each of its keys is either checked or listed as uncheckable. */
    @Test
    void expectedSettingsMatchTheShippedConfiguration() throws IOException {
        List<String> lines = Files.readAllLines(SHIPPED.resolve("rabbitmq.conf")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        assertThat(lines)
                .containsExactlyInAnyOrder(
                        "consumer_timeout = 604800000",
                        "raft.wal_max_size_bytes = 16777216",
                        "disk_free_limit.absolute = 1GB",
                        "vm_memory_high_watermark.absolute = 400MB");
        assertThat(ServerSettings.UNCHECKABLE_SETTINGS)
                .anyMatch(text -> text.contains("604800000"))
                .anyMatch(text -> text.contains("16777216"));
        assertThat(Files.readString(SHIPPED.resolve("enabled_plugins")).strip())
                .isEqualTo("[rabbitmq_management,rabbitmq_stream].");
    }
}
