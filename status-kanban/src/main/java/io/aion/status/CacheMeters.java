package io.aion.status;

import io.aion.spring.AionMeter;
import io.aion.spring.MeterSource;
import io.aion.status.cache.CacheUsage;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Exposes the memory usage of the microservices' Redis cache as metrics. */
final class CacheMeters implements MeterSource {

    private final Supplier<Optional<CacheUsage>> usageQuery;
    private volatile Optional<CacheUsage> usage = Optional.empty();
    /** The evictions that Redis counted before its last restart. */
    private volatile long evictedBeforeRestart;

    private volatile long evictedSinceRestart;

    /**
     * Registers the meters.
     *
     * @param usageQuery queries the usage, and returns empty if Redis is unreachable
     */
    CacheMeters(Supplier<Optional<CacheUsage>> usageQuery, MeterRegistry registry) {
        this.usageQuery = usageQuery;
        AionMeter.CACHE_USED.gauge(registry, () -> valueOrNaN(CacheUsage::usedBytes));
        AionMeter.CACHE_LIMIT.gauge(registry, () -> valueOrNaN(CacheUsage::limitBytes));
        AionMeter.CACHE_ENDLESS.gauge(registry, () -> valueOrNaN(CacheUsage::keysWithoutExpiry));
        AionMeter.CACHE_EVICTED.counter(registry, this, self -> self.evictedBeforeRestart + self.evictedSinceRestart);
    }

    @Override
    public void refresh() {
        usage = usageQuery.get();
        usage.ifPresent(current -> {
            if (current.evictedKeys() < evictedSinceRestart) {
                // Redis has restarted and counts from 0 again, but a counter must never decrease.
                evictedBeforeRestart += evictedSinceRestart;
            }
            evictedSinceRestart = current.evictedKeys();
        });
    }

    private double valueOrNaN(ToLongFunction<CacheUsage> getter) {
        return usage.map(current -> (double) getter.applyAsLong(current)).orElse(Double.NaN);
    }
}
