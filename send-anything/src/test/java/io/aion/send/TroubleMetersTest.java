package io.aion.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the metrics for health alerts (troubles): the gauge {@code aion.trouble} for each open alert, and their count
 * in {@code aion.troubles}.
 */
class TroubleMetersTest {

    @Test
    void eachOpenAlertHasAGaugeUpToTheLimit() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        List<DeviceTrouble> troubles = new ArrayList<>(List.of(
                PipelineTrouble.RESTARTED.createAlert("", ""),
                PipelineTrouble.CRASHING.createAlert("camera", "exit 1").withWorker("hall"),
                PipelineTrouble.FULL.createAlert("cloud", "")));
        // Refreshes at every call, and allows only 1 per-alert gauge.
        TroubleMeters meters = new TroubleMeters(() -> troubles, Duration.ZERO, registry, 1);
        assertThat(registry.get("aion.troubles").gauge().value()).isNaN();

        meters.refresh();
        // A crash loop is exported with the code "down".
        assertThat(registry.get("aion.trouble")
                        .tags("code", "down", "severity", "bad", "subject", "camera", "worker", "hall")
                        .gauge()
                        .value())
                .isEqualTo(1);
        assertThat(registry.find("aion.trouble").gauges()).hasSize(1);
        // The restart is a past event, so it does not count.
        assertThat(registry.get("aion.troubles").gauge().value()).isEqualTo(2);

        troubles.clear();
        meters.refresh();
        assertThat(registry.find("aion.trouble").gauges()).isEmpty();
        assertThat(registry.get("aion.troubles").gauge().value()).isZero();
    }
}
