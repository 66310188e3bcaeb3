package io.aion.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TroubleMetersTest {

    @Test
    void eachOpenAlertHasAGaugeUpToTheLimit() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        List<DeviceTrouble> troubles = new ArrayList<>(List.of(
                PipelineTrouble.RESTARTED.createAlert("", ""),
                PipelineTrouble.CRASHING.createAlert("camera", "exit 1").withWorker("hall"),
                PipelineTrouble.FULL.createAlert("cloud", "")));
        TroubleMeters meters = new TroubleMeters(() -> troubles, Duration.ZERO, registry, 1);
        assertThat(registry.get("aion.troubles").gauge().value()).isNaN();

        meters.refresh();
        assertThat(registry.get("aion.trouble")
                        .tags("code", "down", "severity", "bad", "subject", "camera", "worker", "hall")
                        .gauge()
                        .value())
                .isEqualTo(1);
        assertThat(registry.find("aion.trouble").gauges()).hasSize(1);
        assertThat(registry.get("aion.troubles").gauge().value()).isEqualTo(2);

        troubles.clear();
        meters.refresh();
        assertThat(registry.find("aion.trouble").gauges()).isEmpty();
        assertThat(registry.get("aion.troubles").gauge().value()).isZero();
    }
}
