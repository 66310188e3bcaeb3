package io.aion.send.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the file in which a device stores the devices that it has paired with. {@code trust} takes a device's name, its
 * key, its name for this device, and the microservices that it may send to. The boolean of {@code allow} replaces those
 * microservices instead of adding to them.
 */
class TrustedDevicesTest {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before each test
    private Path folder;

    /** Loads the file again, as after a restart. */
    private TrustedDevices devices() {
        return new TrustedDevices(folder.resolve("trusted"), Clock.systemUTC());
    }

    @Test
    void allowedServicesAreAddedOrReplaced() throws IOException {
        TrustedDevices devices = devices();
        assertThat(devices.allow("edge-2", Set.of("recorder"), false)).isEmpty();
        devices.trust("edge-2", "key", "edge-1", Set.of());
        devices.allow("edge-2", Set.of("recorder"), false);
        devices.allow("edge-2", Set.of("siren"), false);
        assertThat(devices().permits().allowedByDevice()).containsEntry("edge-2", Set.of("recorder", "siren"));
        devices.allow("edge-2", Set.of(), true);
        assertThat(devices().permits().allowedByDevice()).containsEntry("edge-2", Set.of());
    }

    @Test
    void theLastSeenTimeOfADeviceThatConnectsOftenIsWrittenHourly() throws IOException {
        Instant start = Instant.parse("2026-01-31T10:00:00Z");
        AtomicReference<Instant> now = new AtomicReference<>(start);
        InstantSource time = now::get;
        TrustedDevices devices = new TrustedDevices(folder.resolve("trusted"), time.withZone(ZoneOffset.UTC));
        devices.trust("edge-2", "key", "edge-1", Set.of());

        for (int minutes = 0; minutes <= 120; minutes += 40) {
            now.set(start.plusSeconds(60L * minutes));
            devices.markSeen("edge-2");
        }

        // Of the contacts at 0, 40, 80 and 120 minutes, only the third is over an hour after the last write.
        assertThat(devices().findByName("edge-2").orElseThrow().lastSeen()).isEqualTo("2026-01-31T11:20:00Z");
    }

    @Test
    void corruptFileTrustsNoDeviceAndIsNotOverwritten() throws IOException {
        Path file = folder.resolve("trusted");
        for (String content :
                new String[] {"", "AION-DEVICES 2\n", "AION-DEVICES 1\nedge-2\tkey\n", "AION-DEVICES 1\na\tb\tc\td\n"
                }) {
            Files.writeString(file, content);
            TrustedDevices devices = devices();
            assertThat(devices.joinedDevices()).isEmpty();
            assertThat(devices.loadError()).contains(file.toString(), "restore the file, or delete it");
            assertThatThrownBy(() -> devices.trust("edge-2", "key", "edge-1", Set.of()))
                    .hasMessage(devices.loadError());
            assertThat(file).hasContent(content);
        }
    }
}
