package io.aion.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AionMeter;
import io.aion.status.cache.CacheUsage;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the Micrometer metrics for Redis's memory. A {@code CacheUsage} has the bytes used, the limit, the keys evicted
 * since Redis started, and the keys without an expiry ("endless").
 */
class CacheMetersTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private Optional<CacheUsage> redisUsage = Optional.empty();
    private final CacheMeters meters = new CacheMeters(() -> redisUsage, registry);

    @Test
    void gaugesAreNaNWhileRedisDoesNotAnswer() {
        redisUsage = Optional.of(new CacheUsage(1_000, 2_000, 3, 4));
        meters.refresh();
        assertThat(gauge(AionMeter.CACHE_USED)).isEqualTo(1_000);
        assertThat(gauge(AionMeter.CACHE_LIMIT)).isEqualTo(2_000);
        assertThat(gauge(AionMeter.CACHE_ENDLESS)).isEqualTo(4);

        redisUsage = Optional.empty();
        meters.refresh();
        assertThat(gauge(AionMeter.CACHE_USED)).isNaN();
    }

    @Test
    void evictionCounterKeepsRisingAcrossARedisRestart() {
        for (long evicted : new long[] {5, 8, 2, 2, 3}) {
            redisUsage = Optional.of(new CacheUsage(1, 2, evicted, 0));
            meters.refresh();
        }
        assertThat(registry.get(AionMeter.CACHE_EVICTED.meterName())
                        .functionCounter()
                        .count())
                .isEqualTo(8 + 3); // 8 before the restart, where the count drops to 2, and 3 after it
    }

    private double gauge(AionMeter meter) {
        return registry.get(meter.meterName()).gauge().value();
    }
}
