package io.aion.status.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MetricsControllerTest {

    private final AtomicLong nanos = new AtomicLong();
    private final MetricsController metrics = new MetricsController(() -> "own 1", nanos::get);

    @Test
    void metricsOfAnInstanceThatStoppedPushingDisappear() {
        metrics.push("join_1", "joined_total 1");
        metrics.push("join_2", "joined_total 2");
        nanos.set(Duration.ofSeconds(45).toNanos());
        metrics.push("join_2", "joined_total 3");
        nanos.set(Duration.ofSeconds(61).toNanos());

        assertThatThrownBy(() -> metrics.metrics("join_1")).hasMessageContaining("join_1 has pushed no metrics");
        assertThat(metrics.instances()).containsExactly("join_2");
        assertThat(metrics.metrics("join_2")).isEqualTo("joined_total 3");
        assertThat(metrics.metrics("aion")).isEqualTo("own 1");
    }

    @Test
    void pushesAreBoundedAndCannotReplaceTheMetricsOfAion() {
        assertThatThrownBy(() -> metrics.push("aion", "own 2")).hasMessageContaining("SERVICE_NUMBER");
        assertThatThrownBy(() -> metrics.push("join_1", "x".repeat((256 << 10) + 1)))
                .hasMessageContaining("256 KiB");
        for (int number = 1; number <= 32; number++) {
            metrics.push("join_" + number, "joined_total 1");
        }
        assertThatThrownBy(() -> metrics.push("join_33", "joined_total 1")).hasMessageContaining("32 instances");

        metrics.push("join_32", "joined_total 2");
        assertThat(metrics.metrics("join_32")).isEqualTo("joined_total 2");
    }
}
